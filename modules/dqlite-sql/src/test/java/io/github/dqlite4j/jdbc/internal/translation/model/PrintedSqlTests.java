package io.github.dqlite4j.jdbc.internal.translation.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PrintedSql}, and that no rule searches SQL in another way.
 */
class PrintedSqlTests {

	private static final Path SOURCES = Path.of("src/main/java/io/github/dqlite4j/jdbc/internal");

	/**
	 * What rules call their output. The SQL of a place, statement or view is their input.
	 */
	private static final String SQL = "(?<!place\\(\\)\\.|place\\.|statement\\.|view\\.)\\b(sql(\\(\\w*\\)|\\.get\\(\\w+\\))?|translated|condition|query|test)";

	private static final Pattern SEARCH = Pattern.compile(SQL
			+ "\\s*\\.(contains|startsWith|endsWith|indexOf|lastIndexOf|matches|replace|replaceFirst|split|toUpperCase|toLowerCase)\\("
			+ "|(matcher|SqlTokens\\.all|new SqlTokens)\\(([\\w.]|\\(\\w*\\))*" + SQL + "\\)");

	@Test
	void noRuleSearchesPrintedSql() throws IOException {
		List<String> searches = new ArrayList<>();
		for (String layer : List.of("analysis", "functions", "translation")) {
			try (Stream<Path> files = Files.walk(SOURCES.resolve(layer))) {
				for (Path file : files.filter((each) -> Files.isRegularFile(each) && !each.endsWith("PrintedSql.java"))
					.toList()) {
					SEARCH.matcher(Files.readString(file))
						.results()
						.forEach((found) -> searches.add(file.getFileName() + ": " + found.group()));
				}
			}
		}
		assertThat(searches).as("Ask the tree, the analysis or Value.origin() instead")
			.isNotEmpty()
			.isSubsetOf(
					// these read the application's text, before there is a tree
					"JdbcEscapes.java: sql.indexOf(", "JdbcEscapes.java: new SqlTokens(sql)",
					"Translator.java: sql.contains(", "Translator.java: SqlTokens.all(sql)",
					"DialectCalls.java: SqlTokens.all(sql)",
					// the mark and the stored text of a view that has triggers
					"DependentObjects.java: sql.startsWith(", "DependentObjects.java: sql().startsWith(",
					"WritableView.java: sql().endsWith(",
					// the places of arguments in a template
					"JdbcFunctions.java: matcher(this.sql)",
					// the sign of an argument that is only digits
					"TextSql.java: sql.startsWith(");
	}

	@Test
	void onlyWholeTokensAreFound() {
		assertThat(PrintedSql.has("'a OR b' || \"OR\" /* OR */ ORDER BY COLOR", "OR")).isFalse();
		assertThat(PrintedSql.replace("f(a) + 'f(a)' + if(a) + f(a)", "f(a)", "x")).isEqualTo("x + 'f(a)' + if(a) + x");
	}

}
