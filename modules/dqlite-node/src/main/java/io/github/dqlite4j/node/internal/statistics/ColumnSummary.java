package io.github.dqlite4j.node.internal.statistics;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * How the values of a column are distributed. The engine's
 * {@code planner/column_summary_impl.h} describes their keys and the stored form.
 *
 * @param rows the rows of the table
 * @param nulls the share of NULLs
 * @param distinct the number of other values
 * @param unlisted the share of one value that is not common
 * @param scatter from 0 if the rows are stored in the order of the column, to 1
 * @param common the share of each common value, by its key
 * @param bounds the histogram of the other values, or none if they have no order
 */
record ColumnSummary(double rows, double nulls, double distinct, double unlisted, double scatter,
		SortedMap<Double, Double> common, List<Double> bounds) {

	/**
	 * Marks the rows of {@code sqlite_stat4} that have a summary in this form. It begins
	 * with no digit, so that earlier releases read it as a sample without rows.
	 */
	static final String FORMAT = "column 1";

	private static final double FIRST_HASHED_KEY = 0x1p112;

	private static final int MOST_COMMON_VALUES = 32;

	private static final double LEAST_COMMON_SHARE = 0.01;

	private static final int BUCKETS = 32;

	/**
	 * The engine tells no shares apart that differ by less.
	 */
	private static final int TOLERANCE = 4;

	/**
	 * Summarize a sample.
	 * @param keys those of the sampled values that are not NULL, in the order of their
	 * rows
	 * @param sampled the rows of the sample
	 * @param rows the rows of the table
	 */
	static ColumnSummary of(double[] keys, int sampled, long rows) {
		SortedMap<Double, Integer> counts = new TreeMap<>();
		for (double key : keys) {
			counts.merge(key, 1, Integer::sum);
		}
		SortedMap<Double, Double> common = new TreeMap<>();
		counts.entrySet()
			.stream()
			.filter((value) -> value.getValue() >= Math.max(2, LEAST_COMMON_SHARE * sampled))
			.sorted(Map.Entry.<Double, Integer>comparingByValue().reversed())
			.limit(MOST_COMMON_VALUES)
			.forEach((value) -> common.put(value.getKey(), (double) value.getValue() / sampled));
		double[] others = Arrays.stream(keys).filter((key) -> !common.containsKey(key)).sorted().toArray();
		double distinct = distinct(counts, keys.length, (double) sampled / Math.max(rows, sampled));
		// a value that the sample lacks is taken to have half a row of it
		double unlisted = Math.max(others.length, 0.5) / sampled / Math.max(1, distinct - common.size());
		return new ColumnSummary(rows, 1 - (double) keys.length / sampled, distinct, unlisted, scatter(keys), common,
				bounds(others));
	}

	/**
	 * In a random order, half of the values are above the one before, and half below.
	 */
	private static double scatter(double[] keys) {
		long rises = IntStream.range(1, keys.length).filter((i) -> keys[i] > keys[i - 1]).count();
		long falls = IntStream.range(1, keys.length).filter((i) -> keys[i] < keys[i - 1]).count();
		return 2.0 * Math.min(rises, falls) / Math.max(1, keys.length);
	}

	/**
	 * The more values the sample has only once, the more it has missed.
	 */
	private static double distinct(Map<Double, Integer> counts, int values, double sampledShare) {
		long single = counts.values().stream().filter((count) -> count == 1).count();
		return (values == 0) ? 1 : counts.size() / (1 - (1 - sampledShare) * single / values);
	}

	/**
	 * A few hashes may be among times, such as that of {@code infinity}.
	 */
	private static List<Double> bounds(double[] sorted) {
		int ordered = (int) Arrays.stream(sorted).filter((key) -> key < FIRST_HASHED_KEY).count();
		int buckets = Math.clamp(ordered - 1, 1, BUCKETS);
		List<Double> bounds = new ArrayList<>();
		for (int i = 0; ordered > sorted.length / 2 && i <= buckets; i++) {
			bounds.add(sorted[i * (ordered - 1) / buckets]);
		}
		return bounds;
	}

	/**
	 * Read the result of {@link #hex}, or return {@code null} if it is damaged.
	 */
	static @Nullable ColumnSummary parse(String hex) {
		double[] figures = new double[hex.length() / 2 / Double.BYTES];
		ByteBuffer.wrap(HexFormat.of().parseHex(hex)).asDoubleBuffer().get(figures);
		int head = 6;
		if (figures.length < head || !Arrays.stream(figures).allMatch(Double::isFinite) || figures[5] < 0
				|| head + 2 * figures[5] > figures.length) {
			return null;
		}
		int end = head + 2 * (int) figures[5];
		SortedMap<Double, Double> common = new TreeMap<>();
		for (int i = head; i < end; i += 2) {
			common.put(figures[i], figures[i + 1]);
		}
		return new ColumnSummary(figures[0], figures[1], figures[2], figures[3], figures[4], common,
				Arrays.stream(figures, end, figures.length).boxed().toList());
	}

	String hex() {
		List<Double> figures = new ArrayList<>(List.of(this.rows, this.nulls, this.distinct, this.unlisted,
				this.scatter, (double) this.common.size()));
		this.common.forEach((key, share) -> figures.addAll(List.of(key, share)));
		figures.addAll(this.bounds);
		ByteBuffer bytes = ByteBuffer.allocate(figures.size() * Double.BYTES);
		figures.forEach(bytes::putDouble);
		return HexFormat.of().formatHex(bytes.array());
	}

	/**
	 * Return whether an earlier summary would mislead the planner.
	 */
	boolean differsFrom(ColumnSummary earlier) {
		return differ(this.rows, earlier.rows) || differ(this.distinct, earlier.distinct)
				|| sharesDiffer(this.nulls, earlier.nulls) || sharesDiffer(1 - this.nulls, 1 - earlier.nulls)
				|| Stream.concat(this.common.keySet().stream(), earlier.common.keySet().stream())
					.anyMatch((key) -> sharesDiffer(share(key), earlier.share(key)))
				|| hasMovedFrom(earlier);
	}

	private double share(double key) {
		return this.common.getOrDefault(key, this.unlisted);
	}

	/**
	 * Return whether the median has left the middle half of the earlier values.
	 */
	private boolean hasMovedFrom(ColumnSummary earlier) {
		if (this.bounds.size() <= BUCKETS || earlier.bounds.size() <= BUCKETS) {
			return false;
		}
		double median = this.bounds.get(BUCKETS / 2);
		return median < earlier.bounds.get(BUCKETS / 4) || median > earlier.bounds.get(BUCKETS * 3 / 4);
	}

	/**
	 * Small shares waver from sample to sample.
	 */
	private static boolean sharesDiffer(double one, double other) {
		return differ(Math.max(one, LEAST_COMMON_SHARE / 2), Math.max(other, LEAST_COMMON_SHARE / 2));
	}

	private static boolean differ(double one, double other) {
		return Math.max(one, other) > TOLERANCE * Math.min(one, other);
	}

}
