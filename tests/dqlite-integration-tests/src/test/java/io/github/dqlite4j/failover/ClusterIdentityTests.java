package io.github.dqlite4j.failover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.ClusterRecovery;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for the identity of a cluster, which the edit {@code cluster-identity} tells and
 * compares.
 */
class ClusterIdentityTests {

	private final List<DqliteNode> started = new ArrayList<>();

	@TempDir
	private Path directory;

	@AfterEach
	void stop() {
		this.started.forEach(DqliteNode::close);
	}

	@Test
	void isNewAtEachFoundingAndSharedByAllMembers() throws Exception {
		DqliteNode founder = start("a", FreePort.address());
		ClusterIdentity identity = identity(founder);
		assertThat(identity.toString()).matches("[0-9a-f]{16}");
		assertThat(identity.recoveredFrom()).isEmpty();
		assertThat(identity(start("other", FreePort.address()))).isNotEqualTo(identity);
		DqliteNode joined = start("b", FreePort.address(), founder.address());
		founder.leave(Awaiting.DEADLINE);
		assertThat(identity(joined)).isEqualTo(identity);
	}

	@Test
	void outlastsTheLossOfItsFile() throws Exception {
		DqliteNode node = start("a", FreePort.address());
		ClusterIdentity identity = identity(node);
		node.close();
		Files.delete(node.dataDirectory().resolve(ClusterFile.NAME));
		assertThat(identity(start("a", node.address()))).isEqualTo(identity);
	}

	@Test
	void isNewAfterARecoveryWhichClientsFollow() throws Exception {
		DqliteNode node = start("a", FreePort.address());
		DqliteNode lost = start("b", FreePort.address(), node.address());
		ClusterIdentity before = identity(node);
		Cluster client = Cluster.shared(DqliteUrl.parse(url(node)));
		Sql.execute(url(node), "CREATE TABLE t (a)", "INSERT INTO t VALUES ('kept')");
		lost.close();
		node.close();
		try (ClusterRecovery recovery = ClusterRecovery.of(List.of(node.dataDirectory()))) {
			recovery.run(null);
		}
		ClusterIdentity after = identity(start("a", node.address()));
		assertThat(after.value()).isNotEqualTo(before.value());
		assertThat(after.recoveredFrom()).contains(before.toString());
		assertThat(Sql.rows(url(node), "SELECT a FROM t")).containsExactly("kept");
		assertThat(new ClusterAdministration(client, Awaiting.DEADLINE).identity()).contains(after.toString());
		assertThatIOException().isThrownBy(() -> start("b", lost.address())).withMessageContaining("by a recovery");
	}

	@Test
	void isGivenToADirectoryOfAnEarlierFormat() throws Exception {
		Fixtures.unpack(Fixtures.THIRD_RELEASE, "killed", Files.createDirectory(this.directory.resolve("a")));
		DqliteNode node = start("a", FreePort.address());
		ClusterIdentity identity = identity(node);
		node.close();
		assertThat(identity(start("a", node.address()))).isEqualTo(identity);
	}

	@Test
	void isLearntByAMemberThatLacksIt() throws Exception {
		DqliteNode leader = start("a", FreePort.address());
		DqliteNode follower = start("b", FreePort.address(), leader.address());
		follower.close();
		ClusterFile file = new ClusterFile(follower.dataDirectory());
		Files.delete(follower.dataDirectory().resolve(ClusterFile.NAME));
		start("b", follower.address());
		Awaiting.until("the follower has an identity", () -> file.identity() != null);
		assertThat(file.identity()).isEqualTo(identity(leader));
	}

	@Test
	void aNewClientRefusesAUrlWithTwoClusters() throws Exception {
		DqliteNode one = start("a", FreePort.address());
		DqliteNode other = start("b", FreePort.address());
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute("jdbc:dqlite://" + one.address() + "," + other.address() + "/app",
					"CREATE TABLE lost (a)"))
			.withMessageContainingAll("different clusters", identity(one).toString(), identity(other).toString());
	}

	@Test
	void aClientThatMissedARemovalRefusesTheNextClusterOfTheSameFounder() throws Exception {
		DqliteNode founder = start("a", FreePort.address());
		DqliteNode member = start("b", FreePort.address(), founder.address());
		String url = "jdbc:dqlite://" + founder.address() + "," + member.address() + "/app";
		Cluster client = Cluster.shared(DqliteUrl.parse(url));
		Sql.execute(url, "CREATE TABLE t (a)", "INSERT INTO t VALUES ('own')");
		founder.leave(Awaiting.DEADLINE);
		member.close();
		start("emptied", founder.address());
		Awaiting.until("the other cluster is named", () -> {
			SQLException failure = catchThrowableOfType(SQLException.class,
					() -> Sql.execute(url + "?leaderTimeout=500ms", "CREATE TABLE lost (a)"));
			assertThat((Throwable) failure).isNotNull();
			return failure.getMessage().contains("belongs to another cluster");
		});
		start("b", member.address());
		assertThat(Sql.rows(url, "SELECT a FROM t")).containsExactly("own");
		assertThat(client.knownNodes()).contains(NodeAddress.parse(member.address()));
	}

	@Test
	void aNodeWithTheDataOfAnotherClusterDoesNotJoin() throws Exception {
		DqliteNode own = start("a", FreePort.address());
		DqliteNode other = start("b", FreePort.address());
		String[] identities = { identity(own).toString(), identity(other).toString() };
		other.close();
		assertThatIOException().isThrownBy(() -> start("b", other.address(), own.address()))
			.withMessageContainingAll(identities);
	}

	@Test
	void aNodeTakesNoEntriesFromAnotherClusterThatListsItsAddress() throws Exception {
		DqliteNode leader = start("a", FreePort.address());
		DqliteNode other = start("b", FreePort.address());
		Sql.execute(url(other), "CREATE TABLE t (a)", "INSERT INTO t VALUES ('other')");
		ClusterAdministration administration = new ClusterAdministration(List.of(NodeAddress.parse(leader.address())),
				Awaiting.DEADLINE);
		Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		log.list = new CopyOnWriteArrayList<>();
		log.start();
		root.addAppender(log);
		try {
			administration.add(7, NodeAddress.parse(other.address()));
			administration.assign(7, NodeRole.STANDBY);
			Awaiting.until("the leader is refused", () -> log.list.stream()
				.anyMatch((event) -> event.getFormattedMessage().contains("takes this node for a member")));
		}
		finally {
			root.detachAppender(log);
		}
		assertThat(Sql.rows(url(other), "SELECT a FROM t")).containsExactly("other");
	}

	private DqliteNode start(String name, String address, String... join) throws IOException {
		DqliteNode node = DqliteNode.builder(this.directory.resolve(name))
			.address(address)
			.join(List.of(join))
			.voters(1)
			.standbys(1)
			.diskReserve(0)
			.start();
		this.started.add(node);
		return node;
	}

	private static ClusterIdentity identity(DqliteNode node) throws IOException {
		ClusterAdministration administration = new ClusterAdministration(List.of(NodeAddress.parse(node.address())),
				Awaiting.DEADLINE);
		Awaiting.until("the cluster has an identity", () -> administration.identity().isPresent());
		return administration.identityAndOrigin().orElseThrow();
	}

	private static String url(DqliteNode node) {
		return "jdbc:dqlite://" + node.address() + "/app";
	}

}
