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
import java.util.stream.Stream;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares random batches with the same rows as single statements. Their keys are texts
 * in several spellings, and so are those of the rows that the tables already have.
 */
@Tag("slow")
class SpelledKeyBatchTests {

	/**
	 * The kinds of special rows. Each is first tried in a plain batch, and then in a
	 * random one.
	 */
	private static final int CASES = 7;

	private static final int PARENTS = 60;

	/**
	 * The keys from here on are in the table before a batch.
	 */
	private static final int FIRST_OLD = 56;

	private static final List<String> TABLES = List.of("k %s primary key, a int", "k %s, a int, unique (a, k)",
			"k %s references parent, a text collate nocase, unique (k, a)", "k %s references parent, a int",
			"k %s unique, a int unique on conflict replace");

	private static final List<String> VERBS = List.of("insert", "insert or ignore", "replace");

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	static Stream<Arguments> schemas() {
		return TABLES.stream()
			.flatMap((columns) -> Stream.of(KeyType.values()).map((type) -> Arguments.of(columns, type)));
	}

	@ParameterizedTest
	@MethodSource("schemas")
	void batchEqualsSingleStatements(String columns, KeyType type) throws SQLException {
		Random random = new Random((columns + type).hashCode());
		Connection connection = node.connect("?abortOnError=false");
		connection.setAutoCommit(false);
		createTables(connection, columns, type, random);
		for (int run = 0; run < 2 * CASES; run++) {
			String sql = VERBS.get((run < CASES) ? 0 : random.nextInt(VERBS.size())) + " into t (k, a) values (?, ?)";
			boolean mixed = run >= CASES && random.nextInt(3) == 0;
			List<Row> rows = rows(type, mixed, run % CASES, random);
			String before = random.nextBoolean() ? "select 1" : "update t set a = -1 where a = '" + (PARENTS - 1) + "'";
			Sql.execute(connection, before);
			// a batch that needs several translations stops at its first failure
			Outcome expected = runSingly(connection, sql, rows, mixed);
			Sql.execute(connection, before);
			assertThat(runBatch(connection, sql, rows)).as("run %d: %s with %s", run, sql, rows).isEqualTo(expected);
		}
	}

	private static void createTables(Connection connection, String columns, KeyType type, Random random)
			throws SQLException {
		Sql.execute(connection, "create table parent (k " + type + " primary key)",
				"create table t (" + columns.formatted(type) + ")");
		for (int i = 0; i < PARENTS; i++) {
			String key = "'" + ((i % 2 == 1) ? type.usual(i) : type.other(i, random)) + "'";
			Sql.execute(connection, "/* verbatim */ insert into parent values (" + key + ")");
			if (i >= FIRST_OLD) {
				Sql.execute(connection, "/* verbatim */ insert into t values (" + key + ", " + i + ")");
			}
		}
		connection.commit();
	}

	private static List<Row> rows(KeyType type, boolean mixed, int special, Random random) {
		List<Row> rows = new ArrayList<>();
		for (int i = 0, size = 32 + random.nextInt(12); i < size; i++) {
			rows.add(new Row((mixed && i % 2 == 0) ? type.usual(i) : type.other(i, random), i));
		}
		int at = 1 + random.nextInt(rows.size() - 1);
		int earlier = random.nextInt(at);
		switch (special) {
			case 0 -> rows.set(at, new Row(type.other(earlier, random), earlier));
			case 1 -> rows.set(at, new Row(type.other(earlier, random), "0" + earlier));
			case 2 -> rows.set(at, new Row(type.other(earlier, random), at));
			case 3 -> rows.set(at, new Row(type.other(FIRST_OLD, random), FIRST_OLD));
			case 4 -> rows.set(at, new Row(type.other(PARENTS, random), null));
			case 5 -> {
				// the earlier row may replace the one that the later row would find
				rows.set(earlier, new Row(type.other(earlier, random), FIRST_OLD));
				rows.set(at, new Row(type.other(FIRST_OLD, random), at));
			}
			default -> rows.set(at, new Row(type.other(at, random), null));
		}
		return rows;
	}

	private static Outcome runSingly(Connection connection, String sql, List<Row> rows, boolean stops)
			throws SQLException {
		int[] counts = new int[rows.size()];
		Arrays.fill(counts, Statement.EXECUTE_FAILED);
		String state = null;
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			for (int i = 0; i < counts.length && (state == null || !stops); i++) {
				rows.get(i).bind(statement);
				try {
					counts[i] = statement.executeUpdate();
				}
				catch (SQLException ex) {
					state = (state != null) ? state : ex.getSQLState();
				}
			}
		}
		return observeAndUndo(connection, counts, state);
	}

	private static Outcome runBatch(Connection connection, String sql, List<Row> rows) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			for (Row row : rows) {
				row.bind(statement);
				statement.addBatch();
			}
			return observeAndUndo(connection, statement.executeBatch(), null);
		}
		catch (BatchUpdateException ex) {
			return observeAndUndo(connection, ex.getUpdateCounts(), ex.getSQLState());
		}
	}

	private static Outcome observeAndUndo(Connection connection, int[] counts, @Nullable String state)
			throws SQLException {
		List<String> stored = Sql.rows(connection, "/* verbatim */ select rowid, quote(k), quote(a) from t order by 1");
		connection.rollback();
		return new Outcome(Arrays.toString(counts), state, stored);
	}

	/**
	 * The formats of keys, of which the first is the stored form.
	 */
	enum KeyType {

		UUID("abcdef00-0000-4000-8000-%012d", "ABCDEF00-0000-4000-8000-%012d", "abcdef00000040008000%012d",
				"ABCDEF00000040008000%012d"),

		TIMESTAMP("20%02d-03-01 10:00:00.000000000", "20%02d-03-01 10:00:00", "20%02d-03-01T10:00:00",
				"20%02d-03-01T10:00");

		private final List<String> formats;

		KeyType(String... formats) {
			this.formats = List.of(formats);
		}

		String usual(int number) {
			return this.formats.get(0).formatted(number);
		}

		String other(int number, Random random) {
			return this.formats.get(1 + random.nextInt(this.formats.size() - 1)).formatted(number);
		}

	}

	private record Row(String key, @Nullable Object second) {

		void bind(PreparedStatement statement) throws SQLException {
			statement.setString(1, this.key);
			statement.setObject(2, this.second);
		}

	}

	private record Outcome(String counts, @Nullable String state, List<String> stored) {
	}

}
