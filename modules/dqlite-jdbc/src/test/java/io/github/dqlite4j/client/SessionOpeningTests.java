package io.github.dqlite4j.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for opening a session.
 */
class SessionOpeningTests {

	private ScriptedServer server;

	@BeforeEach
	void start() throws IOException {
		this.server = ScriptedServer.start();
	}

	@AfterEach
	void stop() throws IOException {
		this.server.close();
	}

	@Test
	void warmsUpTheConnectionBeforeAnyStatement() throws Exception {
		try (Session session = TestClusters.open(this.server)) {
			session.execute("INSERT", Parameters.NONE, TestClusters.ample());
		}
		assertThat(this.server.log()).containsExactly("LEADER", "INTRODUCE", "OPEN app",
				"QUERY_SQL SELECT zeroblob(8192)", "PREPARE SELECT 1 FROM sqlite_master LIMIT 0",
				"QUERY_SQL PRAGMA busy_timeout", "CLUSTER", "EXEC_SQL INSERT");
		assertThat(this.server.accepted()).isEqualTo(1);
	}

	@Test
	void foreignEngineIsIntroducedOnlyOnce() throws Exception {
		try (Session session = TestClusters.open(this.server)) {
			session.introduce("orders", true, TestClusters.ample());
			assertThat(session.isBundledEngine()).isFalse();
		}
		assertThat(this.server.count("INTRODUCE")).isEqualTo(1);
	}

	@Test
	void bundledEngineIsOnlyToldOfChanges() throws Exception {
		this.server.always("INTRODUCE", Answer.of(Reply.empty()));
		try (Session session = TestClusters.open(this.server)) {
			assertThat(session.isBundledEngine()).isTrue();
			session.introduce(null, false, TestClusters.ample());
			session.limitLockWait(Deadline.within(TestClusters.options(this.server.address()).build().busyTimeout()),
					TestClusters.ample());
			assertThat(this.server.count("INTRODUCE")).isEqualTo(1);
			session.introduce("orders", false, TestClusters.ample());
			session.introduce("orders", true, TestClusters.ample());
			session.introduce("orders", true, TestClusters.ample());
			assertThat(this.server.count("INTRODUCE")).isEqualTo(3);
		}
	}

	@Test
	void nameOfTheClientIsShortAndPrintable() {
		ConnectionOptions options = TestClusters.options(this.server.address())
			.applicationName("a\nb\u0000\ud800" + "x".repeat(100))
			.build();
		assertThat(Introduction.of(options, "127.0.0.1:7").client()).startsWith("a?b??x")
			.doesNotContain("x".repeat(60))
			.contains("x, process " + ProcessHandle.current().pid())
			.endsWith(", 127.0.0.1:7");
	}

	@Test
	void longNameLeavesRoomForTheAddress() {
		ConnectionOptions options = TestClusters.options(this.server.address()).applicationName("€".repeat(64)).build();
		String address = "[2001:db8:aaaa:bbbb:cccc:dddd:eeee:ffff]:65535";
		String client = Introduction.of(options, address).client();
		assertThat(client).endsWith(Introduction.PROCESS + ", " + address);
		assertThat(client.getBytes(StandardCharsets.UTF_8)).hasSizeBetween(122, 127);
	}

	@Test
	void oldEngineIsRejectedAtOnce() {
		this.server.always("PRAGMA busy_timeout", Answer.rows(0));
		assertThatIOException().isThrownBy(() -> TestClusters.open(this.server))
			.withMessageContaining("The database app can't be opened at the node " + this.server.address())
			.withMessageContaining("before 1.18.3")
			.withMessageContaining("Upgrade the nodes");
		assertThat(this.server.accepted()).isEqualTo(1);
		Awaiting.until("the connection is closed", Awaiting.SOON, () -> this.server.openConnections() == 0);
	}

	@Test
	void closedSessionClosesTheConnection() throws IOException {
		Session session = TestClusters.open(this.server);
		session.close();
		session.close();
		assertThat(session.isClosed()).isTrue();
		Awaiting.until("the connection is closed", Awaiting.SOON, () -> this.server.openConnections() == 0);
	}

	@Test
	void readsTheMembersOfTheCluster() throws IOException {
		this.server.always("CLUSTER",
				Answer.of(Reply.nodes(this.server.address().toString(), "db2:9001", "not an address", "[::1]:9003")));
		Cluster cluster = TestClusters.of(this.server);
		assertThat(cluster.lastLeader()).isNull();
		cluster.openSession(TestClusters.ample()).close();
		assertThat(cluster.knownNodes()).containsExactly(this.server.address(), new NodeAddress("db2", 9001),
				new NodeAddress("::1", 9003));
		assertThat(cluster.lastLeader()).isEqualTo(this.server.address());
	}

	@Test
	void lossOfLeadershipWhileOpeningUsesTheNextLeader() throws IOException {
		this.server.on("SELECT zeroblob", Answer.failure(10250, "not leader"))
			.on("OPEN", Answer.of(Reply.database()), Answer.failure(10250, "not leader"));
		TestClusters.open(this.server).close();
		assertThat(this.server.accepted()).isGreaterThanOrEqualTo(3);
		Awaiting.until("the connections are closed", Awaiting.SOON, () -> this.server.openConnections() == 0);
	}

	@Test
	void lossOfLeadershipBeforeTheVersionCheckUsesTheNextLeader() throws IOException {
		this.server.on("PRAGMA busy_timeout", Answer.failure(10250, "not leader"));
		TestClusters.open(this.server).close();
		assertThat(this.server.accepted()).isEqualTo(2);
	}

	@Test
	void databaseThatIsBusyOnANewLeaderIsOpenedAgain() throws IOException {
		this.server.on("SELECT zeroblob", Answer.failure(261, "database is locked"));
		TestClusters.open(this.server).close();
		assertThat(this.server.accepted()).isEqualTo(2);
	}

	@Test
	void connectionBrokenWhileOpeningIsReplaced() throws IOException {
		this.server.on("OPEN", Answer.cut(), Answer.cutAfter(5, Reply.database()), Answer.of(Reply.unknown()));
		TestClusters.open(this.server).close();
		assertThat(this.server.accepted()).isGreaterThanOrEqualTo(4);
		Awaiting.until("the connections are closed", Awaiting.SOON, () -> this.server.openConnections() == 0);
	}

	@Test
	void refusalIsReported() {
		this.server.always("OPEN", Answer.failure(1, "too many databases"));
		assertThatIOException().isThrownBy(() -> TestClusters.open(this.server))
			.withMessage("The database app can't be opened at the node " + this.server.address()
					+ ": too many databases (1)");
		Awaiting.until("the connection is closed", Awaiting.SOON, () -> this.server.openConnections() == 0);
	}

	@Test
	void endlessResultOfTheVersionCheckIsRejected() {
		this.server.always("SELECT zeroblob", Answer.of(Reply.rows(false, "a")));
		Cluster cluster = new Cluster(
				TestClusters.options(this.server.address()).set(OptionKey.LEADER_TIMEOUT, "100ms").build());
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> cluster.openSession(Deadline.NEVER));
		Awaiting.until("the connections are closed", Awaiting.SOON, () -> this.server.openConnections() == 0);
	}

	@Test
	void equalOptionsShareOneCluster() {
		ConnectionOptions options = TestClusters.options(this.server.address()).build();
		Cluster shared = Cluster.shared(options);
		assertThat(Cluster.shared(TestClusters.options(this.server.address()).build())).isSameAs(shared);
		assertThat(Cluster.shared(TestClusters.options(this.server.address()).database("other").build()))
			.isNotSameAs(shared);
	}

}
