package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Runs the commits, branches and merges of {@link VersionsCheck} in the shell of
 * DoltLite, which versions the data of a single process.
 */
final class DoltLite {

	private static final Pattern TIME = Pattern.compile("Run Time: real (\\S+)");

	private static final String ROUND = """
			SELECT dolt_branch('other');
			SELECT dolt_checkout('other');
			UPDATE item SET price = price + 1 WHERE id % 10 = 1;
			SELECT dolt_commit('-Am', 'prices');
			SELECT dolt_checkout('main');
			UPDATE item SET stock = stock + 1 WHERE id % 10 = 1;
			.timer on
			SELECT dolt_commit('-Am', 'stocks');
			SELECT dolt_merge('other');
			.timer off
			SELECT dolt_branch('-D', 'other');
			""";

	private DoltLite() {
	}

	/**
	 * Measure commits and merges.
	 * @param shell the path of the shell
	 * @param directory a directory for its files
	 * @param rows the number of rows of the table
	 * @param rounds the number of merges
	 * @return the median times
	 * @throws IOException if the shell does not start
	 */
	static String measure(String shell, Path directory, int rows, int rounds) throws IOException {
		Path script = Files.writeString(directory.resolve("script"), """
				CREATE TABLE item (id INTEGER PRIMARY KEY, name TEXT, price INTEGER, stock INTEGER);
				WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n LIMIT %d)
				INSERT INTO item SELECT i, 'name of item ' || i, i, i FROM n;
				SELECT dolt_commit('-Am', 'all');
				""".formatted(rows) + ROUND.repeat(rounds));
		Process process = new ProcessBuilder(shell, directory.resolve("shop.db").toString())
			.redirectInput(script.toFile())
			.redirectErrorStream(true)
			.start();
		List<Long> times = TIME.matcher(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
			.results()
			.map((time) -> Math.round(1e9 * Double.parseDouble(time.group(1))))
			.toList();
		if (times.size() != 2 * rounds) {
			throw new IOException(shell + " has run " + times.size() + " of " + 2 * rounds + " statements");
		}
		return String.format(Locale.ROOT, "medians: commit %.1f ms, merge %.1f ms", median(times, 0), median(times, 1));
	}

	private static double median(List<Long> times, int first) {
		return VersionsCheck
			.median(IntStream.iterate(first, (i) -> i < times.size(), (i) -> i + 2).mapToObj(times::get).toList());
	}

}
