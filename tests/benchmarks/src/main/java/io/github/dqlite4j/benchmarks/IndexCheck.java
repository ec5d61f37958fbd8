package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Measures translated queries on a table and on one with ten times its rows. A query that
 * uses its index takes the same time on both.
 */
public final class IndexCheck {

	private static final String USAGE = """
			Options:
			  --rows N      the rows of the smaller table, at least 100000 (200000)
			  --kinds LIST  some of text, decimal, time, enum, json (all)
			""";

	private static final int GROWTH = 10;

	private static final int ROWS_PER_INSERT = 50_000;

	private static final int ROUNDS = 41;

	private static final List<Kind> KINDS = List.of(
			new Kind("text", "text", "printf('Mike%07d', i)", List.of("c", "lower(c)"),
					List.of("where c like 'Mike005000' || '%'", "where lower(c) like 'mike005000%'",
							"where lower(c) in (select lower(c) from # where id < 4)",
							"select id from #_view where folded = 'mike0050000'")),
			new Kind("decimal", "decimal_text(38,2)", "printf('1%030d.50', i)", List.of("c"),
					List.of("where c = 1" + "0".repeat(25) + "50000.5", "where c < 1" + "0".repeat(28) + "10",
							"select max(c) from #", "order by c desc limit 3")),
			new Kind("time", "timestamp", "datetime(1700000000 + i * 600, 'unixepoch') || '.000000000'",
					List.of("c", "(c::date)"),
					List.of("where c = '2024-03-01 10:03:20' or c = '2024-04-01 10:03:20'",
							"where c in (select c from # where id < 4)", "select distinct c from # order by c limit 3",
							"where c::date = '2024-03-01'")),
			new Kind("enum", "mood", "iif(i % 2, 'sad', 'glad')", List.of("c"), List.of("order by c limit 3")),
			new Kind("json", "jsonb", "json_object('n', i)", List.of("((c ->> 'n')::int)"),
					List.of("where (c ->> 'n')::int = 50000")));

	private final int rows;

	private final List<String> kinds;

	private IndexCheck(Arguments arguments) {
		List<String> names = KINDS.stream().map(Kind::name).toList();
		this.rows = arguments.count("--rows", 200_000);
		this.kinds = arguments.choices("--kinds", String.join(",", names), names);
	}

	/**
	 * Run the check.
	 * @param args the options
	 * @throws IOException if the node does not start
	 * @throws SQLException if a statement failed
	 */
	public static void main(String[] args) throws IOException, SQLException {
		IndexCheck check = Arguments.parseOrExit(USAGE, List.of(args), IndexCheck::new);
		ChildProcess.stopAllAtExit();
		check.run(System.out);
	}

	private void run(PrintStream out) throws IOException, SQLException {
		out.printf(Locale.ROOT,
				"| column | query | strict | %,d rows, ms | %,d rows, ms | ratio |%n|---|---|---|--:|--:|--:|%n",
				this.rows, this.rows * GROWTH);
		for (Kind kind : KINDS.stream().filter((each) -> this.kinds.contains(each.name())).toList()) {
			Path directory = Files.createTempDirectory("dqlite-indexes");
			try (NodeProcess node = NodeProcess.start(directory.resolve("node"));
					Connection strict = connect(node, true);
					Connection lenient = connect(node, false)) {
				Sql.execute(strict, "create type mood as enum ('sad', 'glad')");
				fill(strict, kind, "small", this.rows);
				fill(strict, kind, "large", this.rows * GROWTH);
				for (String query : kind.queries()) {
					String row = "| `" + kind.type() + "` | `" + query.replace("#", "t").replace("|", "\\|") + "` | ";
					out.println(row + "yes | " + compare(strict, query));
					if (query.contains(" like ")) {
						out.println(row + "no | " + compare(lenient, query));
					}
				}
			}
			finally {
				TemporaryDirectory.remove(directory);
			}
		}
	}

	private static Connection connect(NodeProcess node, boolean strict) throws SQLException {
		return DriverManager
			.getConnection("jdbc:dqlite://" + node.address() + "/indexes?readTimeout=5m&strict=" + strict);
	}

	private static void fill(Connection connection, Kind kind, String table, int rows) throws SQLException {
		Sql.execute(connection, "create table " + table + " (id integer primary key, c " + kind.type() + ")");
		Sql.execute(connection, "create view " + table + "_view as select id, lower(c) as folded from " + table);
		for (String key : kind.indexes()) {
			Sql.execute(connection, "create index on " + table + " (" + key + ")");
		}
		for (int done = 0; done < rows; done += ROWS_PER_INSERT) {
			Sql.execute(connection,
					"/* verbatim */ insert into " + table + " with recursive n (i) as (select " + (done + 1)
							+ " union all select i + 1 from n where i < " + Math.min(done + ROWS_PER_INSERT, rows)
							+ ") select i, " + kind.value() + " from n");
		}
	}

	/**
	 * Ask both tables in turn, and return the medians.
	 */
	private static String compare(Connection connection, String query) throws SQLException {
		String sql = query.startsWith("select") ? query : "select id from # " + query;
		double[] small = new double[ROUNDS];
		double[] large = new double[ROUNDS];
		for (int round = 0; round < ROUNDS; round++) {
			small[round] = millis(connection, sql.replace("#", "small"));
			large[round] = millis(connection, sql.replace("#", "large"));
		}
		Arrays.sort(small);
		Arrays.sort(large);
		return String.format(Locale.ROOT, "%.2f | %.2f | %.2f |", small[ROUNDS / 2], large[ROUNDS / 2],
				large[ROUNDS / 2] / small[ROUNDS / 2]);
	}

	private static double millis(Connection connection, String sql) throws SQLException {
		long start = System.nanoTime();
		int found = 0;
		try (PreparedStatement query = connection.prepareStatement(sql); ResultSet rows = query.executeQuery()) {
			while (rows.next()) {
				found++;
			}
		}
		if (found == 0) {
			throw new IllegalStateException("No row was found by " + sql);
		}
		return (System.nanoTime() - start) / 1e6;
	}

	/**
	 * A column {@code c} with its value in row {@code i}. In the queries, {@code #} is
	 * the table.
	 */
	private record Kind(String name, String type, String value, List<String> indexes, List<String> queries) {
	}

}
