package io.github.dqlite4j.jdbc.tls;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.TestCluster;
import io.github.dqlite4j.testing.TlsProxy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The driver recognizes the leader by its ID, because it may connect to another address
 * than the advertised one.
 */
@ExtendWith(CertificatesExtension.class)
@Timeout(120)
@Tag("slow")
class LeaderIdentityTests {

	@TempDir
	static Path directory;

	private static final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	private final Certificates certificates;

	LeaderIdentityTests(Certificates certificates) {
		this.certificates = certificates;
	}

	@BeforeAll
	static void startNodes() throws Exception {
		for (int i = 0; i < 3; i++) {
			nodes.add(DqliteNode.builder(directory.resolve("node" + i))
				.join(nodes.addresses())
				// no election may interfere
				.networkLatency(Duration.ofMillis(200))
				.start());
		}
	}

	@AfterAll
	static void stopNodes() {
		for (int i = nodes.size() - 1; i >= 0; i--) {
			nodes.get(i).close();
		}
	}

	private static String leader() {
		return nodes.leader().address();
	}

	private static String follower() {
		return nodes.followers().get(0).address();
	}

	private static ConnectionOptions options(TlsProxy proxy) {
		return DqliteUrl.parse(Sql.url(proxy.address(), "leaderTimeout=20s"));
	}

	@Test
	void checksTheLeaderAtAnotherAddressOnce() throws Exception {
		try (TlsProxy advertised = TlsProxy.plain(leader()); TlsProxy other = TlsProxy.plain(leader())) {
			advertised.replace(leader(), advertised.address());
			List<Integer> usual = burstsOfTwoConnections(advertised);
			assertThat(burstsOfTwoConnections(other)).containsExactly(usual.get(0) + 1, usual.get(1));
			assertThat(other.connections()).isEqualTo(2);
		}
	}

	/**
	 * Connect twice and count the messages sent for each connection.
	 */
	private static List<Integer> burstsOfTwoConnections(TlsProxy proxy) throws SQLException {
		try (Connection first = Sql.connect(proxy.address(), "leaderTimeout=20s")) {
			int before = proxy.bursts();
			try (Connection second = Sql.connect(proxy.address(), "leaderTimeout=20s")) {
				int after = proxy.bursts();
				assertThat(first.isValid(5)).isTrue();
				assertThat(second.isValid(5)).isTrue();
				return List.of(before, after - before);
			}
		}
	}

	@Test
	void followerAtAnotherAddressLeadsToTheLeader() throws Exception {
		try (TlsProxy proxy = TlsProxy.plain(follower());
				Connection connection = Sql.connect(proxy.address(), "leaderTimeout=20s")) {
			assertThat(Sql.one(connection)).isEqualTo(1);
			assertThat(Cluster.shared(options(proxy)).lastLeader()).hasToString(leader());
		}
	}

	@Test
	void noticesThatAnAddressBelongsToAnotherNode() throws Exception {
		try (TlsProxy proxy = TlsProxy.plain(leader());
				Connection before = Sql.connect(proxy.address(), "leaderTimeout=20s")) {
			assertThat(Sql.one(before)).isEqualTo(1);
			proxy.forwardTo(follower());
			try (Connection after = Sql.connect(proxy.address(), "leaderTimeout=20s")) {
				assertThat(Sql.one(after)).isEqualTo(1);
				assertThat(Cluster.shared(options(proxy)).lastLeader()).hasToString(leader());
			}
		}
	}

	@Test
	void reportsTheAdvertisedAddress() throws Exception {
		try (TlsProxy proxy = TlsProxy.plain(leader())) {
			Cluster cluster = Cluster.shared(options(proxy));
			ClusterAdministration administration = new ClusterAdministration(cluster, Duration.ofSeconds(20));
			assertThat(administration.leader()).hasToString(leader());
			assertThat(administration.members()).hasSize(3);
		}
	}

	@Test
	void connectsToFollowerAndLeaderWithTls() throws Exception {
		String leader = leader();
		String follower = follower();
		try (TlsProxy toLeader = TlsProxy.tls(leader, this.certificates.server("server", null));
				TlsProxy toFollower = TlsProxy.tls(follower, this.certificates.server("server", null))) {
			toFollower.replace(leader, toLeader.address());
			toLeader.replace(leader, toLeader.address());
			try (Connection connection = Sql.connect(toFollower.address(),
					"leaderTimeout=20s&sslRootCert=" + this.certificates.cert("root"))) {
				assertThat(Sql.one(connection)).isEqualTo(1);
			}
			assertThat(toLeader.connections()).isPositive();
		}
	}

	@Test
	void verifiesTheHostNameOfTheLeader() throws Exception {
		String leader = leader();
		String follower = follower();
		try (TlsProxy toLeader = TlsProxy.tls("127.0.0.2", leader, this.certificates.server("server", null));
				TlsProxy toFollower = TlsProxy.tls(follower, this.certificates.server("server", null))) {
			toFollower.replace(leader, toLeader.address());
			toLeader.replace(leader, toLeader.address());
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.connect(toFollower.address(),
						Sql.ENDLESS + "&sslRootCert=" + this.certificates.cert("root")))
				.isInstanceOf(SQLNonTransientConnectionException.class)
				.withMessageContaining("names the leader " + toLeader.address() + ", which can't be reached")
				.withMessageContaining("No subject alternative names matching IP address 127.0.0.2");
		}
	}

	@Test
	void rejectsALeaderThatIsNotAllowed() throws Exception {
		String leader = leader();
		String follower = follower();
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.connect(follower, Sql.ENDLESS + "&allowedNodes=db1"))
			.isInstanceOf(SQLNonTransientConnectionException.class)
			.withMessageContaining(follower + ": names a leader that is not allowed: the address " + leader
					+ " is refused: add it to allowedNodes");
		try (Connection connection = Sql.connect(follower, "leaderTimeout=20s&allowedNodes=" + leader)) {
			assertThat(Sql.one(connection)).isEqualTo(1);
		}
	}

	@Test
	void administrationUsesTheTlsOfTheCluster() throws Exception {
		String leader = leader();
		try (TlsProxy proxy = TlsProxy.tls(leader, this.certificates.server("server", null))) {
			Cluster cluster = Cluster
				.shared(DqliteUrl.parse(Sql.url(proxy.address(), "sslRootCert=" + this.certificates.cert("root"))));
			assertThat(new ClusterAdministration(cluster, Duration.ofSeconds(20)).members()).hasSize(3);
		}
	}

}
