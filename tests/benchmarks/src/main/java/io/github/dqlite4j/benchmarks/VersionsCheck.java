package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.github.dqlite4j.testing.TemporaryDirectory;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.Versions;

/**
 * Measures the cost of versions: writes to tables with and without versions on three
 * nodes, and commits, branches and merges on one node and on three. DoltLite can run the
 * same commits, branches and merges for comparison. The three nodes have the recommended
 * {@link Setup}, and the single one is plain, like DoltLite.
 */
public final class VersionsCheck {

	private static final int ROWS = 20_000;

	private static final int CHANGES = 2_000;

	/**
	 * How many databases are used before the JVM has compiled the code.
	 */
	private static final int WARM_UPS = 20;

	private static final int WRITES = 1_500;

	private static final int ROUNDS = 9;

	private static final Author AUTHOR = new Author("benchmark", "");

	private final String url;

	private final Setup setup;

	private final PrintStream out;

	private VersionsCheck(List<NodeProcess> nodes, Setup setup, PrintStream out) {
		this.url = "jdbc:dqlite://" + NodeProcess.hosts(nodes) + "/";
		this.setup = setup;
		this.out = out;
	}

	/**
	 * Run the check.
	 * @param args the path of DoltLite's shell, or none
	 * @throws IOException if a process does not start
	 * @throws SQLException if a statement fails
	 */
	public static void main(String[] args) throws IOException, SQLException {
		PrintStream out = System.out;
		Path directory = Files.createTempDirectory("dqlite-versions");
		try {
			try (NodeProcess node = NodeProcess.start(directory.resolve("single"))) {
				out.println(
						"1 node: " + new VersionsCheck(List.of(node), new Setup(true, false), out).commitAndMerge());
			}
			List<NodeProcess> nodes = NodeProcess.startWithSecret(directory,
					Setup.PRODUCTION.nodeSettings(Map.of(), directory));
			try {
				VersionsCheck check = new VersionsCheck(nodes, Setup.PRODUCTION, out);
				for (int tables : List.of(1, 10, 50)) {
					check.write(tables);
				}
				out.println("3 nodes: " + check.commitAndMerge());
			}
			finally {
				nodes.forEach(NodeProcess::close);
			}
			if (args.length > 0) {
				out.println("DoltLite: " + DoltLite.measure(args[0], directory, ROWS, ROUNDS));
			}
		}
		finally {
			TemporaryDirectory.remove(directory);
		}
	}

	private Connection connect(String database, boolean versions) throws SQLException {
		return Servers.connect(this.url + database + "?versions=" + versions + this.setup.urlKeys());
	}

	private String commitAndMerge() throws SQLException {
		for (int i = 0; i < WARM_UPS; i++) {
			commitAndMerge("warm-up" + i);
		}
		return commitAndMerge("shop");
	}

	/**
	 * Update single rows of three tables in turn: one in a database without versions, one
	 * with versions, and one without versions in the same database.
	 */
	private void write(int tables) throws SQLException {
		try (Connection plain = connect("plain" + tables, false);
				Connection versioned = connect("versioned" + tables, true)) {
			create(plain, "item0");
			create(versioned, "free");
			execute(versioned, "INSERT INTO dolt_ignore VALUES ('free', 1)");
			for (int i = 0; i < tables; i++) {
				create(versioned, "item" + i);
			}
			versions(versioned).commit(AUTHOR, "all");
			List<Long> without = new ArrayList<>();
			List<Long> beside = new ArrayList<>();
			List<Long> first = new ArrayList<>();
			List<Long> again = new ArrayList<>();
			try (PreparedStatement one = plain.prepareStatement("UPDATE item0 SET price = price + 1 WHERE id = ?");
					PreparedStatement two = versioned
						.prepareStatement("UPDATE free SET price = price + 1 WHERE id = ?");
					PreparedStatement three = versioned
						.prepareStatement("UPDATE item0 SET price = price + 1 WHERE id = ?")) {
				for (int i = 0; i < WRITES; i++) {
					without.add(update(one, i));
					beside.add(update(two, i));
					first.add(update(three, i));
					again.add(update(three, i));
				}
			}
			double base = median(without);
			this.out.printf(Locale.ROOT,
					"updates with %d versioned table(s), as multiples of %.2f ms without versions: "
							+ "table without versions %.2f, row touched first after a commit %.2f, again %.2f%n",
					tables, base, median(beside) / base, median(first) / base, median(again) / base);
		}
	}

	private static void create(Connection connection, String table) throws SQLException {
		execute(connection, "CREATE TABLE " + table + " (id INTEGER PRIMARY KEY, name TEXT UNIQUE, price INTEGER)");
		execute(connection, "WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n LIMIT " + WRITES
				+ ") INSERT INTO " + table + " SELECT i, 'name ' || i, i FROM n");
	}

	private static long update(PreparedStatement statement, int id) throws SQLException {
		long start = System.nanoTime();
		statement.setInt(1, id);
		statement.executeUpdate();
		return System.nanoTime() - start;
	}

	/**
	 * Commit, branch and merge. For comparison, a table without versions gets the same
	 * update and is copied inside the engine.
	 * @param database the name of a new database
	 * @return the times
	 */
	private String commitAndMerge(String database) throws SQLException {
		List<Long> updates = new ArrayList<>();
		List<Long> copies = new ArrayList<>();
		List<Long> commits = new ArrayList<>();
		List<Long> diffs = new ArrayList<>();
		List<Long> branches = new ArrayList<>();
		List<Long> merges = new ArrayList<>();
		try (Connection plain = connect(database + "-plain", false); Connection main = connect(database, true)) {
			for (Connection connection : List.of(plain, main)) {
				execute(connection,
						"CREATE TABLE item (id INTEGER PRIMARY KEY, name TEXT, price INTEGER, stock INTEGER)");
				execute(connection, "WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n LIMIT " + ROWS
						+ ") INSERT INTO item SELECT i, 'name of item ' || i, i, i FROM n");
			}
			Versions versions = versions(main);
			versions.commit(AUTHOR, "all");
			for (int i = 0; i < ROUNDS; i++) {
				updates.add(time(() -> execute(plain, "UPDATE item SET stock = stock + 1 WHERE id % 10 = 1")));
				copies.add(time(() -> execute(plain, "CREATE TABLE copy AS SELECT * FROM item")));
				execute(plain, "DROP TABLE copy");
				long created = time(() -> versions.createBranch("other", "HEAD"));
				try (Connection branch = versions.connect("other", null)) {
					execute(branch, "UPDATE item SET price = price + 1 WHERE id % 10 = 1");
					versions(branch).commit(AUTHOR, "prices");
				}
				execute(main, "UPDATE item SET stock = stock + 1 WHERE id % 10 = 1");
				commits.add(time(() -> versions.commit(AUTHOR, "stocks")));
				diffs.add(time(() -> versions.diff("HEAD~1", "HEAD")));
				merges.add(time(() -> versions.merge("other", MergeOptions.DEFAULT)));
				branches.add(created + time(() -> versions.deleteBranch("other")));
			}
		}
		return String.format(Locale.ROOT,
				"%,d rows, medians: commit of %,d changes %.1f ms, their diff %.1f ms, creating and deleting a branch "
						+ "%.0f ms, merge of 2 x %,d changed rows %.1f ms; without versions: the same update %.1f ms, "
						+ "a copy of the table %.1f ms",
				ROWS, CHANGES, median(commits), median(diffs), median(branches), CHANGES, median(merges),
				median(updates), median(copies));
	}

	private static Versions versions(Connection connection) throws SQLException {
		return connection.unwrap(Versions.class);
	}

	private static boolean execute(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			return statement.execute(sql);
		}
	}

	private static long time(Action action) throws SQLException {
		long start = System.nanoTime();
		action.run();
		return System.nanoTime() - start;
	}

	/**
	 * Return the median in milliseconds.
	 */
	static double median(List<Long> nanos) {
		List<Long> sorted = new ArrayList<>(nanos);
		Collections.sort(sorted);
		return sorted.get(sorted.size() / 2) / 1e6;
	}

	/**
	 * An action to measure.
	 */
	@FunctionalInterface
	private interface Action {

		void run() throws SQLException;

	}

}
