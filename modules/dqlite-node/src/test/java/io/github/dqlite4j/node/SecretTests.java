package io.github.dqlite4j.node;

import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.internal.LocalNodes;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.Pem;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.node.internal.tls.NodeCertificates;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests whom a node with a secret admits.
 */
@Timeout(120)
class SecretTests {

	private final ClusterSecret secret = ClusterSecret.generate();

	@TempDir
	private Path directory;

	@Test
	void admitsOnlyTheSecret() throws Exception {
		try (DqliteNode node = start()) {
			String url = url(node);
			DqliteDataSource source = new DqliteDataSource();
			source.setUrl(url);
			try (Connection connection = source.getConnection("", this.secret.text())) {
				assertThat(connection.getMetaData().getURL()).doesNotContain("dqsec");
			}
			assertThatThrownBy(() -> DriverManager.getConnection(url, "", ClusterSecret.generate().text()))
				.hasMessageContaining("does not have this secret")
				.hasMessageNotContaining("dqsec");
			assertThatThrownBy(() -> DriverManager.getConnection(url, "sa", "other"))
				.hasMessageContaining("give the secret");
			assertThatThrownBy(() -> DriverManager.getConnection(url + "?token=" + this.secret.text()))
				.hasMessageContaining("as the password")
				.hasMessageNotContaining("dqsec");
		}
	}

	@Test
	void refusesAClientThatTrustsTheNodeButLacksItsKey(@TempDir Path files) throws Exception {
		NodeCertificates other = NodeCertificates.make(files);
		try (DqliteNode node = start();
				SSLSocket member = (SSLSocket) this.secret.forNode(null)
					.sslContext()
					.get()
					.getSocketFactory()
					.createSocket(InetAddress.getLoopbackAddress(), NodeAddress.parse(node.address()).port())) {
			assertThat(member.getSession().getProtocol()).isEqualTo("TLSv1.3");
			Path trusted = Files.writeString(files.resolve("trusted.pem"),
					Pem.block("CERTIFICATE", member.getSession().getPeerCertificates()[0].getEncoded()));
			String url = url(node) + "?sslVerifyHostName=false&sslRootCert=" + trusted;
			for (String own : List.of("", "&sslCert=" + other.cert("node") + "&sslKey=" + other.key("node"))) {
				assertThatThrownBy(() -> DriverManager.getConnection(url + own))
					.hasMessageContaining("requires a certificate that it accepts");
			}
		}
	}

	@Test
	void servesMembersBesideSilentConnectionsAndJunk() throws Exception {
		List<Socket> strangers = new ArrayList<>();
		Random random = new Random(1);
		try (DqliteNode node = start();
				Connection before = DriverManager.getConnection(url(node), "", this.secret.text())) {
			for (int i = 0; i < 300; i++) {
				Socket socket = new Socket(InetAddress.getLoopbackAddress(), NodeAddress.parse(node.address()).port());
				strangers.add(socket);
				byte[] junk = new byte[100];
				random.nextBytes(junk);
				junk[0] = (i % 3 == 1) ? 22 : junk[0];
				socket.getOutputStream().write(junk, 0, (i % 3 == 0) ? 0 : junk.length);
			}
			try (Connection after = DriverManager.getConnection(url(node), "", this.secret.text())) {
				assertThat(after.isValid(30)).isTrue();
				assertThat(before.isValid(30)).isTrue();
			}
		}
		finally {
			for (Socket socket : strangers) {
				socket.close();
			}
		}
	}

	private DqliteNode start() throws Exception {
		DqliteNode node = DqliteNode.builder(this.directory).tls(this.secret.forNode(null)).start();
		// so that the clients use TLS, like those of another process
		LocalNodes.onPort(NodeAddress.parse(node.address()).port()).forEach(LocalNodes::remove);
		return node;
	}

	private static String url(DqliteNode node) {
		return "jdbc:dqlite://" + node.address() + "/app";
	}

}
