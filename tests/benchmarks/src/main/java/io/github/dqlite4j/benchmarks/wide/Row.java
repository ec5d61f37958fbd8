package io.github.dqlite4j.benchmarks.wide;

import java.util.List;
import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * A line of the table: one kind of work at one size.
 *
 * @param set {@code seen} or {@code unseen}
 * @param group the group of the work
 * @param name its name
 * @param size the rows of the largest table
 * @param millis the time on dqlite and then on PostgreSQL, as far as they were measured
 * @param problem a failure, or a difference of the answers
 */
record Row(String set, Group group, String name, int size, List<Double> millis, @Nullable String problem) {

	static final String HEADER = """
			| group | work | rows | dqlite, ms | PostgreSQL, ms | PostgreSQL ÷ dqlite |
			|---|---|--:|--:|--:|--:|""";

	boolean hasRatio() {
		return this.millis.size() == 2;
	}

	double ratio() {
		return this.millis.get(1) / this.millis.get(0);
	}

	String line() {
		return String.format(Locale.ROOT, "| %s%s | %s | %,d | %s | %s | %s%s |",
				this.set.equals(WideOptions.SEEN) ? "" : this.set + " ", this.group, this.name, this.size, time(0),
				time(1), hasRatio() ? format(ratio()) : "–", (this.problem != null) ? " " + this.problem : "");
	}

	private String time(int side) {
		return (side < this.millis.size()) ? String.format(Locale.ROOT, "%,.3f", this.millis.get(side)) : "–";
	}

	static String format(double ratio) {
		return String.format(Locale.ROOT, (ratio < 0.1) ? "%.3f" : "%.2f", ratio);
	}

}
