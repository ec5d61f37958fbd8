package io.github.dqlite4j.transaction;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A thread writes on two connections, like REQUIRES_NEW in a transaction.
 */
@Timeout(120)
class NestedWriteTests extends NestedConnections {

	private static final String NOW = "strftime('%Y-%m-%d %H:%M:%f', 'now')";

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void innerWriteStaysWhateverBecomesOfTheOuter(boolean commits) throws SQLException {
		execute(this.outer, "UPDATE t SET a = a + 1 WHERE id = 1");
		this.inner.setAutoCommit(false);
		assertThat(number(this.inner, "SELECT a FROM t WHERE id = 1")).isEqualTo(10);
		audit();
		this.inner.commit();
		execute(this.outer, commits ? "COMMIT" : "ROLLBACK");
		assertThat(rows(this.stranger, "SELECT a FROM t")).containsExactly(commits ? "11" : "10", "20");
		assertThat(number(this.stranger, "SELECT count(*) FROM audit")).isOne();
	}

	@Test
	void keysAreReserved() throws SQLException {
		assertThat(key(this.outer, "INSERT INTO audit (text) VALUES ('outer')")).isOne();
		assertThat(number(this.outer, "INSERT INTO audit (text) VALUES ('returned') RETURNING id")).isEqualTo(2);
		assertThat(key(this.inner, "INSERT INTO audit (text) VALUES ('inner')")).isEqualTo(3);
		assertThat(key(this.inner, "INSERT INTO audit (text) VALUES ('stranger')")).isEqualTo(4);
		assertThat(key(this.outer, "INSERT INTO audit (text) VALUES ('later')")).isEqualTo(5);
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT text FROM audit ORDER BY id")).containsExactly("outer", "returned",
				"inner", "stranger", "later");
	}

	@ParameterizedTest
	@ValueSource(strings = { "INSERT INTO t (a) VALUES (40)", "INSERT INTO t VALUES (NULL, 40)",
			"INSERT OR IGNORE INTO main.T AS x (\"A\", id) VALUES (20 * (1 + 1), NULL) RETURNING id",
			"INSERT INTO t (a) VALUES (40), (50) ON CONFLICT DO NOTHING", "INSERT INTO t DEFAULT VALUES",
			"INSERT INTO t (a) SELECT a * 2 FROM t WHERE id = 2",
			"WITH n(i) AS (VALUES (40)) INSERT INTO t SELECT NULL, i FROM n" })
	@Tag("slow")
	void keysWithoutACounterAreReservedInThisProcess(String insert) throws SQLException {
		assertThat(key(this.outer, "INSERT INTO t (a) VALUES (30)")).isEqualTo(3);
		execute(this.inner, insert);
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT id, coalesce(a, 40) FROM t WHERE id IN (3, 4)")).containsExactly("3|30",
				"4|40");
	}

	@Test
	void keyWithoutACounterThatAnInnerWriteTakesFailsTheOuter() throws SQLException {
		key(this.outer, "INSERT OR REPLACE INTO t (a) VALUES (30)");
		audit();
		execute(this.inner, "INSERT INTO t VALUES (3, 40)");
		assertRestart(this.outer::commit);
		assertThat(rows(this.stranger, "SELECT a FROM t")).containsExactly("10", "20", "40");
	}

	@Test
	@Tag("slow")
	void keysThatNobodyHasSeenMayChange() throws SQLException {
		execute(this.inner, "CREATE TABLE named (name TEXT PRIMARY KEY)");
		execute(this.outer, "INSERT INTO t (a) VALUES (30)", "INSERT INTO named VALUES ('outer')");
		audit();
		execute(this.inner, "INSERT INTO t VALUES (3, 40)", "INSERT INTO named VALUES ('stranger')");
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT a FROM t")).containsExactly("10", "20", "40", "30");
		assertThat(rows(this.stranger, "SELECT name FROM named ORDER BY 1")).containsExactly("outer", "stranger");
	}

	@ParameterizedTest
	@ValueSource(ints = { Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_SERIALIZABLE })
	void defaultsFromTheClockAndFromChanceStay(int level) throws SQLException {
		execute(this.inner, "CREATE TABLE event (id INTEGER PRIMARY KEY AUTOINCREMENT, a, token DEFAULT (random()), "
				+ "at DEFAULT (" + NOW + "))");
		this.outer.setTransactionIsolation(level);
		List<String> returned = rows(this.outer, "INSERT INTO event (a) VALUES (1), (2) RETURNING *");
		execute(this.outer, "INSERT INTO event (a) VALUES (3)");
		List<String> read = rows(this.outer, "SELECT * FROM event");
		audit();
		assertThat(rows(this.outer, "SELECT * FROM event")).isEqualTo(read).containsAll(returned);
		audit();
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT * FROM event")).isEqualTo(read);
	}

	@Test
	@Tag("slow")
	void timestampStaysWhenTheNextSecondHasBegun() throws SQLException {
		execute(this.inner, "CREATE TABLE event (id INTEGER PRIMARY KEY AUTOINCREMENT, at DEFAULT CURRENT_TIMESTAMP)");
		List<String> first = rows(this.outer, "INSERT INTO event DEFAULT VALUES RETURNING at");
		Awaiting.until("the next second has begun", () -> !rows(this.stranger, "SELECT datetime('now')").equals(first));
		execute(this.inner, "INSERT INTO event DEFAULT VALUES");
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT at FROM event WHERE id = 1")).isEqualTo(first);
	}

	@Test
	void randomKeyStaysWithTheRowsThatReferToIt() throws SQLException {
		execute(this.inner, "CREATE TABLE parent (id TEXT PRIMARY KEY DEFAULT (hex(randomblob(16))), n)",
				"CREATE TABLE child (parent REFERENCES parent)");
		String id = rows(this.outer, "INSERT INTO parent (n) VALUES (0) RETURNING id").get(0);
		execute(this.outer, "INSERT INTO child VALUES ('" + id + "')",
				"UPDATE parent SET n = n + 1 WHERE id = '" + id + "'");
		execute(this.inner, "INSERT INTO parent (n) VALUES (7)");
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT id, n FROM parent JOIN child ON parent = id"))
			.containsExactly(id + "|1");
	}

	@ParameterizedTest
	@CsvSource({ "1021, random()", "random(), 0" })
	@Tag("slow")
	void triggersFireOnceWithTheSameValues(String value, String stamp) throws SQLException {
		execute(this.inner, "ALTER TABLE t ADD COLUMN changed",
				"INSERT INTO t (a) WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n LIMIT 500) SELECT i FROM n",
				"CREATE TRIGGER stamp AFTER UPDATE OF a ON t BEGIN UPDATE t SET changed = " + stamp
						+ " WHERE id = NEW.id; END",
				"CREATE TRIGGER trail BEFORE UPDATE OF a ON t BEGIN INSERT INTO audit (text) VALUES ('a=' || NEW.a); END");
		execute(this.outer, "UPDATE t SET a = " + value + " WHERE id = 2");
		String query = "SELECT t.*, audit.* FROM t JOIN audit ON text = 'a=' || a";
		List<String> read = rows(this.outer, query);
		audit();
		this.outer.commit();
		assertThat(rows(this.stranger, query)).isEqualTo(read).hasSize(1);
		assertThat(number(this.stranger, "SELECT count(*) FROM audit")).isEqualTo(2);
	}

	@Test
	@Tag("slow")
	void steeredUpdateFiresNoTriggerOfAnotherColumn() throws SQLException {
		execute(this.inner, "CREATE TRIGGER fixed BEFORE UPDATE OF id ON t BEGIN SELECT RAISE(ABORT, 'fixed'); END");
		List<String> value = rows(this.outer, "UPDATE t SET a = random() WHERE id = 1 RETURNING a");
		audit();
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT a FROM t WHERE id = 1")).isEqualTo(value);
	}

	@Test
	@Tag("slow")
	void randomValueDoesNotHideWhatASerializableWriteComputes() throws SQLException {
		execute(this.inner, "ALTER TABLE audit ADD COLUMN sum DEFAULT 30", "INSERT INTO audit (text) VALUES ('sum')");
		this.outer.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
		execute(this.outer, "UPDATE audit SET text = random(), sum = (SELECT sum(a) FROM t)");
		execute(this.inner, "INSERT INTO t (a) VALUES (1)");
		assertRestart(this.outer::commit);
	}

	@Test
	@Tag("slow")
	void randomValuesThatAreGoneDoNotMatter() throws SQLException {
		rows(this.outer, "UPDATE t SET a = random() WHERE id = 1 RETURNING a");
		execute(this.outer, "UPDATE t SET a = 0 WHERE id = 1", "SAVEPOINT s",
				"INSERT INTO t (a) VALUES (random()) RETURNING a", "ROLLBACK TO s");
		audit();
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT a FROM t")).containsExactly("0", "20");
	}

	@Test
	void randomValueThatWasReadAndCannotBeRestoredFailsTheOuter() throws SQLException {
		rows(this.outer, "UPDATE t SET a = random() WHERE id = 1 RETURNING a");
		this.outer.setSavepoint();
		execute(this.outer, "UPDATE t SET a = 0 WHERE id = 1");
		audit();
		assertRestart(() -> execute(this.outer, "SELECT 1"));
		assertRestart(this.outer::commit);
		assertThat(rows(this.stranger, "SELECT a FROM t")).containsExactly("10", "20");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			UPDATE t SET a = 0 WHERE id = (SELECT max(id) FROM t) | INSERT INTO t VALUES (3, 30)
			DELETE FROM t WHERE a = 10                            | UPDATE t SET a = 30 - a
			UPDATE t SET a = 0 WHERE id = 1                       | DELETE FROM t WHERE id = 1
			UPDATE t SET a = 0 WHERE id = 1                       | UPDATE t SET a = 5 WHERE id = 1
			INSERT INTO audit (text) VALUES ('same')              | INSERT INTO audit (text) VALUES ('same')
			REPLACE INTO audit (text) VALUES ('same')             | INSERT INTO audit (text) VALUES ('same')
			INSERT OR IGNORE INTO t VALUES (3, 1)                 | INSERT INTO t VALUES (3, 2)
			INSERT OR ROLLBACK INTO t VALUES (3, 1)               | INSERT INTO t VALUES (3, 2)
			INSERT INTO t VALUES (3, 1) ON CONFLICT DO UPDATE SET a = 1 | INSERT INTO t VALUES (3, 2)
			UPDATE t SET a = 0                                    | ALTER TABLE t ADD COLUMN b
			""")
	void writeWithAnotherEffectFailsTheOuter(String first, String between) throws SQLException {
		execute(this.outer, first, "INSERT INTO t VALUES (-1, 0)");
		execute(this.inner, between);
		List<String> committed = rows(this.stranger, "SELECT * FROM t");
		assertRestart(() -> execute(this.outer, "SELECT 1"));
		execute(this.stranger, "INSERT INTO audit (text) VALUES ('the lock is free')");
		assertRestart(this.outer::commit);
		assertThat(rows(this.outer, "SELECT * FROM t")).isEqualTo(committed);
	}

	@Test
	void rowsAndValuesOfOthersDoNotChangeTheEffect() throws SQLException {
		execute(this.outer, "INSERT INTO audit (text) SELECT a FROM t",
				"UPDATE t SET a = (SELECT sum(a) FROM t) WHERE id = 1", "DELETE FROM t WHERE a = 20");
		assertThat(number(this.outer, "SELECT count(*) FROM audit")).isEqualTo(2);
		execute(this.inner, "INSERT INTO t VALUES (3, 20)", "INSERT INTO audit (text) VALUES ('inner')");
		assertThat(rows(this.outer, "SELECT text FROM audit ORDER BY id")).containsExactly("10", "20", "inner");
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT * FROM t")).containsExactly("1|30", "3|20");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			8 | SELECT sum(a) FROM t
			4 | SELECT sum(a) FROM t
			8 | INSERT INTO audit (text) SELECT sum(a) FROM t
			2 | SELECT a FROM t WHERE id = 2 FOR UPDATE
			""")
	void isolationAndLocksProtectWhatWasRead(int level, String read) throws SQLException {
		this.outer.setTransactionIsolation(level);
		execute(this.outer, read, "INSERT INTO audit (text) VALUES ('first')");
		audit();
		execute(this.outer, "INSERT INTO audit (text) VALUES ('second')");
		execute(this.inner, "UPDATE t SET a = 21 WHERE id = 2");
		assertRestart(this.outer::commit);
		assertThat(number(this.stranger, "SELECT count(*) FROM audit")).isOne();
	}

	@Test
	void savepointsSurvive() throws SQLException {
		Savepoint early = this.outer.setSavepoint();
		execute(this.outer, "UPDATE t SET a = 11 WHERE id = 1");
		Savepoint late = this.outer.setSavepoint();
		execute(this.outer, "DELETE FROM t");
		audit();
		this.outer.rollback(late);
		assertThat(rows(this.outer, "SELECT name FROM sqlite_temp_schema")).isEmpty();
		audit();
		assertThat(rows(this.outer, "SELECT a FROM t")).containsExactly("11", "20");
		this.outer.rollback(early);
		execute(this.outer, "UPDATE t SET a = 22 WHERE id = 2");
		this.outer.releaseSavepoint(early);
		audit();
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT a FROM t")).containsExactly("10", "22");
	}

	@Test
	void threeLevels() throws SQLException {
		key(this.outer, "INSERT INTO audit (text) VALUES ('outer')");
		try (Connection middle = DriverManager.getConnection(this.url)) {
			middle.setAutoCommit(false);
			key(middle, "INSERT INTO audit (text) VALUES ('middle')");
			key(this.inner, "INSERT INTO audit (text) VALUES ('inner')");
			assertThat(rows(middle, "SELECT * FROM audit ORDER BY id")).containsExactly("2|middle", "3|inner");
			middle.commit();
		}
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT * FROM audit ORDER BY id")).containsExactly("1|outer", "2|middle",
				"3|inner");
	}

	@Test
	void openResultStaysReadable() throws SQLException {
		execute(this.outer, "UPDATE t SET a = random() WHERE id = 1");
		List<String> value = rows(this.outer, "SELECT a FROM t WHERE id = 1");
		try (Statement statement = this.outer.createStatement();
				ResultSet rows = statement.executeQuery("WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 "
						+ "FROM n LIMIT 2000) SELECT i, a, zeroblob(1001) FROM n, t WHERE id = 1")) {
			int count = 0;
			while (rows.next()) {
				assertThat(rows.getInt(1)).isEqualTo(++count);
				assertThat(value).containsExactly(rows.getString(2));
				if (count % 700 == 1) {
					audit();
				}
			}
			assertThat(count).isEqualTo(2000);
		}
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT a FROM t WHERE id = 1")).isEqualTo(value);
	}

	@Test
	void batchesAndStreamsAreRepeated() throws SQLException {
		reconnect("&abortOnError=false");
		byte[] reused = { 1, 2 };
		try (PreparedStatement insert = this.outer.prepareStatement("INSERT INTO t VALUES (?, ?)")) {
			for (int i = 10; i < 50; i++) {
				insert.setInt(1, i);
				insert.setDouble(2, i / 7.0);
				insert.addBatch();
			}
			insert.executeBatch();
			for (int id : new int[] { 3, 1, 4 }) {
				insert.setInt(1, id);
				insert.setBinaryStream(2, new ByteArrayInputStream(new byte[] { 0, (byte) id }));
				insert.addBatch();
			}
			assertThatExceptionOfType(BatchUpdateException.class).isThrownBy(insert::executeBatch);
			insert.setInt(1, 5);
			insert.setCharacterStream(2, new StringReader("it's, ü"));
			insert.executeUpdate();
			insert.setInt(1, 6);
			insert.setBytes(2, reused);
			insert.executeUpdate();
			reused[0] = 9;
		}
		execute(this.outer, "INSERT INTO t (a) VALUES (CAST(x'ff0041' AS TEXT)), (1e308 * 10), (-0.0), (1e-320)");
		String query = "SELECT id, typeof(a), hex(a) FROM t";
		List<String> read = rows(this.outer, query);
		audit();
		this.outer.commit();
		assertThat(rows(this.stranger, query)).isEqualTo(read).contains("6|blob|0102").hasSize(50);
	}

	@Test
	void sequencesAndCountersOfTheConnectionKeepTheirValues() throws SQLException {
		execute(this.outer, "CREATE SEQUENCE s START WITH 7");
		long id = number(this.outer, "SELECT nextval('s')");
		execute(this.outer, "INSERT INTO audit (text) VALUES ('outer')",
				"INSERT INTO t VALUES (" + id + ", last_insert_rowid())", "UPDATE t SET a = a + 1");
		String counters = "SELECT last_insert_rowid(), changes(), total_changes()";
		List<String> before = rows(this.outer, counters);
		audit();
		assertThat(rows(this.outer, counters)).isEqualTo(before);
		assertThat(number(this.outer, "SELECT nextval('s')")).isEqualTo(8);
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT * FROM t")).containsExactly("1|11", "2|21", "7|2");
	}

	@Test
	void cascadesTemporaryTablesAndFullTextAreRepeated() throws SQLException {
		execute(this.inner,
				"CREATE TABLE part (t REFERENCES t ON DELETE CASCADE ON UPDATE CASCADE, n INT, twice AS (2 * n), "
						+ "PRIMARY KEY (t, n)) WITHOUT ROWID",
				"INSERT INTO part VALUES (1, 1), (2, 1), (2, 2)", "CREATE VIRTUAL TABLE search USING fts5(text)",
				"CREATE TRIGGER indexed AFTER INSERT ON audit BEGIN INSERT INTO search (rowid, text) VALUES (NEW.id, NEW.text); END");
		execute(this.outer, "INSERT INTO audit (text) VALUES ('outer')", "CREATE TEMP TABLE ids (id)",
				"CREATE TABLE made (id INTEGER PRIMARY KEY AUTOINCREMENT); CREATE INDEX a ON t (a)",
				"INSERT INTO made DEFAULT VALUES", "INSERT INTO ids VALUES (1)",
				"DELETE FROM t WHERE id IN (SELECT id FROM ids)", "UPDATE t SET id = 5 WHERE id = 2");
		audit();
		assertThat(number(this.stranger, "SELECT count(*) FROM search('outer')")).isZero();
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT * FROM part")).containsExactly("5|1|2", "5|2|4");
		assertThat(rows(this.stranger, "SELECT rowid FROM search('outer') UNION ALL SELECT id FROM made"))
			.containsExactly("1", "1");
		execute(this.stranger, "INSERT INTO search (search) VALUES ('integrity-check')");
	}

	@Test
	void violationsOfTheOuterDoNotMatter() throws SQLException {
		reconnect("&abortOnError=false");
		for (String insert : List.of("INSERT INTO t VALUES (1, 0)", "INSERT OR FAIL INTO t VALUES (3, 30), (2, 0)")) {
			assertThatExceptionOfType(SQLIntegrityConstraintViolationException.class)
				.isThrownBy(() -> execute(this.outer, insert));
		}
		execute(this.inner, "DELETE FROM t WHERE id = 1");
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT a FROM t")).containsExactly("20", "30");
	}

	@Test
	void failedOuterLetsTheInnerRecordTheFailure() throws SQLException {
		execute(this.outer, "DELETE FROM t WHERE id = 2");
		assertThatExceptionOfType(SQLIntegrityConstraintViolationException.class)
			.isThrownBy(() -> execute(this.outer, "INSERT OR ROLLBACK INTO t VALUES (1, 0)"));
		audit();
		assertRestart(this.outer::commit);
		assertThat(number(this.stranger, "SELECT count(*) FROM t, audit")).isEqualTo(2);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					INSERT INTO t (a) WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n LIMIT 10000) SELECT i FROM n | more than 10000 rows
					/* verbatim */ CREATE TABLE copy AS SELECT 1 FROM t | changes the schema
					UPDATE sqlite_sequence SET seq = 5   | a table of the engine
					""")
	@Tag("slow")
	void outerThatCannotBeRepeatedStays(String sql, String reason) throws SQLException {
		execute(this.outer, sql);
		assertStays(reason);
	}

	@Test
	void outerThatCopiesATableWithItsTypesIsRepeated() throws SQLException {
		execute(this.outer, "CREATE TABLE copy AS SELECT * FROM t");
		audit();
		this.outer.commit();
		assertThat(number(this.stranger, "SELECT count(*) FROM copy JOIN t USING (id, a), audit")).isEqualTo(2);
	}

	@Test
	void outerWithLargeParametersStays() throws SQLException {
		try (PreparedStatement update = this.outer.prepareStatement("UPDATE t SET a = length(?) WHERE id = 2")) {
			update.setBytes(1, new byte[Recording.MAX_LENGTH]);
			update.executeUpdate();
		}
		assertStays("exceed 8388608 bytes");
	}

	@Test
	@Tag("slow")
	void outerWithManyStatementsStays() throws SQLException {
		try (PreparedStatement update = this.outer.prepareStatement("DELETE FROM t WHERE id = 0")) {
			for (int i = 0; i < Recording.MAX_STATEMENTS; i++) {
				update.addBatch();
			}
			update.executeBatch();
		}
		assertStays("more than 10000 statements");
	}

	private void assertStays(String reason) throws SQLException {
		execute(this.outer, "UPDATE t SET a = 11 WHERE id = 1");
		assertThatExceptionOfType(SQLException.class).isThrownBy(this::audit)
			.withMessageContainingAll("REQUIRES_NEW", reason)
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25001"));
		this.outer.commit();
		audit();
		assertThat(number(this.stranger, "SELECT a FROM t WHERE id = 1")).isEqualTo(11);
	}

	@Test
	@Tag("slow")
	void threadsKeepTheirKeys() throws Exception {
		ExecutorService executor = Executors.newFixedThreadPool(4);
		try {
			List<Future<List<String>>> threads = new ArrayList<>();
			for (int i = 0; i < 4; i++) {
				String name = "thread" + i;
				threads.add(executor.submit(() -> nestRepeatedly(name)));
			}
			List<String> told = new ArrayList<>();
			for (Future<List<String>> thread : threads) {
				told.addAll(thread.get(BUSY_TIMEOUT.toSeconds(), TimeUnit.SECONDS));
			}
			assertThat(rows(this.stranger, "SELECT * FROM audit")).containsExactlyInAnyOrderElementsOf(told);
		}
		finally {
			executor.shutdownNow();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "now()", "localtimestamp", "current_timestamp", "transaction_timestamp()",
			"statement_timestamp()", "clock_timestamp()", "sysdate()", "getdate()", "utc_timestamp()", "localtime",
			"current_time", "curtime()", "current_date", "curdate()" })
	void everyClockKeepsItsFirstValue(String clock) throws SQLException {
		String type = clock.matches(".*time(\\(\\))?") ? "time"
				: clock.startsWith("cur") && clock.contains("date") ? "date" : "timestamptz";
		execute(this.inner, "CREATE TABLE event (id INTEGER PRIMARY KEY AUTOINCREMENT, at " + type + ")");
		execute(this.outer, "INSERT INTO event VALUES (1, " + clock + ")");
		rows(this.outer, "INSERT INTO event VALUES (2, " + clock + ") RETURNING at");
		List<String> read = rows(this.outer, "SELECT at FROM event");
		audit();
		this.outer.commit();
		assertThat(rows(this.stranger, "SELECT at FROM event")).isEqualTo(read);
	}

	private List<String> nestRepeatedly(String name) throws SQLException {
		String own = this.url + "&applicationName=" + name.hashCode() % 2;
		List<String> told = new ArrayList<>();
		try (Connection first = DriverManager.getConnection(own);
				Connection second = DriverManager.getConnection(own)) {
			first.setAutoCommit(false);
			for (int i = 0; i < 10; i++) {
				String text = name + "-" + i;
				told.add(key((i % 2 == 0) ? first : second, "INSERT INTO audit (text) VALUES ('" + text + "')") + "|"
						+ text);
				if (i % 4 == 1) {
					first.commit();
				}
			}
		}
		return told;
	}

}
