package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.engine.WatchedNode.DONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What callers are told when commits that wait for their entry can't be made durable.
 */
@Tag("slow")
class LostCommitTests {

	private static final String NOT_APPLIED = "failure 10250 not leader";

	private final EntryGate gate = new EntryGate();

	private final SlowLinkCluster cluster = new SlowLinkCluster().behind(this.gate);

	@TempDir
	private Path directory;

	private NodeProcess leader;

	private List<NodeProcess> followers;

	private List<NodeInfo> members;

	private WatchedNode node;

	@AfterEach
	void stopCluster() throws IOException {
		this.cluster.close();
	}

	@Test
	void leaderThatStepsDownTellsEachCallerTheTruth() throws Exception {
		startWithClosedGate();
		// connecting reads, and so would wait once an insert has met a pending row
		try (RawClient open = this.node.client("open"); Connection last = connect("gathered")) {
			FutureTask<String> sent = transaction("sent", "INSERT INTO t VALUES (2, 0)");
			FutureTask<String> unchanged = transaction("unchanged", "INSERT OR IGNORE INTO t VALUES (2, 0)");
			FutureTask<String> gathered = transaction("gathered", () -> last, "INSERT INTO t VALUES (3, 0)");
			assertThat(open.exec("BEGIN; INSERT INTO t VALUES (4, 0)")).isEqualTo(DONE);
			this.followers.forEach(NodeProcess::pause);
			assertThat(sent.get()).isEqualTo("08007");
			assertThat(unchanged.get()).isEqualTo("40001");
			assertThat(gathered.get()).isEqualTo("40001");
			assertThat(open.exec("COMMIT")).isEqualTo(NOT_APPLIED);
		}
		this.gate.open();
		this.followers.forEach(NodeProcess::resume);
		String url = this.node.url().replace(this.leader.address(), this.followers.get(0).address());
		Sql.execute(url, "INSERT INTO t VALUES (5, 0)");
		List<String> rows = Sql.rows(url, "SELECT id FROM t");
		assertThat(rows).isIn(List.of("1", "5"), List.of("1", "2", "5"));

		this.cluster.transferLeadershipTo(this.leader);
		assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).isEqualTo(rows);
		assertThat(Sql.rows(this.node.url(), "PRAGMA integrity_check")).containsExactly("ok");
	}

	@ParameterizedTest
	@ValueSource(strings = { "rollback", "savepoint", "inner write" })
	void nobodyActsOnACommitThatIsLost(String act) throws Exception {
		startWithClosedGate();
		String url = this.node.url() + "?leaderTimeout=1s";
		try (Connection reader = DriverManager.getConnection(url);
				Connection inner = DriverManager.getConnection(url)) {
			FutureTask<String> paid = transaction("paid", "INSERT INTO t VALUES (2, 0)");
			reader.setAutoCommit(false);
			Savepoint savepoint = reader.setSavepoint();
			assertThat(Sql.rows(reader, "SELECT id FROM t FOR UPDATE")).containsExactly("1", "2");
			this.followers.forEach(NodeProcess::pause);
			assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(() -> {
				if (act.equals("inner write")) {
					Sql.execute(inner, "INSERT INTO t VALUES (3, 0)");
					return;
				}
				if (act.equals("savepoint")) {
					paid.get();
					reader.rollback(savepoint);
				}
				reader.rollback();
			}).satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"));
			// it has been told, and nothing may hide that
			reader.rollback();
			assertThat(paid.get()).isEqualTo("08007");
		}
		this.leader.kill();
		this.followers.forEach(NodeProcess::resume);
		this.gate.open();
		String others = this.followers.get(0).address() + "," + this.followers.get(1).address();
		assertThat(Sql.rows(this.node.url().replace(this.leader.address(), others), "SELECT id FROM t"))
			.containsExactly("1");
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
			this.followers.get(0).pause();
			transfer.send(17, RawClient.words(idOf(this.followers.get(0))));
			Awaiting.until("the transfer has begun", () -> transferring(this.leader));
			this.gate.open();

			assertThat(sent.receive()).isEqualTo(DONE);
			assertThat(gathered.receive()).isEqualTo(NOT_APPLIED);
			assertThat(transfer.receive()).isEqualTo("failure 1 leadership transfer failed");
			assertThat(sent.exec("CREATE TABLE kept (b); INSERT INTO kept VALUES (2)")).isEqualTo(DONE);
			assertThat(open.exec("COMMIT")).isEqualTo("failure 12 no database opened");
			assertThat(gathered.exec("INSERT INTO lost VALUES (3)")).isEqualTo("failure 12 no database opened");
		}
		for (NodeProcess next : List.of(this.leader, this.followers.get(1))) {
			this.followers.get(0).resume();
			this.cluster.transferLeadershipTo(next);
			assertThat(Sql.rows(this.node.url(), "SELECT name FROM sqlite_master")).containsExactly("t", "kept");
			assertThat(Sql.rows(this.node.url(), "SELECT id FROM t")).containsExactly("1", "2");
			assertThat(Sql.rows(this.node.url(), "PRAGMA integrity_check")).containsExactly("ok");
		}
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
	void withoutSharedCommitsAWriterKeepsTheLockUntilItsCommitIsDurable() throws Exception {
		startWithClosedGate("--shared-commit", "false");
		try (RawClient first = this.node.client("first"); RawClient second = this.node.client("second")) {
			first.sendExec("INSERT INTO t VALUES (2, 0)");
			this.node.awaitState("first", "committing");
			second.introduce("second", false, 1);
			assertThat(second.exec("INSERT INTO t VALUES (3, 0)")).startsWith("failure 5 database is locked by");
			this.gate.open();
			assertThat(first.receive()).isEqualTo(DONE);
		}
	}

	private void startWithClosedGate(String... settings) throws Exception {
		this.cluster.start(this.directory,
				Stream.concat(Stream.of("--latency", "400"), Stream.of(settings)).toArray(String[]::new));
		this.leader = this.cluster.leader();
		this.followers = this.cluster.followers();
		this.node = new WatchedNode(this.leader);
		this.members = this.node.administration().members();
		this.gate.close();
	}

	/**
	 * A leader names none while it hands over.
	 */
	private static boolean transferring(NodeProcess leader) throws Exception {
		Deadline deadline = Deadline.within(Awaiting.DEADLINE);
		try (NodeConnection connection = new NodeConnector(1 << 20, null, null)
			.connect(NodeAddress.parse(leader.address()), deadline)) {
			return !connection.exchange(Request.leader(), Response.Leader.class, deadline).isKnown();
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
		Connection connection = DriverManager.getConnection(url(name));
		connection.setAutoCommit(false);
		Sql.execute(connection, "INSERT INTO t VALUES (9, 0)");
		connection.rollback();
		return connection;
	}

	private FutureTask<String> transaction(String name, String write) {
		return transaction(name, () -> DriverManager.getConnection(url(name)), write);
	}

	private String url(String name) {
		return this.node.url() + "?leaderTimeout=1s&applicationName=" + name;
	}

	/**
	 * Run a transaction until it waits for its commit.
	 * @return its SQL state
	 */
	private FutureTask<String> transaction(String name, Callable<Connection> connecting, String write) {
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
		Awaiting.until(name + " commits",
				() -> this.node.administration()
					.connections(this.node.address())
					.stream()
					.anyMatch((connection) -> connection.client().startsWith(name + ",")
							&& connection.state().equals("committing")));
		return outcome;
	}

}
