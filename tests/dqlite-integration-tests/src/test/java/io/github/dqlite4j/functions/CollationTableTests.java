package io.github.dqlite4j.functions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.github.dqlite4j.jdbc.internal.values.CollationElements;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the engine has the table of {@link CollationElements}. With
 * {@code -Dcollation.record=true}, the table is written anew.
 */
class CollationTableTests {

	private static final Path FILE = Path.of("../../modules/dqlite-native/src/main/c/functions/collation_table.h");

	@Test
	void engineHasTheTableOfTheDevelopmentNode() throws IOException {
		if (Boolean.getBoolean("collation.record")) {
			Files.writeString(FILE, table());
		}
		assertThat(FILE).hasContent(table());
	}

	private static String table() {
		List<Integer> blocks = CollationElements.BLOCKS;
		StringBuilder rows = new StringBuilder();
		long longest = 0;
		for (int i = 0; i < blocks.size(); i += 2) {
			for (int point = blocks.get(i); point <= blocks.get(i + 1); point++) {
				String row = Arrays.stream(CollationElements.of(point))
					.mapToObj(Integer::toString)
					.collect(Collectors.joining(","));
				rows.append((point % 8 == 0) ? "\n\t/* %04x */".formatted(point) : "");
				rows.append(" {").append(row.isEmpty() ? "0" : row).append("},");
				longest = Math.max(longest, CollationElements.of(point).length);
			}
		}
		return """
				/*
				 * Generated from CollationElements by CollationTableTests. Decompositions and cases are derived from the Unicode
				 * Character Database, Copyright Unicode, Inc., under the Unicode License, as Java has it.
				 */

				enum { FIRST_BASE = %s, OTHER_SYMBOL = %s, OTHER_LETTER = %s };

				static const int32_t blocks[] = { %s };

				static const uint16_t table[][%s] = {%s
				};
				"""
			.formatted(CollationElements.FIRST_BASE, CollationElements.OTHER_SYMBOL, CollationElements.OTHER_LETTER,
					blocks.stream().map("0x%x"::formatted).collect(Collectors.joining(", ")), longest + 1, rows);
	}

}
