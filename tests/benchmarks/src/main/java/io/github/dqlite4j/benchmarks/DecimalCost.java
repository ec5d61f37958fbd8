package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Measures the same values in {@code NUMERIC(15,2)}, which stores numbers, and in
 * {@code NUMERIC(38,2)}, which stores texts. The two take turns on one node.
 */
public final class DecimalCost {

	private static final String USAGE = """
			Options:
			  --rows N  the rows of each table (50000)
			""";

	/** The measured rounds, after as many for warming up. */
	private static final int ROUNDS = 11;

	private static final List<Work> WORK = List.of(
			new Work("insert a row", "insert into t (indexed, plain) values (?, 1.25)", 300),
			new Work("find a value by the index", "select id from t where indexed = ?", 300),
			new Work("read 20 rows in the order of the index",
					"select indexed from t where indexed >= ? order by indexed limit 20", 300),
			new Work("filter all rows", "select count(*) from t where plain > ?", 2),
			new Work("sort all rows for the first 20", "select plain from t order by plain limit 20", 2),
			new Work("sum all rows", "select sum(plain) from t", 2));

	private final int rows;

	private DecimalCost(Arguments arguments) {
		this.rows = arguments.count("--rows", 50_000);
	}

	/**
	 * Run the benchmark.
	 * @param args the options
	 * @throws IOException if the node does not start
	 * @throws SQLException if a statement failed
	 */
	public static void main(String[] args) throws IOException, SQLException {
		DecimalCost cost = Arguments.parseOrExit(USAGE, List.of(args), DecimalCost::new);
		ChildProcess.stopAllAtExit();
		cost.run(System.out);
	}

	private void run(PrintStream out) throws IOException, SQLException {
		Path directory = Files.createTempDirectory("dqlite-decimals");
		try (NodeProcess node = NodeProcess.start(directory.resolve("node"));
				Connection narrow = fill(node, 15);
				Connection wide = fill(node, 38)) {
			out.printf("| | NUMERIC(15,2), ms | NUMERIC(38,2), ms | ratio |%n|---|--:|--:|--:|%n");
			for (Work work : WORK) {
				out.println(compare(work, narrow, wide));
			}
			out.printf(Locale.ROOT, "| size of the database | | | %.2f |%n", pages(wide) / pages(narrow));
		}
		finally {
			TemporaryDirectory.remove(directory);
		}
	}

	private Connection fill(NodeProcess node, int precision) throws SQLException {
		Connection connection = DriverManager
			.getConnection("jdbc:dqlite://" + node.address() + "/digits" + precision + "?strict=true");
		Sql.execute(connection,
				"create table t (id bigserial primary key, indexed numeric(%1$d,2), plain numeric(%1$d,2))"
					.formatted(precision));
		Sql.execute(connection, "create index on t (indexed)");
		Sql.execute(connection,
				"insert into t (indexed, plain) select i * 0.37, (i * 7919 % 100003) * 0.01 from generate_series(1, "
						+ this.rows + ") i");
		// inserts are rolled back, because the disk would hide the difference
		connection.setAutoCommit(false);
		return connection;
	}

	private String compare(Work work, Connection narrow, Connection wide) throws SQLException {
		double[] numbers = new double[ROUNDS];
		double[] texts = new double[ROUNDS];
		for (int round = 0; round < 2 * ROUNDS; round++) {
			List<String> expected = new ArrayList<>();
			List<String> found = new ArrayList<>();
			numbers[round % ROUNDS] = millis(narrow, work, expected);
			texts[round % ROUNDS] = millis(wide, work, found);
			if (!found.equals(expected)) {
				throw new IllegalStateException("The two tables differ in " + work.sql());
			}
		}
		Arrays.sort(numbers);
		Arrays.sort(texts);
		return String.format(Locale.ROOT, "| %s | %.3f | %.3f | %.2f |", work.name(), numbers[ROUNDS / 2],
				texts[ROUNDS / 2], texts[ROUNDS / 2] / numbers[ROUNDS / 2]);
	}

	private double millis(Connection connection, Work work, List<String> answers) throws SQLException {
		long start = System.nanoTime();
		for (int i = 0; i < work.times(); i++) {
			try (PreparedStatement statement = connection.prepareStatement(work.sql())) {
				if (work.sql().contains("?")) {
					statement.setBigDecimal(1, BigDecimal.valueOf(37 * (1 + i * 7919L % this.rows), 2));
				}
				ResultSet result = statement.execute() ? statement.getResultSet() : null;
				while (result != null && result.next()) {
					answers.add(result.getString(1));
				}
			}
		}
		double millis = (System.nanoTime() - start) / 1e6 / work.times();
		connection.rollback();
		return millis;
	}

	private static double pages(Connection connection) throws SQLException {
		try (PreparedStatement query = connection.prepareStatement("select * from pragma_page_count");
				ResultSet row = query.executeQuery()) {
			row.next();
			return row.getDouble(1);
		}
	}

	private record Work(String name, String sql, int times) {
	}

}
