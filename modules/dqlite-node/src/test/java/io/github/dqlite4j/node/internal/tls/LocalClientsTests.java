package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.LocalNodes;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.TlsContext;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests which clients in the JVM of a node go without TLS, and what they see.
 */
@Timeout(120)
@Tag("slow")
class LocalClientsTests {

	private final String secret = ClusterSecret.generate().text();

	@TempDir
	private Path directory;

	@Test
	void clientIsListedWithItsOwnAddressAndHasNoThreads() throws Exception {
		try (DqliteNode node = start(FreePort.address(), this.secret);
				Connection first = connect(node);
				Connection second = connect(node)) {
			assertThat(Sql.number(first, "SELECT 1")).isEqualTo(Sql.number(second, "SELECT 1"));
			List<OpenConnection> listed = listed(node);
			assertThat(listed).extracting(OpenConnection::address).hasSize(2).doesNotHaveDuplicates();
			for (OpenConnection open : listed) {
				assertThat(open.client()).endsWith(", " + open.address());
				assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName)
					.doesNotContain("dqlite-tls-from-" + NodeAddress.parse(open.address()).port());
			}
		}
	}

	@Test
	void onlyASecretThatTheNodeListsGoesWithoutTls() throws Exception {
		String address = FreePort.address();
		String old = ClusterSecret.generate().text();
		try (DqliteNode node = start(address, this.secret + "," + old)) {
			assertThat(isLocal(node.address(), this.secret)).isTrue();
			assertThat(isLocal(address, old)).isTrue();
			assertThat(isLocal(address, tls(this.secret).tokenOf(ReaderId.random("ann")))).isFalse();
			assertThat(isLocal(address, ClusterSecret.generate().text())).isFalse();
			assertThat(isLocal(FreePort.address(), this.secret)).isFalse();
		}
		assertThat(LocalNodes.onPort(NodeAddress.parse(address).port())).isEmpty();
		try (DqliteNode node = start(address, this.secret)) {
			assertThat(isLocal(node.address(), this.secret)).isTrue();
			assertThat(isLocal(address, old + "," + this.secret)).isFalse();
			assertRefused(node, old, "does not have this secret");
			assertRefused(node, "", "give the secret");
		}
	}

	@Test
	void nodeOnAllInterfacesDoesNotStandInForAnotherMachine() throws Exception {
		TlsContext.OfNode secrets = new TlsContext.OfNode(ClusterSecret.parse(this.secret), null, null);
		// only compares addresses, and opens no socket
		try (TlsLinks links = new TlsLinks();
				LocalClients clients = new LocalClients(secrets, new InetSocketAddress(9001), "203.0.113.77", "",
						links)) {
			assertThat(clients.listensOn(InetAddress.getLoopbackAddress())).isTrue();
			assertThat(clients.listensOn(InetAddress.getByName("203.0.113.77"))).isFalse();
			assertThat(clients.listensOn(InetAddress.getByName("203.0.113.78"))).isFalse();
		}
	}

	@Test
	void nodesOnOnePortAreToldApart() throws Exception {
		int port = FreePort.next();
		try (DqliteNode first = start("127.0.0.1:" + port, this.secret);
				DqliteNode second = start("127.0.0.2:" + port, this.secret);
				Connection toFirst = connect(first);
				Connection toSecond = connect(second)) {
			Sql.execute(toFirst, "CREATE TABLE t (a)", "INSERT INTO t VALUES (1)");
			Sql.execute(toSecond, "CREATE TABLE t (a)");
			assertThat(Sql.rows(toSecond, "SELECT a FROM t")).isEmpty();
		}
	}

	@Test
	void connectionGoesOnAfterARestart() throws Exception {
		String address = FreePort.address();
		Connection connection;
		try (DqliteNode node = start(address, this.secret)) {
			connection = connect(node);
			Sql.execute(connection, "CREATE TABLE t (a)", "INSERT INTO t VALUES (1)");
		}
		try (DqliteNode node = start(address, this.secret); connection) {
			assertThat(Sql.rows(connection, "SELECT a FROM t")).containsExactly("1");
			assertThat(listed(node)).hasSize(1);
		}
	}

	@Test
	void clientLearnsWhyItsConnectionWasEnded() throws Exception {
		try (DqliteNode node = start(FreePort.address(), this.secret); Connection connection = connect(node)) {
			Sql.execute(connection, "CREATE TABLE t (a)", "BEGIN", "INSERT INTO t VALUES (1)");
			administration(node).endConnection(NodeAddress.parse(node.address()), listed(node).get(0).id());
			Awaiting.until("the transaction has ended",
					() -> listed(node).stream().noneMatch(OpenConnection::holdsWriteLock));
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(connection, "COMMIT"))
				.extracting(SQLException::getSQLState)
				.isEqualTo("57P01");
		}
	}

	@Test
	void requestsAndResponsesMayBothExceedTheSocket() throws Exception {
		int requests = 30_000;
		try (DqliteNode node = start(FreePort.address(), this.secret);
				NodeConnection client = new NodeConnector(1 << 20, tls(this.secret), null)
					.connect(NodeAddress.parse(node.address()), Deadline.NEVER)) {
			Deadline deadline = Deadline.within(Awaiting.DEADLINE);
			for (int i = 0; i < requests; i++) {
				client.append(Request.leader());
			}
			client.send(deadline);
			for (int i = 0; i < requests; i++) {
				assertThat(client.receive(deadline)).isInstanceOf(Response.Leader.class);
			}
		}
	}

	@Test
	void resultOfAFewMegabytesEndsOnTheNodeBeforeItIsRead() throws Exception {
		try (DqliteNode node = start(FreePort.address(), this.secret);
				Connection connection = connect(node);
				ResultSet rows = connection.createStatement()
					.executeQuery("WITH RECURSIVE n (i) AS "
							+ "(SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 3000) SELECT i, zeroblob(1000) FROM n")) {
			Awaiting.until("all rows are sent", () -> listed(node).get(0).state().equals("idle"));
			for (int i = 1; i <= 3000; i++) {
				assertThat(rows.next()).isTrue();
				assertThat(rows.getInt(1)).isEqualTo(i);
			}
		}
	}

	private DqliteNode start(String address, String secrets) throws IOException {
		return DqliteNode.builder(this.directory.resolve(NodeAddress.parse(address).host()))
			.address(address)
			.diskReserve(0)
			.tls(ClusterSecret.parse(secrets).forNode(null))
			.start();
	}

	private Connection connect(DqliteNode node) throws SQLException {
		return DriverManager.getConnection(url(node), "", this.secret);
	}

	private ClusterAdministration administration(DqliteNode node) {
		return new ClusterAdministration(NodeAddress.parseList(node.address()), Awaiting.DEADLINE, tls(this.secret));
	}

	private List<OpenConnection> listed(DqliteNode node) throws Exception {
		return administration(node).connections().stream().filter((open) -> open.client().startsWith("shop")).toList();
	}

	private static void assertRefused(DqliteNode node, String password, String reason) {
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> DriverManager.getConnection(url(node), "", password))
			.withMessageContaining(reason);
	}

	private static boolean isLocal(String address, String password) throws IOException {
		NodeAddress node = NodeAddress.parse(address);
		try (Socket socket = tls(password).connectLocally(InetAddress.getByName(node.host()), node.port())) {
			return socket != null;
		}
	}

	private static ClientTls tls(String password) {
		return new ClientTls(ClusterSecret.parse(password).forClient(null));
	}

	private static String url(DqliteNode node) {
		return "jdbc:dqlite://" + node.address() + "/app?applicationName=shop";
	}

}
