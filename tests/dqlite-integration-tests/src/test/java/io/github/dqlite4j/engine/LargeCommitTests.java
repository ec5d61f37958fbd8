package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the edits {@code large-commits} and {@code log-formats}. One entry could hold
 * 8 MB of a transaction here, and parts begin at 2 MB. For more steps of the model, set
 * {@code -Ddqlite.test.cases} and {@code -Ddqlite.test.seed}.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class LargeCommitTests {

	private static final int MEGABYTES = 24;

	private static final int ROWS = MEGABYTES * Sheets.PER_MEGABYTE;

	/** SQLite undoes a savepoint in memory. */
	private static final int UNDONE_ROWS = 900;

	private static PagedNodes nodes;

	private TreeMap<Integer, Integer> model = new TreeMap<>();

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		nodes = new PagedNodes(directory);
		nodes.start(1, MEGABYTES);
	}

	@AfterAll
	static void stop() {
		nodes.close();
	}

	/**
	 * The first transaction also creates the database.
	 */
	@Test
	void transactionsOfManyTimesTheMemoryAgreeWithAModel() throws Exception {
		Random random = new Random(Long.getLong("dqlite.test.seed", 1));
		try (Connection connection = nodes.connect("model")) {
			connection.setAutoCommit(false);
			Sheets.create(connection, MEGABYTES);
			connection.commit();
			IntStream.range(0, ROWS).forEach((id) -> this.model.put(id, 0));
			for (int step = 1; step <= Integer.getInteger("dqlite.test.cases", 8); step++) {
				TreeMap<Integer, Integer> before = new TreeMap<>(this.model);
				for (int i = random.nextInt(4); i >= 0; i--) {
					change(connection, random, step * 10 + i);
				}
				assertModel(connection, "within step " + step);
				if (random.nextInt(4) == 0) {
					connection.rollback();
					this.model = before;
				}
				connection.commit();
				assertModel(connection, "after step " + step);
				connection.commit();
			}
		}
		NodeProcess node = nodes.all.get(0);
		node.kill();
		node.restart();
		try (Connection connection = nodes.connect("model")) {
			assertModel(connection, "after a restart");
			assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
		}
	}

	private void change(Connection connection, Random random, int version) throws SQLException {
		int first = random.nextInt(ROWS);
		int count = 1 + random.nextInt(random.nextBoolean() ? ROWS / 2 : 600);
		switch (random.nextInt(5)) {
			case 0 -> {
				Savepoint savepoint = connection.setSavepoint();
				Sql.execute(connection, Sheets.write(first, count % UNDONE_ROWS + 1, 1, -1));
				connection.rollback(savepoint);
			}
			case 1 -> {
				Savepoint savepoint = connection.setSavepoint();
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> Sql.execute(connection,
							"INSERT INTO sheet SELECT -1 - id % " + UNDONE_ROWS + ", -1, body FROM sheet"))
					.withMessageContaining("sheet");
				connection.rollback(savepoint);
			}
			case 2 -> {
				Sql.execute(connection, "DELETE FROM sheet WHERE id > " + first + " AND id < " + (first + count));
				this.model.subMap(first, false, first + count, false).clear();
			}
			default -> {
				Sql.execute(connection, Sheets.write(first, count, 1, version));
				IntStream.range(first, first + count).forEach((id) -> this.model.put(id, version));
			}
		}
	}

	private void assertModel(Connection connection, String when) throws SQLException {
		List<String> rows = this.model.entrySet().stream().map((row) -> row.getKey() + "|" + row.getValue()).toList();
		assertThat(Sheets.read(connection, "true").equals(rows)).as(when).isTrue();
	}

	@Test
	void indexesRebuildsAndVacuumsBesideReadersAndOtherWriters() throws Exception {
		try (Connection writer = nodes.connect("app");
				Connection reader = nodes.connect("app");
				Connection other = nodes.connect("other");
				RawClient report = new RawClient(nodes.leader().address()).open("app")) {
			report.exec("BEGIN");
			List<Object> before = report.values("SELECT sum(version), sum(length(body)) FROM sheet");
			Sql.execute(other, "CREATE TABLE t (n INTEGER)");
			FutureTask<Void> work = new FutureTask<>(() -> {
				Sql.execute(writer, "CREATE INDEX by_body ON sheet (body)", "DROP INDEX by_body",
						"ALTER TABLE sheet ALTER COLUMN version SET NOT NULL", "UPDATE sheet SET version = version + 1",
						"VACUUM");
				return null;
			});
			new Thread(work).start();
			do {
				assertThat(Sql.rows(reader, "SELECT count(DISTINCT version), count(*) FROM sheet"))
					.containsExactly("1|" + ROWS);
				Sql.execute(other, "INSERT INTO t VALUES (1)");
			}
			while (!work.isDone());
			work.get();
			assertThat(report.values("SELECT sum(version), sum(length(body)) FROM sheet")).isEqualTo(before);
			assertThat(Sql.number(reader, "SELECT sum(version) FROM sheet")).isEqualTo((Long) before.get(0) + ROWS);
			assertThat(Sql.number(reader, "PRAGMA freelist_count")).isZero();
			assertThat(Sql.rows(reader, "PRAGMA integrity_check")).containsExactly("ok");
		}
	}

	/**
	 * SQLite would collect the keys of all rows in memory when it drops the table.
	 */
	@Test
	void rebuildsATableWithForeignKeysAndMoreKeysThanFitInMemory() throws Exception {
		try (Connection connection = nodes.connect("keys")) {
			Sql.execute(connection, "CREATE TABLE parent (id INTEGER PRIMARY KEY, n INT)",
					"CREATE TABLE child (parent INT REFERENCES parent ON DELETE CASCADE)",
					"CREATE TRIGGER forget AFTER DELETE ON parent BEGIN INSERT INTO child VALUES (NULL); END",
					WatchedNode.numbers(600_000) + "INSERT INTO parent SELECT i, 1 FROM n",
					"INSERT INTO child VALUES (1), (600000)", "ALTER TABLE parent ALTER n TYPE BIGINT USING n + 0");
			assertThat(Sql.number(connection, "SELECT sum(n) FROM parent")).isEqualTo(600_000);
			Sql.execute(connection, "DELETE FROM parent WHERE id = 1");
			assertThat(Sql.rows(connection, "SELECT coalesce(parent, 0) FROM child ORDER BY 1")).containsExactly("0",
					"600000");
		}
	}

	@Test
	void statementThatIsTooLargeToUndoEndsItsTransactionAndNamesItsError() throws Exception {
		try (RawClient client = new RawClient(nodes.leader().address()).open("app")) {
			assertThat(client.exec("BEGIN; CREATE TABLE lost (n); UPDATE sheet SET body = upper(body),"
					+ " id = CASE id WHEN " + (ROWS - 1) + " THEN 0 ELSE id END"))
				.startsWith("failure 25869")
				.contains("undone after this error: UNIQUE constraint failed: sheet.id. Let");
			client.exec("ROLLBACK");
			assertThat(client.values("SELECT count(*) FROM sheet WHERE body GLOB 'sheet*'"))
				.containsExactly((long) ROWS);
			assertThat(client.query("SELECT * FROM lost")).contains("no such table");
		}
	}

	@Test
	void commitOfALostClientIsAllOrNothingAndLeavesNoDraft() throws Exception {
		NodeProcess node = nodes.leader();
		String versions = "SELECT count(DISTINCT version), count(*) FROM sheet";
		long before = RaftView.status(node).committed();
		try (RawClient client = new RawClient(node.address()).open("app")) {
			client.sendExec("UPDATE sheet SET version = version + 1");
			Awaiting.until("parts are committed", () -> RaftView.status(node).committed() > before + 2);
		}
		try (Connection connection = nodes.connect("app")) {
			Sql.execute(connection, "CREATE TABLE next (n INTEGER)");
			assertThat(Sql.rows(connection, versions)).containsExactly("1|" + ROWS);
		}
		Awaiting.until("nothing is left",
				() -> WatchedNode.status(node, "draft_bytes") + WatchedNode.status(node, "temporary_bytes") == 0);
	}

	@Test
	void refusesAMemberThatDoesNotNameTheFormat() throws Exception {
		try (RawClient client = new RawClient(nodes.leader().address())) {
			assertThat(client.request(12, RawClient.words(77), RawClient.text("127.0.0.1:1"))).contains("failure 1 ",
					"knows only the log format 1", "switched to format 4");
		}
		assertThat(nodes.administration().members()).hasSize(1);
	}

}
