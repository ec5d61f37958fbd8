package io.github.dqlite4j.jdbc.internal.translation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.translation.calls.DialectCalls;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FunctionReferenceTests {

	/**
	 * The parser makes these of operators and keywords.
	 */
	private static final Set<String> RESPELLED = Set.of("PG_SUBSTRING", "PG_SIMILAR", "PG_PERCENTILE_CONT");

	@Test
	void manualListsEachFunctionWithItsArguments() throws IOException {
		List<String> listed = Files.readAllLines(Path.of("../../docs/functions.md"))
			.stream()
			.filter((line) -> line.startsWith("| `"))
			.map((line) -> line.replace("`", "").split(" ?\\| "))
			.flatMap((cells) -> Stream.of(cells[1].split(", "))
				.map((name) -> name.toUpperCase(Locale.ROOT) + " " + cells[2]))
			.toList();
		assertThat(listed).containsExactlyInAnyOrderElementsOf(DialectCalls.names()
			.stream()
			.filter((name) -> !RESPELLED.contains(name))
			.map((name) -> name + " " + DialectCalls.arity(name))
			.toList());
	}

}
