package io.github.dqlite4j.engine;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;

import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for SQLite's edit {@code many-deleted-rows}. Without it, the keys of the rows
 * take 9 MB, and the statements of a node have 8.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class LargeDeleteTests {

	private static final int ROWS = 400_000;

	/**
	 * The most rowids that a DELETE keeps in memory.
	 */
	private static final int FEW = 10_000;

	@RegisterExtension
	final Nodes nodes = new Nodes();

	@Test
	void deletesMoreRowsThanItsMemoryHasKeysFor() throws SQLException {
		try (Connection connection = connect(""); Statement statement = connection.createStatement()) {
			Sql.execute(connection, "CREATE TABLE parent (id INTEGER PRIMARY KEY)",
					"CREATE TABLE child (id INTEGER PRIMARY KEY, parent int REFERENCES parent ON DELETE CASCADE)",
					"CREATE INDEX ON child (parent)", "INSERT INTO parent VALUES (1), (2)",
					"INSERT INTO child SELECT n, 1 FROM " + series(ROWS));
			connection.setAutoCommit(false);
			assertThat(statement.executeUpdate("DELETE FROM child WHERE id > 1")).isEqualTo(ROWS - 1);
			assertThat(Sql.rows(connection, "SELECT id FROM child")).containsExactly("1");
			connection.rollback();
			assertThat(statement.executeUpdate("UPDATE child SET parent = 2")).isEqualTo(ROWS);
			connection.rollback();
			for (String sql : new String[] { "DELETE FROM parent WHERE id = 1", "TRUNCATE parent CASCADE" }) {
				assertThat(Sql.number(connection, "SELECT count(*) FROM child")).isEqualTo(ROWS);
				statement.execute(sql);
				assertThat(Sql.number(connection, "SELECT count(*) FROM child")).as(sql).isZero();
				connection.rollback();
			}
		}
	}

	@Test
	void deletesAllParentsOrNone() throws SQLException {
		try (Connection connection = connect(""); Statement statement = connection.createStatement()) {
			Sql.execute(connection, "CREATE TABLE parent (id INTEGER PRIMARY KEY)",
					"CREATE TABLE child (parent int REFERENCES parent)",
					"INSERT INTO parent SELECT n FROM " + series(ROWS), "INSERT INTO child VALUES (" + ROWS + ")");
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> statement.execute("DELETE FROM parent"))
				.extracting(SQLException::getSQLState)
				.isEqualTo("23503");
			assertThat(statement.executeUpdate("DELETE FROM parent WHERE id < " + ROWS)).isEqualTo(ROWS - 1);
		}
	}

	@Test
	void emptiesTablesThatReferToThemselvesWithAndWithoutRowids() throws SQLException {
		try (Connection connection = connect("")) {
			for (String kind : new String[] { "", " WITHOUT ROWID" }) {
				Sql.execute(connection,
						"CREATE TABLE tree (id INTEGER PRIMARY KEY, up int REFERENCES tree ON DELETE CASCADE)" + kind,
						"INSERT INTO tree SELECT n, nullif(n / 2, 0) FROM " + series(ROWS), "TRUNCATE tree");
				assertThat(Sql.number(connection, "SELECT count(*) FROM tree")).isZero();
				Sql.execute(connection, "DROP TABLE tree");
			}
		}
	}

	@Test
	void deletesAChainThatIsTooLongForACascadeOnceItIsCut() throws SQLException {
		try (Connection connection = connect("")) {
			Sql.execute(connection,
					"CREATE TABLE link (id INTEGER PRIMARY KEY, up int REFERENCES link ON DELETE CASCADE)",
					"CREATE INDEX ON link (up)", "INSERT INTO link SELECT n, nullif(n - 1, 0) FROM " + series(1100));
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(connection, "DELETE FROM link"))
				.withMessageContainingAll("too many levels of trigger recursion", "set their references to NULL");
			Sql.execute(connection, "UPDATE link SET up = NULL", "DELETE FROM link");
			assertThat(Sql.number(connection, "SELECT count(*) FROM link")).isZero();
		}
	}

	@Test
	void truncatesAndDropsAChainThatIsTooLongForACascade() throws SQLException {
		for (String options : new String[] { "", "?versions=true" }) {
			try (Connection connection = connect(options)) {
				String fill = "INSERT INTO link SELECT n, greatest(n - 1, 1) FROM " + series(2000);
				String definition = "SELECT sql FROM sqlite_schema WHERE name = 'link'";
				Sql.execute(connection,
						"CREATE TABLE link (id INTEGER PRIMARY KEY, up int NOT NULL REFERENCES link ON DELETE CASCADE)",
						fill, options.isEmpty() ? "SELECT 1" : "CALL dolt_commit('-Am', 'Fill')");
				List<String> before = Sql.rows(connection, definition);
				Sql.execute(connection, "TRUNCATE link");
				assertThat(Sql.number(connection, "SELECT count(*) FROM link")).isZero();
				assertThat(Sql.rows(connection, definition)).isEqualTo(before);
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> Sql.execute(connection, "INSERT INTO link VALUES (1, 2)"))
					.withMessageContaining("FOREIGN KEY");
				Sql.execute(connection, options.isEmpty() ? fill : "CALL dolt_reset('--hard')", "DROP TABLE link");
				if (!options.isEmpty()) {
					Sql.execute(connection, "CALL dolt_reset('--hard')");
					assertThat(Sql.number(connection, "SELECT count(*) FROM link")).isEqualTo(2000);
					assertThat(Sql.rows(connection, definition)).isEqualTo(before);
				}
			}
		}
	}

	@Test
	void truncatesAChainThroughTwoTablesAndKeepsTheKeysAfterARollback() throws SQLException {
		try (Connection connection = connect("")) {
			Sql.execute(connection, "CREATE TABLE a (id INTEGER PRIMARY KEY)",
					"CREATE TABLE b (id INTEGER PRIMARY KEY, a int REFERENCES a ON DELETE CASCADE)",
					"ALTER TABLE a ADD b int REFERENCES b ON DELETE CASCADE",
					"INSERT INTO a SELECT n, NULL FROM " + series(600), "INSERT INTO b SELECT id, id FROM a",
					"UPDATE a SET b = nullif(id - 1, 0)");
			connection.setAutoCommit(false);
			Sql.execute(connection, "TRUNCATE a, b");
			assertThat(Sql.rows(connection, "SELECT id FROM a UNION SELECT id FROM b")).isEmpty();
			connection.rollback();
			Sql.execute(connection, "DELETE FROM a WHERE id = 591");
			assertThat(Sql.rows(connection, "SELECT count(*) FROM a UNION SELECT count(*) FROM b"))
				.containsExactly("590");
		}
	}

	@Test
	void keepsTheDeletedRowsOfATableWithVersions() throws SQLException {
		try (Connection connection = connect("?versions=true")) {
			Sql.execute(connection, "CREATE TABLE item (id INTEGER PRIMARY KEY)",
					"INSERT INTO item SELECT n FROM " + series(ROWS), "CALL dolt_commit('-Am', 'Fill')",
					"TRUNCATE item", "CALL dolt_commit('-Am', 'Empty')");
			assertThat(Sql.number(connection, "SELECT count(*) FROM item")).isZero();
			assertThat(Sql.number(connection, "SELECT count(*) FROM item AS OF 'HEAD~1'")).isEqualTo(ROWS);
		}
	}

	/**
	 * The indexes find the rows out of order, and some of them twice. Each cascade opens
	 * its own temporary table, or none.
	 */
	@Test
	void triggersSeeEachRowOnceAndInOrder() throws SQLException {
		try (Connection connection = connect("")) {
			Sql.execute(connection, "CREATE TABLE parent (id INTEGER PRIMARY KEY)",
					"CREATE TABLE item (id INTEGER PRIMARY KEY, a int REFERENCES parent ON DELETE CASCADE, b int)",
					"CREATE INDEX ON item (a)", "CREATE INDEX ON item (b)", "CREATE TABLE seen (item int)",
					"CREATE TRIGGER see BEFORE DELETE ON item BEGIN INSERT INTO seen VALUES (old.id); END",
					"INSERT INTO parent VALUES (1), (2), (3)");
			for (int rows : new int[] { 0, 1, FEW - 1, FEW, FEW + 1, FEW + 2, 2 * FEW }) {
				Sql.execute(connection, "INSERT INTO item SELECT n - 5, NULL, -n FROM " + series(rows),
						"UPDATE item SET a = 1 WHERE id = -4");
				String[] ids = IntStream.range(-4, rows - 4).mapToObj(String::valueOf).toArray(String[]::new);
				assertThat(Sql.rows(connection, "DELETE FROM item WHERE b BETWEEN -99999 AND 0 OR a = 1 RETURNING id"))
					.containsExactly(ids);
				assertThat(Sql.rows(connection, "DELETE FROM seen RETURNING item")).containsExactly(ids);
			}
			Sql.execute(connection,
					"INSERT INTO item SELECT n, CASE WHEN n < 15000 THEN 1 WHEN n < 15005 THEN 2 ELSE 3 END, 0 FROM "
							+ series(30_000),
					"DELETE FROM parent");
			assertThat(Sql.rows(connection, "SELECT count(*), count(*) FILTER (WHERE item = rowid) FROM seen"))
				.containsExactly("30000|30000");
		}
	}

	private Connection connect(String options) throws SQLException {
		String address = this.nodes.launch("--statement-memory", "8MB").awaitReady().address();
		return DriverManager.getConnection("jdbc:dqlite://" + address + "/app" + options);
	}

	private static String series(int rows) {
		return "generate_series(1, " + rows + ") s(n)";
	}

}
