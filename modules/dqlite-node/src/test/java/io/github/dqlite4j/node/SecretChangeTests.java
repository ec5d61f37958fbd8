package io.github.dqlite4j.node;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.internal.LocalNodes;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.internal.tls.NodeCertificates;
import io.github.dqlite4j.testing.FreePort;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Changes a cluster to a secret, one node at a time, while a client writes.
 */
@Tag("slow")
@Timeout(300)
class SecretChangeTests {

	private final List<String> addresses = new ArrayList<>();

	private final Map<Integer, DqliteNode> nodes = new HashMap<>();

	@TempDir
	private Path directory;

	@BeforeEach
	void chooseAddresses() throws Exception {
		for (int i = 0; i < 3; i++) {
			this.addresses.add("127.0.0.1:" + FreePort.next());
		}
	}

	@AfterEach
	void stopNodes() {
		this.nodes.values().forEach(DqliteNode::close);
	}

	@Test
	void fromPlainText() throws Exception {
		change("plain", null, null, client());
	}

	@Test
	void fromTheWordPlain() throws Exception {
		ClusterSecret plain = ClusterSecret.parse("plain");
		change("plain", null, plain.forNode(null), client().withSecret(plain));
	}

	@Test
	void fromCertificates(@TempDir Path files) throws Exception {
		TlsOptions tls = NodeCertificates.make(files).options("node", "root");
		change("certificates", tls, tls,
				client().toBuilder()
					.tls((own) -> own.rootCert(tls.rootCert()).cert(tls.cert()).key(tls.key()))
					.build());
	}

	@Test
	void fromAnotherSecret() throws Exception {
		ClusterSecret old = ClusterSecret.generate();
		change(old.text(), null, old.forNode(null), client().withSecret(old));
	}

	private void change(String old, @Nullable TlsOptions certificates, @Nullable TlsOptions before,
			ConnectionOptions oldClient) throws Exception {
		ClusterSecret next = ClusterSecret.generate();
		ConnectionOptions newClient = client().withSecret(next);
		restartEach(before);
		try (Connection connection = new DqliteDataSource(oldClient).getConnection();
				Statement statement = connection.createStatement()) {
			statement.execute("create table t (n integer)");
		}
		int written = round(ClusterSecret.parse(old + "," + next.text()).forNode(certificates), oldClient);
		written += round(ClusterSecret.parse(next.text() + "," + old).forNode(certificates), newClient);
		written += round(next.forNode(null), newClient);
		try (Connection connection = new DqliteDataSource(newClient).getConnection();
				ResultSet rows = connection.createStatement().executeQuery("select count(*) from t")) {
			rows.next();
			assertThat(rows.getInt(1)).isEqualTo(written).isPositive();
		}
		assertThatThrownBy(() -> new DqliteDataSource(oldClient).getConnection()).isInstanceOf(SQLException.class);
	}

	private int round(TlsOptions tls, ConnectionOptions client) throws Exception {
		AtomicBoolean done = new AtomicBoolean();
		FutureTask<Integer> writer = new FutureTask<>(() -> {
			int written = 0;
			try (Connection connection = new DqliteDataSource(client).getConnection();
					Statement statement = connection.createStatement()) {
				while (!done.get()) {
					written += statement.executeUpdate("insert into t values (1)");
				}
			}
			return written;
		});
		new Thread(writer).start();
		try {
			restartEach(tls);
		}
		finally {
			done.set(true);
		}
		return writer.get();
	}

	/**
	 * A node has started before its instance is ready, so this waits for less than an
	 * operator does.
	 */
	private void restartEach(@Nullable TlsOptions tls) throws Exception {
		for (int i = 0; i < this.addresses.size(); i++) {
			if (this.nodes.containsKey(i)) {
				this.nodes.remove(i).close();
			}
			DqliteNode node = DqliteNode.builder(this.directory.resolve("node" + i))
				.address(this.addresses.get(i))
				.join(this.addresses.subList(0, i))
				.tls(tls)
				.start();
			// so that the clients use TLS, like those of another process
			LocalNodes.onPort(NodeAddress.parse(node.address()).port()).forEach(LocalNodes::remove);
			node.holdBackWritersOf("app");
			this.nodes.put(i, node);
		}
	}

	private ConnectionOptions client() {
		return DqliteUrl.parse("jdbc:dqlite://" + String.join(",", this.addresses) + "/app");
	}

}
