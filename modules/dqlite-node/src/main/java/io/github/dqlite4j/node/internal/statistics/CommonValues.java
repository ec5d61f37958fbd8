package io.github.dqlite4j.node.internal.statistics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The values of an index's first column that have more rows than its figure says. They
 * are the samples of {@code sqlite_stat4}.
 *
 * @param rows the rows of each value by its sample in hexadecimal, in the order of the
 * index, in which SQLite searches them
 */
record CommonValues(Map<String, Long> rows) {

	static final CommonValues NONE = new CommonValues(Map.of());

	/**
	 * Selects the type of {@code value} in SQLite's record format, and its bytes. Others
	 * than these are not listed.
	 */
	static final String TYPE_AND_BYTES = """
			CAST(CASE typeof(value) WHEN 'null' THEN 0 WHEN 'integer' THEN 6
			ELSE 12 + (typeof(value) = 'text') + 2 * octet_length(value) END AS TEXT),
			iif(typeof(value) = 'integer', format('%016X', value), hex(value))""";

	static final String IS_LISTED = "typeof(value) <> 'real' AND ifnull(octet_length(value), 0) <= 1000";

	/**
	 * Make the samples.
	 * @param values for each value {@link #TYPE_AND_BYTES}, and then its rows
	 * @param columns the columns of the index, with those of the table's key
	 */
	static CommonValues of(List<List<String>> values, int columns) {
		Map<String, Long> rows = new LinkedHashMap<>();
		for (List<String> value : values) {
			// the further columns are NULL
			String types = varint(Integer.parseInt(value.get(0))) + "00".repeat(columns - 1);
			int length = types.length() / 2;
			rows.put(varint(length + ((length < 127) ? 1 : 2)) + types + value.get(1), Long.parseLong(value.get(2)));
		}
		return new CommonValues(rows);
	}

	private static String varint(int number) {
		return (number < 128) ? "%02X".formatted(number) : "%02X%02X".formatted(0x80 | number >> 7, number & 0x7f);
	}

	/**
	 * Return the columns {@code neq, nlt, ndlt, sample} for each value.
	 */
	List<String> cells() {
		List<String> cells = new ArrayList<>();
		long before = 0;
		for (Map.Entry<String, Long> value : this.rows.entrySet()) {
			cells.add("'%s', '%s', '%s', x'%s'".formatted(value.getValue(), before, cells.size(), value.getKey()));
			before += value.getValue();
		}
		return cells;
	}

	/**
	 * Return the rows that SQLite expects for the values of two lists, by this one.
	 * @param figure the rows of a value that is not listed
	 */
	long[] estimates(CommonValues other, long figure) {
		return Stream.concat(this.rows.keySet().stream(), other.rows.keySet().stream())
			.sorted()
			.mapToLong((sample) -> this.rows.getOrDefault(sample, figure))
			.toArray();
	}

}
