package io.github.dqlite4j.failover;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * An address that a client knows belongs to a node of another cluster.
 */
@Tag("slow")
class OtherClusterTests {

	private final List<DqliteNode> started = new ArrayList<>();

	@TempDir
	private Path directory;

	private DqliteNode own;

	private String second;

	private String third;

	private String url;

	private Cluster cluster;

	@BeforeEach
	void connect() throws Exception {
		this.second = FreePort.address();
		this.third = FreePort.address();
		this.own = start("own", FreePort.address());
		this.url = "jdbc:dqlite://" + this.own.address() + "," + this.second + "," + this.third + "/app";
		this.cluster = Cluster.shared(DqliteUrl.parse(this.url));
		Sql.execute(this.url, "CREATE TABLE t (a)", "INSERT INTO t VALUES ('own')");
	}

	@AfterEach
	void stop() {
		this.started.forEach(DqliteNode::close);
	}

	private DqliteNode start(String name, String address, String... join) throws Exception {
		DqliteNode node = DqliteNode.builder(this.directory.resolve(name))
			.address(address)
			.join(List.of(join))
			.voters(1)
			.standbys(0)
			.start();
		this.started.add(node);
		return node;
	}

	private void startOtherCluster() throws Exception {
		start("other", this.second);
		Sql.execute("jdbc:dqlite://" + this.second + "/app", "CREATE TABLE t (a)", "INSERT INTO t VALUES ('other')");
	}

	@Test
	void isNotUsedWhileTheOwnClusterHasNoLeader() throws Exception {
		startOtherCluster();
		this.own.close();
		for (String database : List.of(this.url, this.url.replace("/app", "/unused"))) {
			// on a busy machine, the other node may not answer within one attempt
			Awaiting.until("the other cluster is named",
					() -> refusal(database).contains(this.second + ": belongs to another cluster"));
		}
		start("own", this.own.address());
		assertThat(Sql.rows(this.url, "SELECT a FROM t")).containsExactly("own");
	}

	private static String refusal(String url) {
		SQLException failure = catchThrowableOfType(SQLException.class,
				() -> Sql.execute(url + "?leaderTimeout=500ms", "CREATE TABLE lost (a)"));
		assertThat((Throwable) failure).isNotNull();
		assertThat(failure.getSQLState()).isEqualTo("08001");
		return failure.getMessage();
	}

	@Test
	void isNotAdministered() throws Exception {
		startOtherCluster();
		ClusterAdministration administration = new ClusterAdministration(this.cluster, Awaiting.DEADLINE);
		for (int i = 0; i < 100; i++) {
			assertThat(administration.leader()).hasToString(this.own.address());
		}
	}

	@Test
	void replacesTheOwnClusterOnlyIfAllItsAddressesBelongToIt() throws Exception {
		startOtherCluster();
		this.own.close();
		start("third", this.third, this.second);
		Awaiting.until("the other cluster is named", () -> refusal(this.url).contains("belongs to another cluster"));
		start("emptied", this.own.address(), this.second);
		assertThat(Sql.rows(this.url, "SELECT a FROM t")).containsExactly("other");
	}

	@Test
	void replacesAClusterWithoutIdentityBehindTheOnlyAddressOfTheUrl() throws Exception {
		startOtherCluster();
		Cluster behindOneName = new Cluster(ConnectionOptions.builder()
			.nodes(List.of(NodeAddress.parse(this.second.replace("127.0.0.1", "localhost"))))
			.database("app")
			.build());
		behindOneName.expect(null, new ClusterAdministration(this.cluster, Awaiting.DEADLINE).members());
		this.own.close();
		behindOneName.openSession(Deadline.NEVER).close();
		assertThat(behindOneName.knownNodes()).contains(NodeAddress.parse(this.second));
	}

	@Test
	void theOwnClusterIsFollowedWhenAllItsMembersAreReplaced() throws Exception {
		start("joined", this.second, this.own.address());
		this.own.leave(Awaiting.DEADLINE);
		assertThat(Sql.rows(this.url, "SELECT a FROM t")).containsExactly("own");
	}

}
