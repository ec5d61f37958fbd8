package io.github.dqlite4j.versions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for the tables of the reference.
 */
class ReferenceTests {

	private static final Pattern CODE = Pattern.compile("`([^`]+)`");

	private static final Pattern NAME = Pattern.compile("\"(dolt_\\w+)\"");

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void examplesRunInOrder() throws IOException, SQLException {
		Connection connection = node.connect();
		run(connection, "CREATE TABLE product (id INT PRIMARY KEY, price INT)", "CREATE TABLE log (line TEXT)",
				"INSERT INTO product VALUES (1, 1)", "CALL dolt_commit('-Am', 'First')", "CALL dolt_branch('sale')",
				"UPDATE product SET price = 2");
		run(node.connect("?branch=sale"), "UPDATE product SET price = 3", "CALL dolt_commit('-am', 'Sale')");
		for (String call : examples("Procedures")) {
			if (call.startsWith("dolt_merge")) {
				assertThatThrownBy(() -> run(connection, "CALL " + call)).isInstanceOf(MergeConflictException.class);
			}
			else {
				run(connection, "CALL " + call);
			}
		}
		run(node.connect(""), examples("Views").stream().map("SELECT * FROM "::concat).toArray(String[]::new));
		run(connection, examples("Queries").stream().map("SELECT * FROM "::concat).toArray(String[]::new));
		run(connection, examples("Functions").stream().map("SELECT "::concat).toArray(String[]::new));
	}

	@Test
	void optionsAreThoseThatTheProceduresKnow() throws IOException, SQLException {
		Connection connection = node.connect();
		for (String call : examples("Procedures")) {
			String name = call.substring(0, call.indexOf('('));
			String message = String
				.valueOf(catchThrowable(() -> run(connection, "CALL " + name + "('--unknown')")).getMessage());
			List<String> known = matches(Pattern.compile("([\\w-]+)"), message.substring(message.indexOf('[')));
			assertThat(rows("Options").stream()
				.filter((row) -> matches(CODE, row[1]).contains(name))
				.flatMap((row) -> matches(CODE, row[2]).stream())
				.map((option) -> option.replaceFirst("^-+", ""))
				.distinct()).as(name).containsExactlyInAnyOrderElementsOf(known);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "Procedures", "TableFunctions", "SystemTables" })
	void noNameIsMissing(String source) throws IOException {
		List<String> names = matches(NAME,
				Files.readString(Path.of("src/main/java/io/github/dqlite4j/versions/sql", source + ".java")));
		assertThat(matches(Pattern.compile("`(\\w+)"), page())).containsAll(names);
	}

	private static List<String> examples(String section) throws IOException {
		return rows(section).stream().map((row) -> matches(CODE, row[1]).get(0)).toList();
	}

	private static List<String[]> rows(String section) throws IOException {
		return page().split("\n## " + section + "\n")[1].lines()
			.dropWhile((line) -> !line.startsWith("|--"))
			.skip(1)
			.takeWhile((line) -> line.startsWith("|"))
			.map((line) -> line.split("\\|"))
			.toList();
	}

	private static String page() throws IOException {
		return Files.readString(Path.of("..", "..", "docs", "versions-reference.md"));
	}

	private static List<String> matches(Pattern pattern, String text) {
		return pattern.matcher(text).results().map((match) -> match.group(1)).toList();
	}

}
