package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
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
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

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
		try (RawClient open = this.node.client("open")) {
			FutureTask<String> sent = transaction("sent", "INSERT INTO t VALUES (2, 0)");
			FutureTask<String> gathered = transaction("gathered", "INSERT INTO t VALUES (3, 0)");
			FutureTask<String> unchanged = transaction("unchanged", "UPDATE t SET v = 0 WHERE id = 1");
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
	 * The leader and its term stay the same. The rollback has not waited, so its session
	 * must forget the pages of the commit.
	 */
	@Test
	void sessionThatHasRolledBackKeepsNothingOfACommitThatATransferRefuses() throws Exception {
		startWithClosedGate();
		try (Connection writer = DriverManager.getConnection(this.node.url());
				RawClient transfer = new RawClient(this.leader.address())) {
			FutureTask<String> sent = transaction("sent", "INSERT INTO t VALUES (2, 0)");
			FutureTask<String> gathered = transaction("gathered", "INSERT INTO t VALUES (3, 0)");
			writer.setAutoCommit(false);
			Sql.execute(writer, "INSERT INTO t VALUES (4, 0)");
			writer.rollback();
			beginTransferThatFails(transfer);
			assertThat(sent.get()).isEqualTo("00000");
			assertThat(gathered.get()).isEqualTo("40001");
			assertThat(transfer.receive()).isEqualTo("failure 1 leadership transfer failed");
			assertThat(Sql.rows(writer, "SELECT id FROM t")).containsExactly("1", "2");
			Sql.execute(writer, "INSERT INTO t VALUES (5, 0)");
			writer.commit();
		}
		assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).containsExactly("1", "2", "5");
	}

	/**
	 * Its count has not waited, but its new value is built on the commit.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void updateOnTopOfACommitThatATransferRefusesIsNotCommitted(boolean rowLocks) throws Exception {
		useSharedCluster();
		Sql.execute(this.node.url(), "CREATE TABLE counter (id bigint PRIMARY KEY, n int)",
				"INSERT INTO counter VALUES (1, 0)");
		gate.close();
		try (Connection writer = DriverManager
			.getConnection(url(this.node, "writer") + (rowLocks ? "" : "&rowLocks=false"));
				RawClient transfer = new RawClient(this.leader.address())) {
			// the driver reads the schema now, and not behind a pending commit
			Sql.execute(writer, "UPDATE counter SET n = n + 1 WHERE id = 9");
			FutureTask<String> sent = transaction("sent", "INSERT INTO t VALUES (2, 0)");
			FutureTask<String> gathered = transaction("gathered", "UPDATE counter SET n = 10 WHERE id = 1");
			writer.setAutoCommit(false);
			Sql.execute(writer, "UPDATE counter SET n = n + 1 WHERE id = 1");
			beginTransferThatFails(transfer);
			assertThat(sent.get()).isEqualTo("00000");
			assertThat(gathered.get()).isEqualTo("40001");
			assertThat(transfer.receive()).isEqualTo("failure 1 leadership transfer failed");
			assertRestart(writer::commit);
		}
		assertThat(this.node.number("SELECT n FROM counter")).isZero();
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
			assertThat(open.exec("BEGIN")).isEqualTo(DONE);
			open.sendExec("DELETE FROM t; INSERT INTO lost VALUES (1)");
			this.node.awaitState("open", "running");
			beginTransferThatFails(transfer);

			assertThat(sent.receive()).isEqualTo(DONE);
			assertThat(gathered.receive()).isEqualTo(NOT_APPLIED);
			assertThat(open.receive()).isEqualTo(NOT_APPLIED);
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

	private static String url(WatchedNode database, String name) {
		return database.url() + "?leaderTimeout=5s&replay=false&applicationName=" + name;
	}

	/**
	 * Run a transaction until it waits for its commit.
	 * @return its SQL state
	 */
	private FutureTask<String> transaction(String name, String write) {
		FutureTask<String> outcome = new FutureTask<>(() -> {
			try (Connection connection = DriverManager.getConnection(url(this.node, name))) {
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
		awaitCommit(this.node, name);
		return outcome;
	}

	private static void awaitCommit(WatchedNode database, String name) {
		Awaiting.until(name + " commits", () -> database.isInState(name, "committing"));
	}

}
