package io.github.dqlite4j.failover;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Requests that end the node that gets them. No such request is known, so a relay in
 * front of each node kills it when certain words have passed on a connection.
 */
@Tag("slow")
class FatalStatementTests {

	@RegisterExtension
	private final Nodes nodes = new Nodes();

	private final List<Relay<Trap>> relays = new ArrayList<>();

	private final List<NodeProcess> ended = new CopyOnWriteArrayList<>();

	private final AtomicInteger mostEnds = new AtomicInteger(Integer.MAX_VALUE);

	private volatile List<String> fatalWords = List.of("fatal");

	private String url;

	private void startCluster() throws Exception {
		List<NodeProcess> members = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			int index = i;
			String listen = FreePort.address();
			Relay<Trap> relay = Relay.to(listen, () -> new Trap(members, index));
			this.relays.add(relay);
			List<String> arguments = new ArrayList<>(List.of("--address", relay.address(), "--bind", listen));
			if (i > 0) {
				arguments.addAll(List.of("--join", this.relays.get(0).address()));
			}
			members.add(this.nodes.launch(arguments.toArray(String[]::new)).awaitReady());
		}
		this.url = this.relays.stream().map(Relay::address).collect(Collectors.joining(",", "jdbc:dqlite://", "/app"));
		Sql.execute(this.url, "CREATE TABLE t (a TEXT)", "INSERT INTO t VALUES ('sound')");
	}

	/**
	 * Each call then reaches one node, so that others can come between two losses.
	 */
	private void startClusterWithoutReplay() throws Exception {
		startCluster();
		this.url += "?replay=false";
	}

	@AfterEach
	void closeRelays() throws IOException {
		for (Relay<Trap> relay : this.relays) {
			relay.close();
		}
	}

	@Test
	void queryFailsAfterTheSecondNodeAndEndsNoRestartedOne() throws Exception {
		startCluster();
		SQLException failure = failureOf(() -> Sql.rows(this.url, "SELECT 'secret' AS fatal, 4711"));
		assertThat(failure.getSQLState()).isEqualTo("58000");
		assertThat(failure.getMessage()).contains("probably ended 2 nodes").endsWith(": SELECT ? AS fatal, ?");
		restartTwoEndedNodes();
		try (Connection connection = DriverManager.getConnection(this.url)) {
			assertThat(failureOf(() -> Sql.rows(connection, "SELECT 'other' AS fatal, 1")).getSQLState())
				.isEqualTo("58000");
			assertThat(Sql.rows(connection, "SELECT a FROM t")).containsExactly("sound");
		}
		assertThat(this.ended).hasSize(2);
	}

	@Test
	void writeIsRepeatedOnceAndThenRefused() throws Exception {
		startCluster();
		ThrowingCallable write = () -> Sql.execute(this.url + "?leaderTimeout=4m",
				"INSERT INTO t (a) VALUES ('fatal')");
		Future<?> restart = restartOnceTwoNodesHaveEnded();
		SQLException failure = failureOf(write);
		assertThat(failure.getSQLState()).isEqualTo("58000");
		assertThat(failure.getMessage()).contains("probably ended 2 nodes");
		restart.get();
		assertThat(failureOf(write).getSQLState()).isEqualTo("58000");
		assertThat(this.ended).hasSize(2);
	}

	@Test
	void valueThatEndsNodesInTransactionsDoesNotStopOtherValues() throws Exception {
		startClusterWithoutReplay();
		assertThat(failureOf(() -> change("fatal")).getSQLState()).isEqualTo("40001");
		change("sound");
		assertThat(failureOf(() -> change("fatal")).getSQLState()).isEqualTo("40001");
		restartTwoEndedNodes();
		assertThat(failureOf(() -> change("fatal")).getSQLState()).isEqualTo("58000");
		change("other");
		assertThat(failureOf(() -> change("fatal")).getSQLState()).isEqualTo("58000");
		assertThat(this.ended).hasSize(3);
		assertThat(Sql.rows(this.url, "SELECT a FROM t")).containsExactly("sound", "before", "sound", "before",
				"other");
	}

	@Test
	void twoKillsDuringOneCallFailItButDoNotStopItsValues() throws Exception {
		startCluster();
		change("sound");
		this.mostEnds.set(2);
		SQLException failure = failureOf(() -> change("fatal"));
		assertThat(failure.getSQLState()).isEqualTo("40001");
		assertThat(failure.getMessage()).contains("two nodes in a row");
		restartTwoEndedNodes();
		change("fatal");
		assertThat(Sql.rows(this.url, "SELECT a FROM t")).containsOnlyOnce("fatal");
	}

	@Test
	void statementThatHasOnlyViolatedAConstraintHasWorkedToo() throws Exception {
		startCluster();
		Sql.execute(this.url, "ALTER TABLE t ADD CHECK (a <> 'refused')");
		assertThat(failureOf(() -> change("refused")).getSQLState()).isEqualTo("23514");
		this.mostEnds.set(2);
		assertThat(failureOf(() -> change("fatal")).getSQLState()).isEqualTo("40001");
	}

	@Test
	void askingForTheColumnsOfOneQueryDoesNotStopThoseOfOthers() throws Exception {
		startCluster();
		this.fatalWords = List.of("dqlite_columns", "fatal");
		SQLException failure = failureOf(() -> firstObject("SELECT a AS fatal FROM t"));
		assertThat(failure.getSQLState()).isEqualTo("58000");
		assertThat(failure.getMessage()).endsWith("the columns of: SELECT a AS fatal FROM t");
		restartTwoEndedNodes();
		assertThat(firstObject("SELECT a FROM t")).isEqualTo("sound");
		assertThat(this.ended).hasSize(2);
	}

	@Test
	void killsDuringAQueryStayUnnoticedIfItIsAnsweredInBetween() throws Exception {
		startCluster();
		for (int kills = 1; kills <= 2; kills++) {
			this.mostEnds.set(kills);
			assertThat(Sql.rows(this.url, "SELECT a AS fatal FROM t")).containsExactly("sound");
			assertThat(this.ended).hasSize(kills);
			this.ended.get(kills - 1).awaitEnd();
			this.ended.get(kills - 1).restart();
		}
	}

	@Test
	void twoKillsInARowDoNotStopOtherValuesOfATextThatHasWorked() throws Exception {
		startClusterWithoutReplay();
		change("sound");
		assertThat(failureOf(() -> change("fatal 1")).getSQLState()).isEqualTo("40001");
		assertThat(failureOf(() -> change("fatal 2")).getSQLState()).isEqualTo("40001");
		restartTwoEndedNodes();
		change("other");
		assertThat(Sql.rows(this.url, "SELECT a FROM t")).endsWith("other");
	}

	@Test
	void statementThatHasWorkedWithTheSameValuesIsRefusedAfterTheThirdNode() throws Exception {
		startClusterWithoutReplay();
		change("usual");
		// only in a request, and not in the rows that the nodes send each other
		this.fatalWords = List.of("INSERT INTO t (a)");
		assertThat(failureOf(() -> change("usual")).getSQLState()).isEqualTo("40001");
		assertThat(failureOf(() -> change("usual")).getSQLState()).isEqualTo("40001");
		restartTwoEndedNodes();
		assertThat(failureOf(() -> change("usual")).getMessage()).contains("probably ended 3 nodes");
		assertThat(failureOf(() -> change("other")).getSQLState()).isEqualTo("58000");
		assertThat(this.ended).hasSize(3);
	}

	@Test
	void batchThatEndsNodesIsRefusedAlthoughOthersAreAnswered() throws Exception {
		startClusterWithoutReplay();
		assertThat(failureOf(() -> insertBatch("fatal")).getSQLState()).isEqualTo("40001");
		insertBatch("sound");
		assertThat(failureOf(() -> insertBatch("fatal")).getSQLState()).isEqualTo("40001");
		restartTwoEndedNodes();
		assertThat(failureOf(() -> insertBatch("fatal")).getSQLState()).isEqualTo("58000");
		insertBatch("other");
	}

	@Test
	void queryThatEndsNodesAfterItsFirstRowsIsRefusedAfterTheSecond() throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		try (Connection connection = DriverManager.getConnection(cluster.url("app") + "?leaderTimeout=4m");
				Statement statement = connection.createStatement()) {
			for (String state : List.of("08006", "58000")) {
				ResultSet rows = statement.executeQuery(
						"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT zeroblob(100000) FROM n");
				cluster.leader().kill();
				assertThat(failureOf(() -> {
					while (rows.next()) {
						rows.getRow();
					}
				}).getSQLState()).isEqualTo(state);
			}
		}
	}

	private void insertBatch(String last) throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url);
				PreparedStatement insert = connection.prepareStatement("INSERT INTO t (a) VALUES (?)")) {
			for (String value : List.of("first", "second", last)) {
				insert.setString(1, value);
				insert.addBatch();
			}
			insert.executeBatch();
		}
	}

	private void change(String value) throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url);
				PreparedStatement insert = connection.prepareStatement("INSERT INTO t (a) VALUES (?)")) {
			connection.setAutoCommit(false);
			Sql.execute(connection, "INSERT INTO t VALUES ('before')");
			insert.setString(1, value);
			insert.executeUpdate();
			connection.commit();
		}
	}

	private Object firstObject(String query) throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url);
				Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery(query)) {
			rows.next();
			return rows.getObject(1);
		}
	}

	/**
	 * A write waits for a leader that can tell its outcome.
	 */
	private Future<?> restartOnceTwoNodesHaveEnded() {
		return CompletableFuture.runAsync(() -> {
			Awaiting.until("two nodes have ended", () -> this.ended.size() == 2);
			restartTwoEndedNodes();
		}, (task) -> new Thread(task).start());
	}

	private void restartTwoEndedNodes() {
		assertThat(this.ended).hasSize(2).doesNotHaveDuplicates();
		// the client can notice the loss before the process is gone
		this.ended.forEach(NodeProcess::awaitEnd);
		this.ended.forEach(NodeProcess::relaunch);
		this.ended.forEach(NodeProcess::awaitReady);
	}

	private static SQLException failureOf(ThrowingCallable call) {
		SQLException failure = catchThrowableOfType(SQLException.class, call);
		assertThat((Throwable) failure).isNotNull();
		return failure;
	}

	private final class Trap implements Relay.Link {

		private final List<NodeProcess> members;

		private final int index;

		Trap(List<NodeProcess> members, int index) {
			this.members = members;
			this.index = index;
		}

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			FatalStatementTests test = FatalStatementTests.this;
			byte[] buffer = new byte[64 * 1024];
			Set<String> passed = new HashSet<>();
			for (int count = client.read(buffer); count >= 0; count = client.read(buffer)) {
				String text = new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
				test.fatalWords.stream().filter(text::contains).forEach(passed::add);
				if (passed.containsAll(test.fatalWords) && test.ended.size() < test.mostEnds.get()) {
					test.ended.add(this.members.get(this.index));
					this.members.get(this.index).kill();
					return;
				}
				node.write(buffer, 0, count);
			}
		}

	}

}
