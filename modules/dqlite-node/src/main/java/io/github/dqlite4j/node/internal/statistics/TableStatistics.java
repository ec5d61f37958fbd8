package io.github.dqlite4j.node.internal.statistics;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The rows that {@code sqlite_stat1} and {@code sqlite_stat4} have, or should have, for a
 * table.
 *
 * @param byIndex the column {@code stat} by the name of the index, or by {@link #TABLE}
 * @param common the samples by the name of the index
 */
record TableStatistics(Map<String, String> byIndex, Map<String, CommonValues> common) {

	/**
	 * Stands for the NULL in the row that only has the size of the table.
	 */
	static final String TABLE = "";

	static final TableStatistics NONE = new TableStatistics(Map.of(), Map.of());

	/**
	 * The rows from which on a table is worth statistics.
	 */
	static final long LARGE = 10_000;

	/**
	 * SQLite ignores the last word, which tells our rows from those of ANALYZE.
	 */
	private static final String SUFFIX = " noskipscan dqlite";

	private static final int OWN_TOLERANCE = 2;

	private static final int USER_TOLERANCE = 10;

	static String stat(List<Long> figures) {
		return figures.stream().map(String::valueOf).collect(Collectors.joining(" ", "", SUFFIX));
	}

	boolean isLarge() {
		return rows() >= LARGE;
	}

	boolean isAutomatic() {
		return !this.byIndex.isEmpty() && this.byIndex.values().stream().allMatch((stat) -> stat.endsWith(SUFFIX));
	}

	/**
	 * Return whether these statistics are far enough from the stored ones to be written.
	 */
	boolean replaces(TableStatistics stored) {
		if (!stored.equals(NONE) && !stored.isAutomatic()) {
			return isLarge() && rows() / USER_TOLERANCE >= stored.rows();
		}
		return !this.byIndex.keySet().equals(stored.byIndex.keySet()) || this.byIndex.keySet()
			.stream()
			.anyMatch((index) -> differ(figures(index), stored.figures(index))
					|| differ(estimates(index, stored), stored.estimates(index, this)));
	}

	private long[] estimates(String index, TableStatistics other) {
		long[] figures = figures(index);
		return this.common.getOrDefault(index, CommonValues.NONE)
			.estimates(other.common.getOrDefault(index, CommonValues.NONE), (figures.length > 1) ? figures[1] : 0);
	}

	/**
	 * An average that wavers between 1 and 2 is no difference.
	 */
	private static boolean differ(long[] one, long[] other) {
		return one.length != other.length || IntStream.range(0, one.length)
			.anyMatch((i) -> Math.max(one[i], other[i]) > OWN_TOLERANCE * Math.min(one[i], other[i]));
	}

	private long rows() {
		return this.byIndex.keySet().stream().flatMapToLong((index) -> Arrays.stream(figures(index))).max().orElse(0);
	}

	private long[] figures(String index) {
		return Arrays.stream(this.byIndex.getOrDefault(index, "").split(" "))
			.takeWhile((word) -> word.matches("\\d{1,18}"))
			.mapToLong(Long::parseLong)
			.toArray();
	}

}
