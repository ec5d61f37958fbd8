package io.github.dqlite4j.functions;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that what an index may call keeps its answers, on both nodes and on every Java.
 * {@code functions/pinned.txt} has a checksum of the answers of each query.
 * <p>
 * <b>Never change a checksum, a query or these arguments.</b> Stored indexes would then
 * miss rows. Give the new answer a function with another name.
 */
@Tag("slow")
class PinnedAnswerTests {

	private static final List<Object> ARGUMENTS = List.of(0L, 1L, -7L, 32768L, 3000000000L, Long.MAX_VALUE, 0.1, 2.5,
			-3.5, 4.2, (double) 4.2f, 1.0 / 3, 1e-7, 1e15, 2e23, 1e300, "", " ", "0", "007", "19.90", "-0.005", "1e3",
			"12345678901234567890.123456789", "12x", "true", " No", "AB ", "Émile d'Arc-öz 3x", "İıſßẞǅΣς", "a%b_c!_",
			"{A0EEBC99-9C0B4EF8-BB6D6BB9-BD380A11}", "2024-02-29", "2024-3-31 2:30", "2024-10-27T02:30:00.1234565+02",
			"1899-12-31 23:59:59.999999999Z", "23:59:59.5", "[1, 2.50, 1.0E7, -0, null]",
			"{\"bb\":{\"x\":[]},\"a\":\"M\\u00fcller\\n\\/\",\"c\":1,\"c\":2}", "{\"a\"", "10.0.0.1", "10.1.2.3/8",
			"2001:DB8:0:0:1:0:0:1/64", "::ffff:1.2.3.4", new byte[] { 1, 2, 3, 4 }, new byte[16]);

	@RegisterExtension
	static final BothNodes nodes = new BothNodes();

	/**
	 * A query is run for each of the {@link #ARGUMENTS} as {@code ?1}, or for all
	 * characters if it names {@code characters}.
	 */
	@ParameterizedTest
	@MethodSource
	void pins(String line) throws IOException {
		String query = line.substring(line.indexOf(' ') + 1);
		CRC32 sum = new CRC32();
		for (Object argument : query.contains("characters") ? characters() : ARGUMENTS) {
			for (Object answer : nodes.values("WITH characters(x) AS (SELECT ?1) " + query, argument)) {
				sum.update((text(answer) + "\n").getBytes(StandardCharsets.UTF_8));
			}
		}
		assertThat("%08x %s".formatted(sum.getValue(), query)).isEqualTo(line);
	}

	@Test
	void everyFunctionAndCollationIsPinned() throws IOException {
		List<Object> names = nodes.engine().values("""
				SELECT DISTINCT name || '(' FROM pragma_function_list
				WHERE name GLOB 'dqlite_*' AND type = 's' AND flags & 0x800 AND NOT flags & 0x80000
				UNION SELECT 'COLLATE ' || name || ',' FROM pragma_collation_list WHERE name GLOB 'dqlite_*'""");
		String queries = String.join("\n", pins().toList());
		assertThat(names).hasSizeGreaterThan(30).filteredOn((name) -> !queries.contains((String) name)).isEmpty();
	}

	static Stream<String> pins() throws IOException {
		try (var file = PinnedAnswerTests.class.getResourceAsStream("/functions/pinned.txt")) {
			return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines();
		}
	}

	private static List<Object> characters() {
		List<Object> texts = new ArrayList<>();
		for (int start = 0; start < 0x20000; start += 0x4000) {
			int[] points = IntStream.range(Math.max(start, 1), start + 0x4000)
				.filter((point) -> point < Character.MIN_SURROGATE || point > Character.MAX_SURROGATE)
				.toArray();
			texts.add(new String(points, 0, points.length));
		}
		return texts;
	}

	/**
	 * Of a failure, only the SQLState counts.
	 */
	private static String text(Object answer) {
		return switch (answer) {
			case null -> "null";
			case byte[] bytes -> "x" + HexFormat.of().formatHex(bytes);
			case Double number -> Double.toHexString(number);
			case String text -> text.startsWith("failure ") ? text.substring(0, text.indexOf(']') + 1) : "'" + text;
			default -> answer.toString();
		};
	}

}
