package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.internal.Resolution;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.engine.WatchedNode.DONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

/**
 * What callers are told when commits that wait for their entry can't be made durable. The
 * cases share a cluster, and each has its own database.
 */
@Tag("slow")
class LostCommitTests {

	private static final String NOT_APPLIED = "failure 10250 not leader";

	/**
	 * A leader steps down after 15 to 30 times this, which most cases wait for.
	 */
	private static final String LATENCY = "200";

	private static final EntryGate gate = new EntryGate();

	private static final SlowLinkCluster shared = new SlowLinkCluster().behind(gate);

	private static final List<NodeProcess> sharedNodes = new ArrayList<>();

	private NodeProcess leader;

	private List<NodeProcess> followers;

	private List<NodeInfo> members;

	private WatchedNode node;

	@BeforeAll
	static void startCluster(@TempDir Path directory) throws IOException {
		shared.start(directory, "--latency", LATENCY);
		sharedNodes.add(shared.leader());
		sharedNodes.addAll(shared.followers());
	}

	@AfterEach
	void endFaults() {
		gate.open();
		sharedNodes.forEach(NodeProcess::resume);
	}

	@AfterAll
	static void stopCluster() throws IOException {
		shared.close();
	}

	@Test
	void leaderThatStepsDownTellsEachCallerTheTruth() throws Exception {
		startWithClosedGate();
		// connecting reads, and so would wait once an insert has met a pending row
		try (RawClient open = this.node.client("open"); Connection last = connect("gathered")) {
			FutureTask<String> sent = transaction("sent", "INSERT INTO t VALUES (2, 0)");
			FutureTask<String> unchanged = transaction("unchanged", "INSERT OR IGNORE INTO t VALUES (2, 0)");
			FutureTask<String> gathered = transaction(this.node, "gathered", () -> last, "INSERT INTO t VALUES (3, 0)");
			assertThat(open.exec("BEGIN; INSERT INTO t VALUES (4, 0)")).isEqualTo(DONE);
			this.followers.forEach(NodeProcess::pause);
			assertThat(sent.get()).isEqualTo("08007");
			assertThat(unchanged.get()).isEqualTo("40001");
			assertThat(gathered.get()).isEqualTo("40001");
			assertThat(open.exec("COMMIT")).isEqualTo(NOT_APPLIED);
		}
		gate.open();
		this.followers.forEach(NodeProcess::resume);
		String url = this.node.url().replace(this.leader.address(), this.followers.get(0).address());
		Sql.execute(url, "INSERT INTO t VALUES (5, 0)");
		List<String> rows = Sql.rows(url, "SELECT id FROM t");
		assertThat(rows).isIn(List.of("1", "5"), List.of("1", "2", "5"));

		shared.transferLeadershipTo(this.leader);
		assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).isEqualTo(rows);
		assertThat(Sql.rows(this.node.url(), "PRAGMA integrity_check")).containsExactly("ok");
	}

	/**
	 * Each act has a database and a thread of its own, and all share one loss.
	 */
	@Test
	void nobodyActsOnACommitThatIsLost() throws Exception {
		useSharedCluster();
		Map<Act, WatchedNode> databases = new EnumMap<>(Act.class);
		for (Act act : Act.values()) {
			databases.put(act, new WatchedNode(this.leader));
		}
		gate.close();
		CountDownLatch paused = new CountDownLatch(1);
		CountDownLatch elected = new CountDownLatch(1);
		Map<Act, FutureTask<Boolean>> readers = new EnumMap<>(Act.class);
		try {
			for (Act act : Act.values()) {
				CountDownLatch read = new CountDownLatch(1);
				FutureTask<Boolean> reader = new FutureTask<>(() -> readAndAct(act, databases.get(act), read,
						(act == Act.LATE_ROLLBACK_AFTER_A_CANCEL) ? elected : paused));
				readers.put(act, reader);
				new Thread(reader).start();
				Awaiting.until(act + " has read", () -> read.getCount() == 0 || reader.isDone());
			}
			this.followers.forEach(NodeProcess::pause);
			paused.countDown();
			Awaiting.until("all have acted",
					() -> readers.keySet()
						.stream()
						.allMatch((act) -> act == Act.LATE_ROLLBACK_AFTER_A_CANCEL || readers.get(act).isDone()));
			this.leader.kill();
			endFaults();
			String others = this.followers.get(0).address() + "," + this.followers.get(1).address();
			for (WatchedNode database : databases.values()) {
				assertThat(Sql.rows(database.url().replace(this.leader.address(), others) + "?leaderTimeout=4m",
						"SELECT id FROM t"))
					.containsExactly("1");
			}
		}
		finally {
			paused.countDown();
			elected.countDown();
		}
		assertSoftly((softly) -> readers
			.forEach((act, reader) -> softly.assertThatCode(reader::get).as(act.name()).doesNotThrowAnyException()));
	}

	private static boolean readAndAct(Act act, WatchedNode database, CountDownLatch read, CountDownLatch lost)
			throws Exception {
		String url = database.url() + "?leaderTimeout=5s";
		try (Connection reader = DriverManager.getConnection(url);
				Connection inner = DriverManager.getConnection(url)) {
			FutureTask<String> paid = transaction(database, act.name(), "INSERT INTO t VALUES (2, 0)");
			reader.setAutoCommit(false);
			Savepoint savepoint = reader.setSavepoint();
			assertThat(Sql.rows(reader, "SELECT id FROM t FOR UPDATE")).containsExactly("1", "2");
			if (act == Act.ROLLBACK_AFTER_A_TIMEOUT) {
				timeOut(reader);
			}
			else if (act.name().endsWith("AFTER_A_CANCEL")) {
				cancel(reader);
			}
			read.countDown();
			lost.await();
			assertRestart(() -> {
				switch (act) {
					case INNER_WRITE -> Sql.execute(inner, "INSERT INTO t VALUES (3, 0)");
					case CLOSE, CLOSE_AFTER_A_CANCEL -> reader.close();
					case SAVEPOINT -> {
						paid.get();
						reader.rollback(savepoint);
						reader.rollback();
					}
					default -> reader.rollback();
				}
			});
			assertThat(reader.isClosed()).isEqualTo(act == Act.CLOSE || act == Act.CLOSE_AFTER_A_CANCEL);
			if (!reader.isClosed()) {
				// it has been told, and nothing may hide that
				reader.rollback();
			}
			assertThat(paid.get()).isEqualTo("08007");
			return true;
		}
	}

	@Test
	void rollbackAfterACancelSucceedsOnceWhatItHasReadIsDurable() throws Exception {
		startWithClosedGate();
		try (Connection reader = DriverManager.getConnection(this.node.url())) {
			FutureTask<String> paid = transaction("paid", "INSERT INTO t VALUES (2, 0)");
			reader.setAutoCommit(false);
			assertThat(Sql.rows(reader, "SELECT id FROM t FOR UPDATE")).containsExactly("1", "2");
			cancel(reader);
			gate.open();
			assertThat(paid.get()).isEqualTo("00000");
			reader.rollback();
		}
	}

	/**
	 * The leader and its term stay the same.
	 */
	@Test
	void rollbackAfterACancelReportsCommitsThatATransferHasRefused() throws Exception {
		startWithClosedGate();
		try (Connection reader = DriverManager.getConnection(this.node.url());
				RawClient transfer = new RawClient(this.leader.address())) {
			FutureTask<String> sent = transaction("sent", "INSERT INTO t VALUES (2, 0)");
			FutureTask<String> gathered = transaction("gathered", "INSERT INTO t VALUES (3, 0)");
			reader.setAutoCommit(false);
			assertThat(Sql.rows(reader, "SELECT id FROM t FOR UPDATE")).containsExactly("1", "2", "3");
			cancel(reader);
			beginTransferThatFails(transfer);
			assertThat(sent.get()).isEqualTo("00000");
			assertThat(gathered.get()).isEqualTo("40001");
			assertThat(transfer.receive()).isEqualTo("failure 1 leadership transfer failed");
			assertRestart(reader::rollback);
		}
	}

	@Test
	void commitsThatATransferRefusesAreUndoneForAllWhoHaveSeenThem() throws Exception {
		startWithClosedGate();
		try (RawClient sent = this.node.client("sent");
				RawClient gathered = this.node.client("gathered");
				RawClient open = this.node.client("open");
				RawClient transfer = new RawClient(this.leader.address())) {
			sent.sendExec("INSERT INTO t VALUES (2, 0)");
			this.node.awaitState("sent", "committing");
			gathered.sendExec("CREATE TABLE lost (a)");
			this.node.awaitState("gathered", "committing");
			assertThat(open.exec("BEGIN; DELETE FROM t; INSERT INTO lost VALUES (1)")).isEqualTo(DONE);
			beginTransferThatFails(transfer);

			assertThat(sent.receive()).isEqualTo(DONE);
			assertThat(gathered.receive()).isEqualTo(NOT_APPLIED);
			assertThat(transfer.receive()).isEqualTo("failure 1 leadership transfer failed");
			assertThat(sent.exec("CREATE TABLE kept (b); INSERT INTO kept VALUES (2)")).isEqualTo(DONE);
			assertThat(open.exec("COMMIT")).isEqualTo("failure 12 no database opened");
			assertThat(gathered.exec("INSERT INTO lost VALUES (3)")).isEqualTo("failure 12 no database opened");
		}
		for (NodeProcess next : List.of(this.leader, this.followers.get(1))) {
			this.followers.get(0).resume();
			shared.transferLeadershipTo(next);
			assertThat(Sql.rows(this.node.url(), "SELECT name FROM sqlite_master")).containsExactly("t", "kept");
			assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).containsExactly("1", "2");
			assertThat(Sql.rows(this.node.url(), "PRAGMA integrity_check")).containsExactly("ok");
		}
	}

	@Test
	void leaderThatCannotCommitDoesNotSayNever() throws Exception {
		useSharedCluster();
		try (Session session = new Cluster(DqliteUrl.parse(this.node.url(), new Properties()))
			.openSession(Deadline.NEVER)) {
			gate.close();
			long before = session.appliedIndex();
			assertThat(session.outcomeAfter(before, Deadline.within(Duration.ZERO)))
				.isInstanceOf(Resolution.Unknown.class);
			gate.open();
			assertThat(session.outcomeAfter(before, Deadline.NEVER)).isEqualTo(new Resolution.Never());
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void outcomeOfACommitWithoutAnEntryIsAwaited(boolean refusedByATransfer) throws Exception {
		startWithClosedGate();
		try (RawClient sent = this.node.client("sent");
				RawClient first = this.node.client("first");
				RawClient second = this.node.client("second");
				RawClient asking = new RawClient(this.leader.address());
				RawClient transfer = new RawClient(this.leader.address())) {
			long before = this.node.status("applied_index");
			sent.sendExec("INSERT INTO t VALUES (2, 0)");
			this.node.awaitState("sent", "committing");
			first.request(108, RawClient.words(1));
			first.sendExec("INSERT INTO t VALUES (3, 0)");
			this.node.awaitState("first", "committing");
			second.request(108, RawClient.words(2));
			second.sendExec("INSERT INTO t VALUES (4, 0), (5, 0)");
			this.node.awaitState("second", "committing");
			long last = this.node.status("last_index");
			assertThat(asking.outcomeSoFar(1, before)).startsWith("pending");
			assertThat(this.node.status("last_index")).as("no barrier may overtake the commit").isEqualTo(last);
			if (refusedByATransfer) {
				beginTransferThatFails(transfer);
				assertThat(transfer.receive()).isEqualTo("failure 1 leadership transfer failed");
				assertThat(asking.outcome(1, before)).startsWith("never");
			}
			else {
				gate.open();
				assertThat(asking.outcome(1, before)).startsWith("applied", 3L, 1L);
				assertThat(asking.outcome(2, before)).startsWith("applied", 5L, 2L);
			}
		}
		assertThat(this.node.number("SELECT count(*) FROM t")).isEqualTo(refusedByATransfer ? 2 : 5);
	}

	@Test
	void leaderStopsWithPendingCommits() throws Exception {
		startWithClosedGate();
		FutureTask<String> sent = transaction("sent", "INSERT INTO t VALUES (2, 0)");
		FutureTask<String> gathered = transaction("gathered", "INSERT INTO t VALUES (3, 0)");
		this.followers.forEach(NodeProcess::pause);
		this.leader.stop();
		assertThat(this.leader.exitStatus()).isIn(0, 143);
		assertThat(sent.get()).isEqualTo("08007");
		assertThat(gathered.get()).isIn("08007", "40001");
	}

	@Test
	void withoutSharedCommitsAWriterKeepsTheLockUntilItsCommitIsDurable(@TempDir Path directory) throws Exception {
		try (SlowLinkCluster own = new SlowLinkCluster().behind(gate)) {
			own.start(directory, "--latency", LATENCY, "--shared-commit", "false");
			WatchedNode database = new WatchedNode(own.leader());
			gate.close();
			try (RawClient first = database.client("first"); RawClient second = database.client("second")) {
				first.sendExec("INSERT INTO t VALUES (2, 0)");
				database.awaitState("first", "committing");
				second.introduce("second", false, 1);
				assertThat(second.exec("INSERT INTO t VALUES (3, 0)")).startsWith("failure 5 database is locked by");
				gate.open();
				assertThat(first.receive()).isEqualTo(DONE);
			}
		}
	}

	@Test
	void leaderThatCannotCommitTellsNoOutcome() throws Exception {
		useSharedCluster();
		try (Session lost = openSession("lost")) {
			gate.close();
			assertThat(outcome(lost, Duration.ZERO)).isInstanceOf(Resolution.Unknown.class);
			gate.open();
			assertThat(outcome(lost, Awaiting.DEADLINE)).isInstanceOf(Resolution.Never.class);
		}
	}

	@Test
	void commitThatHasNoEntryYetIsNotCalledLost() throws Exception {
		useSharedCluster();
		try (Session lost = openSession("gathered")) {
			gate.close();
			transaction("sent", "INSERT INTO t VALUES (2, 0)");
			RequestTrap.start(() -> lost.execute("INSERT INTO t VALUES (3, randomblob(100000))", Parameters.NONE,
					Deadline.within(Awaiting.DEADLINE)));
			awaitCommit(this.node, "gathered");
			Future<Resolution> early = RequestTrap.start(() -> outcome(lost, Duration.ZERO));
			// a barrier that did not wait for the commit would be in the log by then, and
			// pass
			Awaiting.holdsWithin(Duration.ofSeconds(1), early::isDone);
			gate.openUpTo(50_000);
			assertThat(early.get()).isInstanceOf(Resolution.Unknown.class);
			gate.open();
			assertThat(outcome(lost, Awaiting.DEADLINE)).isInstanceOf(Resolution.Applied.class);
		}
	}

	private Session openSession(String name) throws Exception {
		return new Cluster(DqliteUrl.parse(this.node.url() + "?leaderTimeout=4m&applicationName=" + name))
			.openSession(Deadline.within(Awaiting.DEADLINE));
	}

	private static Resolution outcome(Session lost, Duration patience) {
		return lost.outcomeAfter(lost.appliedIndex(), Deadline.within(patience));
	}

	private void startWithClosedGate() throws Exception {
		useSharedCluster();
		gate.close();
	}

	/**
	 * Bring back what earlier cases have ended, and create a database.
	 */
	private void useSharedCluster() throws Exception {
		sharedNodes.stream().filter((member) -> !member.isAlive()).forEach(NodeProcess::restart);
		Awaiting.until("three voters have all entries", () -> {
			this.leader = shared.leader();
			this.followers = sharedNodes.stream().filter((member) -> member != this.leader).toList();
			this.members = ask(this.leader, Request.members(), Response.Members.class).nodes();
			Map<Long, Long> lags = NodeReport.read(ask(this.leader, Request.status(), RowBatch.class)).lag();
			return this.members.stream().allMatch((member) -> member.role() == NodeRole.VOTER)
					&& List.copyOf(lags.values()).equals(List.of(0L, 0L));
		});
		this.node = new WatchedNode(this.leader);
	}

	private void beginTransferThatFails(RawClient transfer) throws IOException {
		this.followers.get(0).pause();
		transfer.send(17, RawClient.words(idOf(this.followers.get(0))));
		// a leader names none while it hands over
		Awaiting.until("the transfer has begun",
				() -> !ask(this.leader, Request.leader(), Response.Leader.class).isKnown());
		gate.open();
	}

	private static void timeOut(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.setQueryTimeout(1);
			assertThatExceptionOfType(SQLTimeoutException.class)
				.isThrownBy(() -> statement.execute("SELECT " + WatchedNode.ENDLESS));
		}
	}

	private static void cancel(Connection connection) throws Exception {
		try (Statement statement = connection.createStatement()) {
			FutureTask<Boolean> endless = new FutureTask<>(() -> statement.execute("SELECT " + WatchedNode.ENDLESS));
			new Thread(endless).start();
			Awaiting.until("the statement is cancelled", () -> {
				statement.cancel();
				return endless.isDone();
			});
			assertThatException().isThrownBy(endless::get).withCauseInstanceOf(SQLTimeoutException.class);
		}
	}

	private static void assertRestart(ThrowingCallable call) {
		assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(call)
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"));
	}

	private static <T extends Response> T ask(NodeProcess member, Request request, Class<T> type) throws Exception {
		Deadline deadline = Deadline.within(Awaiting.DEADLINE);
		try (NodeConnection connection = new NodeConnector(1 << 20, null, null)
			.connect(NodeAddress.parse(member.address()), deadline)) {
			return connection.exchange(request, type, deadline);
		}
	}

	private long idOf(NodeProcess member) {
		return this.members.stream()
			.filter((info) -> info.address().equals(member.address()))
			.findFirst()
			.orElseThrow()
			.id();
	}

	/**
	 * Open a connection that knows the table.
	 */
	private Connection connect(String name) throws SQLException {
		Connection connection = DriverManager.getConnection(url(this.node, name));
		connection.setAutoCommit(false);
		Sql.execute(connection, "INSERT INTO t VALUES (9, 0)");
		connection.rollback();
		return connection;
	}

	private FutureTask<String> transaction(String name, String write) {
		return transaction(this.node, name, write);
	}

	private static FutureTask<String> transaction(WatchedNode database, String name, String write) {
		return transaction(database, name, () -> DriverManager.getConnection(url(database, name)), write);
	}

	private static String url(WatchedNode database, String name) {
		return database.url() + "?leaderTimeout=5s&replay=false&applicationName=" + name;
	}

	/**
	 * Run a transaction until it waits for its commit.
	 * @return its SQL state
	 */
	private static FutureTask<String> transaction(WatchedNode database, String name, Callable<Connection> connecting,
			String write) {
		FutureTask<String> outcome = new FutureTask<>(() -> {
			try (Connection connection = connecting.call()) {
				connection.setAutoCommit(false);
				Sql.execute(connection, write);
				connection.commit();
				return "00000";
			}
			catch (SQLException ex) {
				return ex.getSQLState();
			}
		});
		new Thread(outcome).start();
		awaitCommit(database, name);
		return outcome;
	}

	private static void awaitCommit(WatchedNode database, String name) {
		Awaiting.until(name + " commits",
				() -> database.administration()
					.connections(database.address())
					.stream()
					.anyMatch((connection) -> connection.client().startsWith(name + ",")
							&& connection.state().equals("committing")));
	}

	/**
	 * What a transaction does after it has read a commit. The late rollback comes when
	 * there is a new leader.
	 */
	private enum Act {

		ROLLBACK, SAVEPOINT, INNER_WRITE, CLOSE, ROLLBACK_AFTER_A_TIMEOUT, ROLLBACK_AFTER_A_CANCEL,
		CLOSE_AFTER_A_CANCEL, LATE_ROLLBACK_AFTER_A_CANCEL

	}

}
