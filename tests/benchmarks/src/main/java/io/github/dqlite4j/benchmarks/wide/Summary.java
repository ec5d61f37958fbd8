package io.github.dqlite4j.benchmarks.wide;

import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Prints the geometric means and the worst rows, for the seen and the unseen work apart.
 */
final class Summary {

	private static final int WORST_ROWS = 15;

	private static final double POOR = 0.5;

	private Summary() {
	}

	static void print(List<Row> rows, PrintStream out) {
		List<Row> compared = rows.stream().filter(Row::hasRatio).toList();
		for (String set : compared.stream().map(Row::set).distinct().toList()) {
			List<Row> own = rows.stream().filter((row) -> row.set().equals(set)).toList();
			out.printf("%nGeometric means of the %s work, as PostgreSQL's time ÷ dqlite's:%n%n", set);
			printMeans(own, out);
			out.printf("%nThe worst rows of the %s work:%n%n%s%n", set, Row.HEADER);
			own.stream()
				.filter(Row::hasRatio)
				.sorted(Comparator.comparingDouble(Row::ratio))
				.limit(WORST_ROWS)
				.forEach((row) -> out.println(row.line()));
		}
		List<Row> bad = rows.stream().filter((row) -> row.problem() != null).toList();
		if (!bad.isEmpty()) {
			out.printf("%nRows with a problem; those without times are in no mean:%n%n%s%n", Row.HEADER);
			bad.forEach((row) -> out.println(row.line()));
		}
	}

	private static void printMeans(List<Row> rows, PrintStream out) {
		List<Integer> sizes = rows.stream().map(Row::size).distinct().toList();
		out.print("| group | kinds |");
		sizes.forEach((size) -> out.printf(Locale.ROOT, " %,d rows |", size));
		out.printf(" all sizes | worst | rows below %s | rows without times |%n|---|%s%n", POOR,
				"--:|".repeat(sizes.size() + 5));
		for (Group group : rows.stream().map(Row::group).distinct().sorted().toList()) {
			printMeans(group.toString(), rows.stream().filter((row) -> row.group() == group).toList(), sizes, out);
		}
		printMeans("all", rows, sizes, out);
	}

	private static void printMeans(String title, List<Row> rows, List<Integer> sizes, PrintStream out) {
		List<Row> compared = rows.stream().filter(Row::hasRatio).toList();
		out.printf("| %s | %s |", title, rows.size() / sizes.size());
		for (int size : sizes) {
			out.printf(" %s |", mean(compared.stream().filter((row) -> row.size() == size).toList()));
		}
		out.printf(" %s | %s | %s | %s |%n", mean(compared),
				compared.stream().map(Row::ratio).min(Double::compare).map(Row::format).orElse("–"),
				compared.stream().filter((row) -> row.ratio() < POOR).count(), rows.size() - compared.size());
	}

	private static String mean(List<Row> rows) {
		return rows.isEmpty() ? "–"
				: Row.format(Math.exp(rows.stream().mapToDouble((row) -> Math.log(row.ratio())).sum() / rows.size()));
	}

}
