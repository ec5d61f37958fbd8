package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Measures whether the cost of versions follows the change, and not the size of the
 * database, its history or its number of branches. Each part runs on a new node.
 */
public final class VersionsGrowthCheck {

	private static final int MEBIBYTES = 50;

	private static final int ROUNDS = 200;

	private static final int COMMITS = 1_000;

	private static final int BRANCHES = 100;

	private static final int REPEATS = 5;

	private final NodeProcess node;

	private final Connection main;

	private final double scale;

	private final PrintStream out;

	private VersionsGrowthCheck(NodeProcess node, Connection main, double scale, PrintStream out) {
		this.node = node;
		this.main = main;
		this.scale = scale;
		this.out = out;
	}

	/**
	 * Run the check.
	 * @param args the multiple of the usual size, and then the parts, by default all:
	 * {@code deleted}, {@code history}, {@code branches}, {@code names}
	 * @throws IOException if the node does not start
	 * @throws SQLException if a statement fails
	 */
	public static void main(String[] args) throws IOException, SQLException {
		double scale = (args.length > 0) ? Double.parseDouble(args[0]) : 1;
		List<String> parts = (args.length > 1) ? List.of(args).subList(1, args.length)
				: List.of("deleted", "history", "branches", "names");
		PrintStream out = System.out;
		for (String part : parts) {
			Path directory = Files.createTempDirectory("dqlite-versions");
			try (NodeProcess node = NodeProcess.start(directory.resolve("node"));
					Connection main = DriverManager.getConnection(url(node) + "?versions=true&readTimeout=10m")) {
				VersionsGrowthCheck check = new VersionsGrowthCheck(node, main, scale, out);
				switch (part) {
					case "deleted" -> check.deleteBranches();
					case "history" -> check.readHistory();
					case "branches" -> check.createBranches();
					case "names" -> check.changeNames();
					default -> throw new IllegalArgumentException("There is no part '" + part + "'");
				}
			}
			finally {
				TemporaryDirectory.remove(directory);
			}
		}
	}

	private static String url(NodeProcess node) {
		return "jdbc:dqlite://" + node.address() + "/shop";
	}

	/**
	 * Commit a table with rows of 1 KB.
	 */
	private void fill() throws SQLException {
		execute("CREATE TABLE item (id INTEGER PRIMARY KEY AUTOINCREMENT, price INT, picture BLOB)");
		for (int i = 0; i < MEBIBYTES * this.scale; i++) {
			execute("WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 1024) "
					+ "INSERT INTO item (price, picture) SELECT i, randomblob(1000) FROM n");
		}
		execute("CALL dolt_commit('-Am', 'all')");
		execute("INSERT INTO dolt_settings VALUES ('size_limit', '100GB')");
	}

	private void deleteBranches() throws IOException, SQLException {
		fill();
		long memory = this.node.memory();
		long files = this.node.openFiles();
		long afterFirst = 0;
		for (int i = 0; i < ROUNDS; i++) {
			execute("CALL dolt_branch('b" + i + "')");
			execute("CALL dolt_branch('-D', 'b" + i + "')");
			afterFirst = (i == 0) ? this.node.openFiles() : afterFirst;
		}
		print("%d branches of %d MiB created and deleted: %d MiB before, %d MiB after, that is %.2f copies more; "
				+ "%d open files before, %d after the first, %d after the last", ROUNDS, size() >> 20, memory >> 20,
				this.node.memory() >> 20, (double) (this.node.memory() - memory) / size(), files, afterFirst,
				this.node.openFiles());
	}

	private void readHistory() throws SQLException {
		execute("/* verbatim */ CREATE TABLE item (id INTEGER PRIMARY KEY, price INT)");
		execute("INSERT INTO item VALUES (0, 0), (1, 0), (2, 0)");
		int commits = (int) (COMMITS * this.scale);
		this.main.setAutoCommit(false);
		for (int i = 0; i < commits; i++) {
			execute("UPDATE item SET price = price + 1 WHERE id = " + i % 2);
			execute("CALL dolt_commit('-Am', 'price')");
		}
		this.main.setAutoCommit(true);
		print("history of a row at %,d commits: %.1f ms if every second one has changed it, %.1f ms if none has",
				commits, median("SELECT * FROM dolt_history_item WHERE id = 1"),
				median("SELECT * FROM dolt_history_item WHERE id = 2"));
	}

	private void createBranches() throws SQLException {
		execute("CREATE TABLE item (id INTEGER PRIMARY KEY AUTOINCREMENT, price INT)");
		execute("CALL dolt_commit('-Am', 'all')");
		execute("INSERT INTO dolt_settings VALUES ('size_limit', '100GB')");
		for (int i = 0; i < BRANCHES / 2; i++) {
			// until the JVM has compiled the code
			execute("CALL dolt_branch('b')");
			execute("CALL dolt_branch('-D', 'b')");
		}
		List<Double> times = new ArrayList<>();
		for (int i = 0; i <= Math.max(BRANCHES * this.scale, REPEATS); i++) {
			times.add(time("CALL dolt_branch('b" + i + "')"));
		}
		print("a branch: %.1f ms from the second on, %.1f ms up to number %,d (medians of %d)",
				median(times.subList(1, 1 + REPEATS)), median(times.subList(times.size() - REPEATS, times.size())),
				times.size(), REPEATS);
	}

	private void changeNames() throws SQLException {
		fill();
		for (String change : List.of("ALTER TABLE item RENAME COLUMN price TO cost",
				"ALTER TABLE item RENAME TO product", "CREATE UNIQUE INDEX offer ON product (cost, id)")) {
			long before = size();
			double time = time(change) + time("CALL dolt_commit('-Am', 'name')");
			print("%s and its commit, at %d MiB: %.0f ms, %d KiB more", change, before >> 20, time,
					(size() - before) >> 10);
		}
	}

	private long size() throws SQLException {
		try (Statement statement = this.main.createStatement();
				ResultSet row = statement
					.executeQuery("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size")) {
			row.next();
			return row.getLong(1);
		}
	}

	private void execute(String sql) throws SQLException {
		try (Statement statement = this.main.createStatement()) {
			if (statement.execute(sql)) {
				ResultSet rows = statement.getResultSet();
				while (rows.next()) {
					rows.getObject(1);
				}
			}
		}
	}

	private double time(String sql) throws SQLException {
		long start = System.nanoTime();
		execute(sql);
		return (System.nanoTime() - start) / 1e6;
	}

	private double median(String sql) throws SQLException {
		List<Double> times = new ArrayList<>();
		for (int i = 0; i < REPEATS; i++) {
			times.add(time(sql));
		}
		return median(times);
	}

	private static double median(List<Double> times) {
		return times.stream().sorted().toList().get(times.size() / 2);
	}

	private void print(String format, Object... values) {
		this.out.println(String.format(Locale.ROOT, format, values));
	}

}
