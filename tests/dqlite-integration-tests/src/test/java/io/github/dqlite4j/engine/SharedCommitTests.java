package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.engine.WatchedNode.DONE;
import static io.github.dqlite4j.engine.WatchedNode.numbers;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Commits that gather while an entry is on its way. It stays on its way for as long as a
 * gate keeps it from the followers.
 */
@Tag("slow")
class SharedCommitTests {

	/** An entry with one small change is shorter, and one with twenty is longer. */
	private static final long SEVERAL_CHANGES = 200;

	private static final EntryGate gate = new EntryGate();

	private static final SlowLinkCluster cluster = new SlowLinkCluster().behind(gate);

	private final List<RawClient> clients = new ArrayList<>();

	private WatchedNode node;

	@BeforeAll
	static void startCluster(@TempDir Path directory) throws IOException {
		cluster.start(directory, "--latency", "250");
		Awaiting.until("the log has the newest format",
				() -> RaftView.status(cluster.leader()).format().current() == LogFormat.BUNDLED);
	}

	@AfterAll
	static void stopCluster() throws IOException {
		cluster.close();
	}

	@BeforeEach
	void closeGate() throws Exception {
		this.node = new WatchedNode(cluster.leader());
		gate.close();
	}

	@AfterEach
	void disconnect() throws IOException {
		gate.open();
		for (RawClient client : this.clients) {
			client.close();
		}
	}

	@Test
	void commitsThatGatherShareOneEntryWithEachPageOnce() throws Exception {
		long entries = this.node.status("last_index");
		List<RawClient> writers = new ArrayList<>();
		for (int i = 0; i < 20; i++) {
			writers.add(committing("UPDATE t SET v = v + 1 WHERE id = 1"));
		}
		assertThat(this.node.status("last_index")).isEqualTo(entries + 1);
		gate.takeLargestEntry();
		gate.open();
		for (RawClient writer : writers) {
			assertThat(writer.receive()).isEqualTo(DONE);
		}
		assertThat(gate.takeLargestEntry()).isBetween(1L, SEVERAL_CHANGES);
		assertThat(this.node.status("last_index")).isEqualTo(entries + 2);
		assertThat(this.node.number("SELECT v FROM t")).isEqualTo(20);
	}

	/**
	 * The others only join if they are quick, so this tries until they are. Without the
	 * wait, the first commit always has an entry of its own.
	 */
	@Test
	void entryWaitsForThoseWhoWaitForTheLock() throws Exception {
		gate.open();
		RawClient first = client();
		RawClient second = client();
		Awaiting.until("both share an entry", () -> {
			assertThat(first.exec("BEGIN; UPDATE t SET v = v + 1")).isEqualTo(DONE);
			second.sendExec("UPDATE t SET v = v + 1");
			this.node.awaitState("client 1", "waiting for lock");
			long entries = this.node.status("last_index");
			assertThat(List.of(first.exec("COMMIT"), second.receive())).containsOnly(DONE);
			return this.node.status("last_index") == entries + 1;
		});
	}

	@Test
	void entryDoesNotWaitForASlowWriter() throws Exception {
		gate.open();
		RawClient first = client();
		assertThat(first.exec("BEGIN; UPDATE t SET v = 1")).isEqualTo(DONE);
		client().sendExec("UPDATE t SET v = " + WatchedNode.ENDLESS);
		this.node.awaitState("client 1", "waiting for lock");
		client().sendExec("INSERT INTO t VALUES (2, 0)");
		this.node.awaitState("client 2", "waiting for lock");
		assertThat(first.exec("COMMIT")).isEqualTo(DONE);
		assertThat(this.node.connection("client 2").orElseThrow().state()).isEqualTo("waiting for lock");
	}

	@Test
	void readersDoNotSeePendingCommits() throws Exception {
		RawClient sent = committing("UPDATE t SET v = 1");
		committing("INSERT INTO t VALUES (2, 0)");
		RawClient gathered = waiting(client(), "CREATE TABLE u (a)");
		assertThat(this.node.number("SELECT sum(v + id) FROM t")).isEqualTo(1);
		assertThat(client().query("SELECT * FROM u")).isEqualTo("failure 1 no such table: u");
		gate.open();
		assertThat(sent.receive()).isEqualTo(DONE);
		assertThat(this.node.number("SELECT sum(v) FROM t")).isEqualTo(1);
		assertThat(gathered.receive()).isEqualTo(DONE);
		assertThat(this.node.number("SELECT count(*) FROM u")).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "SELECT v FROM t FOR UPDATE", "UPDATE t SET v = v", "UPDATE t SET v = v WHERE id = 1",
			"INSERT INTO t VALUES (1, 9) ON CONFLICT DO NOTHING",
			"INSERT INTO t VALUES (1, 9) ON CONFLICT DO UPDATE SET v = v + 1", "INSERT OR REPLACE INTO t VALUES (1, 9)",
			"INSERT OR IGNORE INTO t VALUES (1, 9), (7, 9)",
			"INSERT INTO t SELECT 7, 9 WHERE EXISTS (SELECT 1 FROM t WHERE v = 2)" })
	void holderOfTheWholeLockFindsEarlierCommitsOnAnotherConnection(String lock) throws Exception {
		try (Connection holder = DriverManager
			.getConnection(this.node.url() + "?applicationName=holder&rowLocks=false");
				Connection other = DriverManager.getConnection(this.node.url() + "?applicationName=reader")) {
			Sql.number(other, "SELECT count(*) FROM t");
			committing("UPDATE t SET v = 1");
			waiting(client(), "UPDATE t SET v = 2 WHERE id = 1");
			holder.setAutoCommit(false);
			FutureTask<Long> read = new FutureTask<>(() -> {
				Sql.execute(holder, lock);
				return Sql.number(other, "SELECT max(v) FROM t");
			});
			new Thread(read).start();
			Awaiting.until("the lock or the read waits", () -> read.isDone()
					|| this.node.isInState("holder", "committing") || this.node.isInState("reader", "running"));
			try (RawClient impatient = client()) {
				impatient.sendQuery("SELECT * FROM t");
			}
			gate.open();
			assertThat(read.get()).isEqualTo(2);
		}
	}

	@Test
	void commitsAndViolationsFollowPendingCommitsButARollbackDoesNot() throws Exception {
		committing("INSERT INTO t VALUES (2, 0)");
		committing("UPDATE t SET v = 1 WHERE id = 1");
		RawClient unchanged = committing("UPDATE t SET v = 1 WHERE id = 1");
		assertThat(client().exec("UPDATE t SET v = 1 WHERE id = 3")).isEqualTo(DONE);
		assertThat(client().exec("BEGIN; INSERT INTO t VALUES (4, 0); ROLLBACK")).isEqualTo(DONE);
		RawClient alone = waiting(client(), "INSERT INTO t VALUES (2, 0)");
		RawClient inTransaction = client();
		assertThat(inTransaction.exec("BEGIN; INSERT INTO t VALUES (3, 0)")).isEqualTo(DONE);
		waiting(inTransaction, "INSERT INTO t VALUES (2, 0)");
		gate.open();
		assertThat(unchanged.receive()).isEqualTo(DONE);
		assertThat(alone.receive()).isEqualTo("failure 1555 UNIQUE constraint failed: t.id");
		assertThat(inTransaction.receive()).isEqualTo("failure 1555 UNIQUE constraint failed: t.id");
		assertThat(inTransaction.exec("COMMIT")).isEqualTo(DONE);
		assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).containsExactly("1", "2", "3");
	}

	@Test
	void transactionThatTakesTheLockBeforeItsFirstWriteDoesNotWaitForOtherRows() throws Exception {
		committing("INSERT INTO t VALUES (2, 1)");
		try (Connection connection = DriverManager.getConnection(this.node.url())) {
			connection.setAutoCommit(false);
			connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
			assertThat(Sql.number(connection, "SELECT v FROM t WHERE id = 1")).isZero();
			gate.open();
			connection.commit();
		}
	}

	/**
	 * A handover and a backup rely on this.
	 */
	@Test
	void holderOfTheLockIsToldTheVersionOfTheDataOnlyAfterAllPendingCommits() throws Exception {
		committing("INSERT INTO t VALUES (2, 0)");
		committing("INSERT INTO t VALUES (3, 0)");
		RawClient holder = client();
		assertThat(holder.exec("BEGIN IMMEDIATE")).isEqualTo(DONE);
		holder.sendQuery("PRAGMA data_version");
		this.node.awaitState("client 2", "committing");
		gate.open();
		assertThat(holder.receive()).isEqualTo(WatchedNode.ROWS);
		assertThat(this.node.number("SELECT count(*) FROM t")).isEqualTo(3);
	}

	@Test
	void writerWaitsForAPendingChangeOfTheSchema() throws Exception {
		committing("CREATE TABLE u (a)");
		RawClient writer = client();
		assertThat(writer.exec("BEGIN")).isEqualTo(DONE);
		writer.sendExec("INSERT INTO t VALUES (2, 0)");
		this.node.awaitState("client 1", "running", Duration.ofMillis(500));
		gate.open();
		assertThat(writer.receive()).isEqualTo(DONE);
		assertThat(writer.exec("INSERT INTO u VALUES (1); COMMIT")).isEqualTo(DONE);
	}

	@Test
	void slowTransactionDoesNotDelayOrUndoEarlierCommits() throws Exception {
		RawClient sent = committing("INSERT INTO t VALUES (2, 0)");
		RawClient gathered = committing("INSERT INTO t VALUES (3, 0)");
		RawClient slow = client();
		assertThat(slow.exec("BEGIN; " + numbers(1000) + "INSERT INTO t (v) SELECT zeroblob(4000) FROM n"))
			.isEqualTo(DONE);
		slow.sendExec("UPDATE t SET v = " + WatchedNode.ENDLESS);
		gate.open();
		assertThat(sent.receive()).isEqualTo(DONE);
		assertThat(gathered.receive()).isEqualTo(DONE);
		assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).containsExactly("1", "2", "3");
		slow.close();
		Sql.execute(this.node.url(), "INSERT INTO t VALUES (4, 0)");
		assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).containsExactly("1", "2", "3", "4");
	}

	@Test
	void largeCommitKeepsTheLockAndHasAnEntryOfItsOwn() throws Exception {
		long entries = this.node.status("last_index");
		committing("INSERT INTO t VALUES (2, 0)");
		committing("INSERT INTO t VALUES (3, 0)");
		RawClient large = committing(numbers(300) + "INSERT INTO t (v) SELECT zeroblob(4000) FROM n");
		RawClient next = client();
		next.introduce("impatient", false, 1);
		assertThat(next.exec("DELETE FROM t")).startsWith("failure 5 database is locked by connection");
		gate.open();
		assertThat(large.receive()).isEqualTo(DONE);
		assertThat(this.node.status("last_index")).isEqualTo(entries + 3);
		assertThat(this.node.number("SELECT count(*) FROM t")).isEqualTo(303);
	}

	@Test
	void pendingPagesAreLimited() throws Exception {
		for (int i = 0; i < 5; i++) {
			committing(numbers(200) + "INSERT INTO t (v) SELECT zeroblob(4000) FROM n");
		}
		RawClient next = client();
		next.introduce("impatient", false, 1);
		assertThat(next.exec("DELETE FROM t")).startsWith("failure 5 database is locked by connection");
		gate.open();
		Awaiting.until("all have committed", () -> this.node.number("SELECT count(*) FROM t") == 1001);
	}

	@Test
	void commitOfAClientThatHasGoneIsKeptForThoseWhoHaveSeenIt() throws Exception {
		committing("INSERT INTO t VALUES (2, 0)").close();
		committing("INSERT INTO t VALUES (3, 0)").close();
		RawClient last = waiting(client(), "UPDATE t SET v = (SELECT count(*) FROM t)");
		gate.open();
		assertThat(last.receive()).isEqualTo(DONE);
		assertThat(Sql.rows(this.node.url(), "SELECT v FROM t")).containsExactly("3", "3", "3");
	}

	@Test
	void databaseIsDeletedAfterItsPendingCommits() throws Exception {
		committing("INSERT INTO t VALUES (2, 0)");
		RawClient gathered = committing("INSERT INTO t VALUES (3, 0)");
		RawClient deleting = client();
		assertThat(deleting.exec("BEGIN IMMEDIATE; PRAGMA delete_database")).isEqualTo(DONE);
		waiting(deleting, "COMMIT");
		gate.open();
		assertThat(gathered.receive()).isEqualTo(DONE);
		assertThat(deleting.receive()).isEqualTo(DONE);
		assertThat(gathered.query("SELECT * FROM t")).isEqualTo("failure 1 no such table: t");
		assertThat(this.node.number("SELECT count(*) FROM sqlite_master")).isZero();
	}

	private RawClient committing(String write) throws Exception {
		RawClient client = client();
		assertThat(client.exec("BEGIN")).isEqualTo(DONE);
		assertThat(client.exec(write)).isEqualTo(DONE);
		return waiting(client, "COMMIT");
	}

	private RawClient waiting(RawClient client, String sql) throws Exception {
		client.sendExec(sql);
		this.node.awaitState("client " + this.clients.indexOf(client), "committing");
		return client;
	}

	private RawClient client() throws IOException {
		RawClient client = this.node.client("client " + this.clients.size());
		this.clients.add(client);
		return client;
	}

}
