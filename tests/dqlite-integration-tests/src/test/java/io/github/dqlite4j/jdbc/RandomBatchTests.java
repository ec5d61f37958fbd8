package io.github.dqlite4j.jdbc;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs random batches, some of whose rows are refused, and then tries to commit. The
 * table must have all rows of the entries that are counted as applied, and no others.
 */
@Tag("slow")
class RandomBatchTests {

	private static final int SEEDS = Integer.getInteger("dqlite.test.batch-seeds", 25);

	private static final String INSERT = "insert into t (id, a) values (?, ?)";

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	@ParameterizedTest
	@CsvSource({ "'', false", "'', true", "?abortOnError=false, false" })
	void countsSayWhatWasKept(String options, boolean autoCommit) throws SQLException {
		Connection connection = node.connect(options);
		execute(connection, "create table t (id integer primary key, a text not null)",
				"create table copy (id integer)");
		int failures = 0;
		for (int seed = 0; seed < SEEDS; seed++) {
			for (Kind kind : Kind.values()) {
				connection.setAutoCommit(true);
				execute(connection, "delete from t", "insert into t values (0, 'taken')");
				connection.setAutoCommit(autoCommit);
				failures += check(connection, kind, seed) ? 0 : 1;
			}
		}
		int batches = SEEDS * Kind.values().length;
		assertThat(failures).isBetween(batches / 4, batches - SEEDS / 4);
	}

	/**
	 * Run a batch, and return whether it has succeeded.
	 */
	private static boolean check(Connection connection, Kind kind, int seed) throws SQLException {
		Random random = new Random(31L * seed * Kind.values().length + kind.ordinal());
		List<List<Row>> entries = entries(kind, random);
		if (random.nextBoolean()) {
			// so that the batch is not always the first write
			execute(connection, "update t set a = 'touched'");
		}
		long[] counts;
		SQLException failure = null;
		try {
			counts = run(connection, kind, entries, random);
		}
		catch (BatchUpdateException ex) {
			failure = ex;
			counts = ex.getLargeUpdateCounts();
			assertThat(Arrays.stream(ex.getUpdateCounts()).asLongStream().toArray()).isEqualTo(counts);
		}
		catch (SQLException ex) {
			failure = ex;
			counts = new long[0];
		}
		tryToCommit(connection);
		Set<Integer> expected = new TreeSet<>(Set.of(0));
		for (int i = 0; i < counts.length; i++) {
			if (counts[i] != Statement.EXECUTE_FAILED) {
				entries.get(i).forEach((row) -> expected.add(row.id));
			}
		}
		String description = "seed " + seed + ", " + kind + ": " + Arrays.toString(counts) + ", " + failure;
		assertThat(failure == null).as(description)
			.isEqualTo(entries.stream().flatMap(List::stream).allMatch(Row::isValid));
		assertThat(rows(connection, "select id from t order by id")).as(description)
			.isEqualTo(expected.stream().map(String::valueOf).toList());
		return failure == null;
	}

	private static void tryToCommit(Connection connection) {
		try {
			if (!connection.getAutoCommit()) {
				connection.commit();
			}
		}
		catch (SQLException ex) {
			assertThat(ex.getSQLState()).isIn("25P02", "40001");
		}
	}

	private static List<List<Row>> entries(Kind kind, Random random) {
		int size = (kind == Kind.REWRITTEN) ? 32 + random.nextInt(60) : 1 + random.nextInt(7);
		List<List<Row>> entries = new ArrayList<>();
		int id = 1;
		for (int i = 0; i < size; i++) {
			List<Row> entry = new ArrayList<>();
			// a text without rows is a COMMIT
			for (int left = (kind == Kind.TEXTS) ? (random.nextInt(7) + 1) / 2 : 1; left > 0; left--) {
				entry.add(switch (random.nextInt(3 * size + 1)) {
					case 0 -> new Row(0, "duplicate");
					case 1 -> new Row(id++, null);
					// the driver can't send half a character
					case 2 -> new Row(id++, "\ud800");
					default -> new Row(id++, "x");
				});
			}
			entries.add(entry);
		}
		return entries;
	}

	private static long[] run(Connection connection, Kind kind, List<List<Row>> entries, Random random)
			throws SQLException {
		if (kind == Kind.TEXTS) {
			try (Statement statement = connection.createStatement()) {
				for (List<Row> entry : entries) {
					String separator = (random.nextInt(6) == 0 && !connection.getAutoCommit()) ? "; savepoint s; "
							: "; ";
					statement.addBatch(entry.isEmpty() ? "commit"
							: entry.stream().map(Row::insert).collect(Collectors.joining(separator)));
				}
				return statement.executeLargeBatch();
			}
		}
		try (PreparedStatement statement = switch (kind) {
			case KEYS -> connection.prepareStatement(INSERT, new String[] { "a" });
			case WITH -> connection
				.prepareStatement("with w as (" + INSERT + " returning id) insert into copy select id from w");
			default -> connection.prepareStatement(INSERT);
		}) {
			for (List<Row> entry : entries) {
				statement.setInt(1, entry.get(0).id);
				statement.setString(2, entry.get(0).text);
				statement.addBatch();
			}
			if (kind == Kind.JOINED) {
				DqlitePreparedStatement.runAhead(List.of((DqlitePreparedStatement) statement), (each) -> true);
			}
			return statement.executeLargeBatch();
		}
	}

	private enum Kind {

		TEXTS, PREPARED, REWRITTEN, JOINED, KEYS, WITH

	}

	private record Row(int id, String text) {

		boolean isValid() {
			return "x".equals(this.text);
		}

		String insert() {
			return "insert into t (id, a) values (" + this.id + ", "
					+ ((this.text != null) ? "'" + this.text + "'" : "null") + ")";
		}

	}

}
