package io.github.dqlite4j.node;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;

import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsContext;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.internal.tls.NodeCertificates;
import io.github.dqlite4j.protocol.FrameWriter;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for certificates that expire while the JDK could still resume their sessions.
 */
@Tag("slow")
class ExpiredCertificateTests {

	private static final String[] FOR_NODES = { "ip:127.0.0.1", "serverAuth", "clientAuth", "seconds:20" };

	@TempDir
	private Path directory;

	private NodeCertificates certificates;

	@BeforeEach
	void makeCertificates() throws Exception {
		this.certificates = NodeCertificates.make(this.directory);
	}

	/**
	 * The client checks nothing itself. With an application's context, the node relays.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void nodeRefusesAResumedSession(boolean hasOwnContext) throws Exception {
		TlsOptions files = this.certificates.options("node", "root");
		try (DqliteNode node = start(hasOwnContext ? TlsOptions.of(new TlsContext(files).get()) : files)) {
			this.certificates.issue("brief", "root", FOR_NODES);
			ClientTls client = new ClientTls(this.certificates.options("brief", "root"));
			assertThat(isAnswered(client, node)).isTrue();
			awaitExpiry();
			for (int i = 0; i < 3; i++) {
				assertThat(isAnswered(client, node)).isFalse();
			}
		}
	}

	@Test
	void driverRefusesAResumedSessionAndSaysWhy() throws Exception {
		this.certificates.issue("brief", "root", FOR_NODES);
		try (DqliteNode node = start(this.certificates.options("brief", "root"))) {
			String url = "jdbc:dqlite://" + node.address() + "/app" + this.certificates.url("node", "root");
			try (Connection open = DriverManager.getConnection(url)) {
				assertThat(Sql.number(url, "SELECT 1")).isOne();
				awaitExpiry();
				for (int i = 0; i < 3; i++) {
					assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.number(url, "SELECT 1"))
						.withMessageMatching("(?s).*(has expired at|NotAfter).*");
				}
				assertThat(Sql.number(open, "SELECT 1")).isOne();
			}
		}
	}

	private DqliteNode start(TlsOptions tls) throws IOException {
		return DqliteNode.builder(this.directory.resolve("data")).diskReserve(0).tls(tls).start();
	}

	private void awaitExpiry() throws Exception {
		Instant end = this.certificates.material("brief", "root").chain().get(0).getNotAfter().toInstant();
		Awaiting.until("the certificate has expired", () -> Instant.now().isAfter(end.plusSeconds(1)));
	}

	private static boolean isAnswered(ClientTls client, DqliteNode node) {
		NodeAddress address = NodeAddress.parse(node.address());
		try (SSLSocket socket = client.secure(new Socket(address.host(), address.port()), address.host(),
				address.port())) {
			FrameWriter request = new FrameWriter(1024);
			request.appendHandshake();
			request.append(Request.leader());
			request.flushTo(socket.getOutputStream());
			return socket.getInputStream().read() >= 0;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
