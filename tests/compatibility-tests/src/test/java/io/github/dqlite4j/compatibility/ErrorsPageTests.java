package io.github.dqlite4j.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares {@code docs/errors.md} with the SQLStates that the sources have as names of
 * {@code SqlState} or as literals.
 */
class ErrorsPageTests {

	private static final Pattern LITERAL = Pattern.compile("[\"']((?:\\d[\\dA-Z]|HY|P0|XX)[\\dA-Z]{3})[\"']");

	private static final Pattern NAME = Pattern.compile("\\bSqlState\\.([A-Z_]+)");

	private static final Pattern LISTED = Pattern.compile("\\b[\\dA-Z]{2}[\\dA-Zx]{3}\\b");

	private static final Set<String> thrown = new TreeSet<>();

	private static final Set<String> listed = new TreeSet<>();

	@BeforeAll
	static void readSourcesAndPage() throws IOException, ReflectiveOperationException {
		for (String module : List.of("dqlite-sql", "dqlite-jdbc", "dqlite-r2dbc", "dqlite-versions")) {
			try (Stream<Path> files = Files.walk(Path.of("../../modules", module, "src/main/java"))) {
				for (Path file : files.filter(Files::isRegularFile).toList()) {
					String source = file.endsWith("SqlState.java") ? "" : Files.readString(file);
					LITERAL.matcher(source).results().forEach((state) -> thrown.add(state.group(1)));
					for (MatchResult name : NAME.matcher(source).results().toList()) {
						thrown.add((String) SqlState.class.getField(name.group(1)).get(null));
					}
				}
			}
		}
		String section = Files.readString(Path.of("../../docs/errors.md")).split("\n## SQLStates\n")[1]
			.split("\n## ")[0];
		section.lines()
			.filter((line) -> line.startsWith("| "))
			.flatMap((row) -> LISTED.matcher(row.split("\\|")[1]).results())
			.forEach((state) -> listed.add(state.group().replace('x', '.')));
	}

	@Test
	void everyStateOfTheCodeIsListed() {
		assertThat(thrown).isNotEmpty()
			.allMatch((state) -> listed.stream().anyMatch(state::matches), "in docs/errors.md");
	}

	@Test
	void everyListedStateIsInTheCode() {
		assertThat(listed).isNotEmpty()
			.allMatch((row) -> thrown.stream().anyMatch((state) -> state.matches(row)), "in the sources");
	}

}
