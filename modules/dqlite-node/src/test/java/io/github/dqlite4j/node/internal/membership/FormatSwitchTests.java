package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.PlainTransport;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the switch of the log format. {@code UpgradeCheck} has those with the
 * previous release.
 */
@Tag("slow")
class FormatSwitchTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final String INDEX = "CREATE UNIQUE INDEX i ON t (dqlite_lower(n))";

	@TempDir
	private Path directory;

	private DqliteNode leader;

	private NodeClient client;

	private ClusterAdministration cluster;

	@BeforeEach
	void found() throws IOException {
		this.leader = builder("leader").address(FreePort.address()).start();
		this.client = new NodeClient(TcpAddress.resolve(this.leader.address()), TIMEOUT);
		this.cluster = new ClusterAdministration(List.of(NodeAddress.parse(this.leader.address())), TIMEOUT);
	}

	@AfterEach
	void stop() {
		this.leader.close();
	}

	@Test
	void newClusterHasTheNewestFormatAtOnce() throws IOException {
		assertThat(this.client.logFormat()).isEqualTo(new LogFormat(LogFormat.BUNDLED, LogFormat.BUNDLED));
	}

	@Test
	void definitionWithOurFunctionsWaitsForTheSwitch() throws Exception {
		restartWithoutRoles();
		this.cluster.add(2, NodeAddress.parse(FreePort.address()));
		goBackToTheFirstFormat();
		try (Connection open = DriverManager.getConnection(url())) {
			Sql.execute(open, "CREATE TABLE t (n TEXT)", "CREATE TEMP TABLE own (n TEXT COLLATE dqlite_unicode)",
					"CREATE TABLE copy AS SELECT dqlite_lower(n) AS n FROM t");
			for (String definition : List.of(INDEX, "ALTER TABLE t ADD m TEXT COLLATE dqlite_citext",
					"CREATE TRIGGER r AFTER INSERT ON t BEGIN SELECT dqlite_session_zone(); END")) {
				assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
					.isThrownBy(() -> Sql.execute(open, definition))
					.withMessageMatching("The definition needs dqlite_\\w+, .*Finish the rolling upgrade first.*");
			}
			this.cluster.remove(2);
			assertThat(formatAfterAnAttempt()).isEqualTo(LogFormat.BUNDLED);
			Sql.execute(open, INDEX);
		}
	}

	@Test
	void startOfAnUpgradedNodeEndsAfterTheSwitch() throws Exception {
		goBackToTheFirstFormat();
		restartWithoutRoles();
		assertThat(this.client.logFormat().current()).isEqualTo(LogFormat.BUNDLED);
	}

	@Test
	void startOfTheLastUpgradedMemberEndsAfterTheSwitch() throws Exception {
		this.leader.close();
		String address = FreePort.address();
		this.leader = builder("leader").join(List.of(address)).voters(1).standbys(0).start();
		DqliteNode.Builder last = builder("last").address(address)
			.join(List.of(this.leader.address()))
			.voters(1)
			.standbys(0);
		last.start().close();
		goBackToTheFirstFormat();
		this.leader.close();
		this.leader = builder("leader").join(List.of(address)).voters(1).standbys(0).start();
		assertThat(this.client.logFormat().current()).isOne();
		try (DqliteNode started = last.start()) {
			assertThat(this.client.logFormat().current()).isEqualTo(LogFormat.BUNDLED);
		}
	}

	@Test
	void waitsForASpareThatIsSilentOrOld() throws Exception {
		restartWithoutRoles();
		try (DqliteNode other = builder("other").start();
				EarlierEngineProxy old = EarlierEngineProxy.withoutIdentity(other.address())) {
			this.cluster.add(2, NodeAddress.parse(FreePort.address()));
			goBackToTheFirstFormat();
			assertThat(formatAfterAnAttempt()).isOne();
			this.cluster.add(3, NodeAddress.parse(old.address()));
			this.cluster.remove(2);
			assertThat(formatAfterAnAttempt()).isOne();
			restartWithoutRoles();
			this.cluster.remove(3);
			Awaiting.until("the cluster has switched", () -> this.client.logFormat().current() == LogFormat.BUNDLED);
		}
	}

	@Test
	void oldMemberIsRemovedButNoSilentOneOrStranger() throws Exception {
		try (DqliteNode other = builder("other").start();
				EarlierEngineProxy stranger = new EarlierEngineProxy(other.address());
				EarlierEngineProxy old = EarlierEngineProxy.withoutIdentity(other.address())) {
			this.cluster.add(2, NodeAddress.parse(FreePort.address()));
			this.cluster.add(3, NodeAddress.parse(stranger.address()));
			this.cluster.add(4, NodeAddress.parse(old.address()));
			Awaiting.until("the old member is removed",
					() -> this.client.members().stream().noneMatch((member) -> member.id() == 4));
			assertThat(this.client.members()).extracting(NodeInfo::role)
				.containsExactly(NodeRole.VOTER, NodeRole.SPARE, NodeRole.SPARE);
		}
	}

	private String url() {
		return "jdbc:dqlite://" + this.leader.address() + "/app?verbatim=true";
	}

	private void restartWithoutRoles() throws IOException {
		this.leader.close();
		this.leader = builder("leader").voters(1).standbys(0).start();
	}

	private long formatAfterAnAttempt() throws IOException {
		new FormatSwitch(this.leader.id(), TcpAddress.resolve(this.leader.address()), new PlainTransport())
			.advance(this.client.members());
		return this.client.logFormat().current();
	}

	private void goBackToTheFirstFormat() throws IOException {
		try (NodeSession session = new NodeSession(TcpAddress.resolve(this.leader.address()), TIMEOUT)) {
			session.ask(Request.openClusterDatabase(), Response.Empty.class);
			OwnCluster.setLogFormat(session, 0);
		}
	}

	private DqliteNode.Builder builder(String name) {
		return DqliteNode.builder(this.directory.resolve(name)).diskReserve(0);
	}

}
