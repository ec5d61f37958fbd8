package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Tests that a large commit and DDL leave room for the writers of other tables. The long
 * work is held up at one of its statements, so no test depends on its speed.
 */
@Tag("slow")
class LongWorkTests {

	private static final int ROWS = 10_500;

	private static final String CHANGED = """
			SELECT 'item', count(*) FROM dolt_diff('HEAD~1', 'HEAD', 'item') HAVING count(*) > 0
			UNION ALL SELECT 'person', count(*) FROM dolt_diff('HEAD~1', 'HEAD', 'person') HAVING count(*) > 0""";

	@RegisterExtension
	static final TestNode node = new TestNode();

	@AutoClose("shutdownNow")
	private final ExecutorService threads = Executors.newCachedThreadPool();

	private Connection worker;

	private Connection other;

	private boolean wasHeldUp;

	@BeforeEach
	void createTables() throws SQLException {
		assumeFalse(InProcessNode.isDevelopment(), "The development node has one lock");
		this.worker = node.connectWithPeople();
		run(this.worker, "CREATE TABLE item (id int PRIMARY KEY, stock int, old int)",
				"INSERT INTO item SELECT n, 0, 0 FROM generate_series(1, " + ROWS + ") AS n",
				"CREATE TABLE log (text text)", "INSERT INTO dolt_ignore VALUES ('log', 1)",
				"CALL dolt_commit('-Am', 'first')");
		this.other = node.connect();
	}

	@Test
	void largeCommitLetsOthersWriteAndIncludesWhatTheyCommit() throws Exception {
		run(this.worker, "UPDATE item SET stock = 1");
		before("DELETE FROM vc_d_", () -> inThread(this.other, "UPDATE person SET name = 'Amy' WHERE id = 1",
				"INSERT INTO log VALUES ('beside')")
			.get());
		run(this.worker, "CALL dolt_commit('-am', 'stock')");
		assertThat(this.wasHeldUp).isTrue();
		assertThat(query(this.other, CHANGED)).containsExactly("item " + ROWS, "person 1");
		assertThat(query(this.other, "SELECT * FROM dolt_status")).isEmpty();
		assertThat(query(this.other, "SELECT sum(stock) FROM item AS OF 'HEAD~1'")).containsExactly("0");
	}

	@Test
	void transactionThatAlsoNeedsTheLargeTableIsLeftOutAsAWhole() throws Exception {
		run(this.worker, "UPDATE item SET stock = 1");
		Connection both = node.connect();
		both.setAutoCommit(false);
		Future<?>[] waiting = new Future<?>[1];
		before("DELETE FROM vc_d_", () -> {
			inThread(both, "UPDATE person SET name = 'Amy' WHERE id = 1").get();
			waiting[0] = this.threads.submit(() -> {
				run(both, "UPDATE item SET stock = 7 WHERE id = 1");
				both.commit();
				return true;
			});
		});
		run(this.worker, "CALL dolt_commit('-am', 'stock')");
		waiting[0].get();
		assertThat(query(this.other, CHANGED)).containsExactly("item " + ROWS);
		assertThat(query(this.other, "SELECT stock FROM item AS OF 'HEAD' WHERE id = 1")).containsExactly("1");
		assertThat(query(this.other, "SELECT table_name FROM dolt_status")).containsExactly("item", "person");
	}

	@Test
	void secondCommitWaitsForTheFirstAndTakesWhatIsLeft() throws Exception {
		run(this.worker, "UPDATE item SET stock = 1", "UPDATE person SET name = 'Amy' WHERE id = 1",
				"CALL dolt_add('item')");
		AtomicBoolean hasBegun = new AtomicBoolean();
		this.other.unwrap(HookableConnection.class)
			.watch((statement) -> hasBegun.compareAndSet(false, statement.sql().contains("BEGIN")));
		Future<?>[] second = new Future<?>[1];
		before("DELETE FROM vc_d_", () -> {
			second[0] = inThread(this.other, "CALL dolt_commit('-am', 'second')");
			Awaiting.until("the second commit has found the large table", hasBegun::get);
		});
		run(this.worker, "CALL dolt_commit('-m', 'stock')");
		second[0].get();
		assertThat(query(this.other, "SELECT message, table_name FROM dolt_diff WHERE message <> 'first'"))
			.containsExactly("second person", "stock item");
	}

	@Test
	void largeTableThatIsNotStagedOrNotChangedIsNotCommitted() throws SQLException {
		run(this.worker, "UPDATE item SET stock = 0");
		assertThat(query(this.worker, "CALL dolt_commit('-a', '--skip-empty', '-m', 'none')")).containsExactly("");
		run(this.worker, "UPDATE item SET stock = 1", "UPDATE person SET name = 'Amy' WHERE id = 1",
				"CALL dolt_add('person')", "CALL dolt_commit('-m', 'name')");
		assertThat(query(this.other, CHANGED)).containsExactly("person 1");
		assertThat(query(this.other, "SELECT table_name FROM dolt_status")).containsExactly("item");
	}

	@Test
	void largeTableWithANewColumnIsCommittedWithItsValues() throws SQLException {
		run(node.connect(""), "ALTER TABLE item ADD size int", "UPDATE item SET size = 2");
		run(this.worker, "CALL dolt_commit('-am', 'size')");
		assertThat(query(this.other, CHANGED)).containsExactly("item " + ROWS);
	}

	@Test
	void failureAfterTheMoveLeavesAllUncommitted() throws SQLException {
		run(this.worker, "UPDATE item SET stock = 1");
		run(this.worker, "/* verbatim */ CREATE TABLE nulls (name TEXT PRIMARY KEY)",
				"/* verbatim */ INSERT INTO nulls VALUES (NULL)");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> run(this.worker, "CALL dolt_commit('-Am', 'all')"))
			.withMessageContaining("can't be versioned");
		run(this.worker, "CALL dolt_commit('-am', 'stock')");
		assertThat(query(this.other, CHANGED)).containsExactly("item " + ROWS);
	}

	@ParameterizedTest
	@CsvSource({ "ALTER TABLE item DROP old, true", "ALTER TABLE item DROP old, false",
			"ALTER TABLE item ALTER stock TYPE text, true", "DROP TABLE item, true",
			"'CREATE UNIQUE INDEX ON item (id, stock)', true" })
	void definitionLetsOthersWrite(String sql, boolean autoCommit) throws Exception {
		this.worker.setAutoCommit(autoCommit);
		before(autoCommit ? "COMMIT" : "RELEASE vc_change",
				() -> inThread(this.other, "UPDATE person SET name = 'Amy' WHERE id = 1").get());
		run(this.worker, sql);
		this.worker.setAutoCommit(true);
		assertThat(this.wasHeldUp).isTrue();
		run(this.other, "CALL dolt_commit('-am', 'changed')");
		assertThat(query(this.other, "SELECT count(old) FROM item AS OF 'HEAD~1'")).containsExactly("" + ROWS);
	}

	@ParameterizedTest
	@CsvSource({ "true", "false" })
	void recordedMigrationLetsOthersWriteTablesWithoutVersions(boolean autoCommit) throws Exception {
		this.worker.setAutoCommit(autoCommit);
		this.worker.unwrap(HookableConnection.class).migrating(true);
		before("UPDATE item", () -> inThread(this.other, "INSERT INTO log VALUES ('beside')").get());
		run(this.worker, "UPDATE item SET stock = 1");
		this.worker.setAutoCommit(true);
		assertThat(this.wasHeldUp).isTrue();
	}

	/**
	 * Run an action once, when the worker is about to send a statement.
	 */
	private void before(String start, Action action) throws SQLException {
		this.worker.unwrap(HookableConnection.class).watch((statement) -> {
			if (!this.wasHeldUp && statement.sql().contains(start)) {
				this.wasHeldUp = true;
				assertThatCode(action::run).doesNotThrowAnyException();
			}
		});
	}

	/**
	 * On the worker's thread, the statements would be an inner transaction.
	 */
	private Future<?> inThread(Connection connection, String... statements) {
		return this.threads.submit(() -> {
			run(connection, statements);
			return true;
		});
	}

	@FunctionalInterface
	private interface Action {

		void run() throws Exception;

	}

}
