package io.github.dqlite4j.node;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.tls.NodeCertificates;
import io.github.dqlite4j.node.internal.transport.RestoreNotice;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for rejected certificates. Both the client and the log of the node report the
 * reason.
 */
@Tag("slow")
class TlsRefusalTests {

	@TempDir
	private static Path certificateDirectory;

	private static NodeCertificates certificates;

	@TempDir
	private Path directory;

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.node.internal.tls");

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	@BeforeAll
	static void makeCertificates() throws Exception {
		certificates = NodeCertificates.make(certificateDirectory);
		certificates.issue("expired", "root", "ip:127.0.0.1", "expired");
		certificates.issue("elsewhere", "root", "dns:elsewhere.example");
		certificates.issue("server", "root", "ip:127.0.0.1", "serverAuth");
		certificates.issue("strange", "other", "ip:127.0.0.1");
	}

	@BeforeEach
	void listen() {
		this.log.start();
		this.logger.addAppender(this.log);
	}

	@AfterEach
	void stopListening() {
		this.logger.detachAppender(this.log);
	}

	@Test
	void refusesAClientInPlainText() throws Exception {
		refuse("127.0.0.1", "", "uses TLS: give the secret", "does not use TLS");
	}

	@Test
	void questionOfAJoiningNodeIsNoRefusal() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory).tls(certificates.options("node", "root")).start()) {
			assertThat(RestoreNotice.isAt(NodeAddress.parse(node.address()))).isFalse();
		}
		assertThat(messages()).doesNotContain("does not use TLS");
	}

	@Test
	void refusesAClientWithoutCertificate() throws Exception {
		refuse("127.0.0.1", "?sslRootCert=" + certificates.cert("root"), "requires a certificate that it accepts",
				"sent no certificate");
	}

	@Test
	void refusesAClientOfAnotherAuthority() throws Exception {
		refuse("127.0.0.1", certificates.url("strange", "root"), "requires a certificate that it accepts",
				"its certificate was rejected: unable to find valid certification path");
	}

	@Test
	void refusesAnExpiredClientCertificate() throws Exception {
		refuse("127.0.0.1", certificates.url("expired", "root"), "requires a certificate that it accepts",
				"its certificate was rejected: NotAfter");
	}

	@Test
	void refusesAClientCertificateForServersOnly() throws Exception {
		refuse("127.0.0.1", certificates.url("server", "root"), "requires a certificate that it accepts",
				"Extended key usage does not permit use for TLS client authentication");
	}

	@Test
	void logsAClientThatTrustsAnotherAuthority() throws Exception {
		refuse("127.0.0.1", certificates.url("node", "other"),
				"its certificate was rejected: unable to find valid certification path",
				"requires a certificate that it accepts");
	}

	@Test
	void refusesAHostNameThatIsNotInTheCertificate() throws Exception {
		refuse("127.0.0.2", certificates.url("node", "root"),
				"No subject alternative names matching IP address 127.0.0.2", "requires a certificate that it accepts");
	}

	private void refuse(String host, String url, String clientMessage, String logMessage) throws Exception {
		String address = FreePort.address();
		try (DqliteNode node = DqliteNode.builder(this.directory.resolve("node"))
			.address(address)
			.bind(address.replace("127.0.0.1", host))
			.tls(certificates.options("node", "root"))
			.start()) {
			String dialled = node.address().replace("127.0.0.1", host);
			Awaiting.until("the log says why", () -> {
				// a client may reset the connection before its alert arrives
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> DriverManager.getConnection("jdbc:dqlite://" + dialled + "/app" + url))
					.withMessageContaining(clientMessage);
				return messages().contains(logMessage);
			});
		}
	}

	private String messages() {
		return List.copyOf(this.log.list).stream().map(ILoggingEvent::getFormattedMessage).toList().toString();
	}

	@Test
	void nodeOfAnotherAuthorityDoesNotJoin() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory.resolve("node"))
			.tls(certificates.options("node", "root"))
			.start()) {
			assertThatExceptionOfType(NodeStartException.class)
				.isThrownBy(() -> DqliteNode.builder(this.directory.resolve("joiner"))
					.join(List.of(node.address()))
					.joinTimeout(Duration.ofSeconds(5))
					.tls(certificates.options("strange", "other"))
					.start())
				.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(Reason.JOIN_FAILED))
				.withMessageContaining("its certificate was rejected: unable to find valid certification path");
		}
	}

	@Test
	void nodeInPlainTextDoesNotJoin() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory.resolve("node"))
			.tls(certificates.options("node", "root"))
			.start()) {
			assertThatExceptionOfType(NodeStartException.class)
				.isThrownBy(() -> DqliteNode.builder(this.directory.resolve("joiner"))
					.join(List.of(node.address()))
					.joinTimeout(Duration.ofSeconds(5))
					.start())
				.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(Reason.JOIN_FAILED));
			Awaiting.until("the log says why", () -> messages().contains("does not use TLS"));
		}
	}

	@Test
	void refusesACertificateForAnotherHost() {
		refuseToStart(certificates.options("elsewhere", "root"),
				"No subject alternative names matching IP address 127.0.0.1");
	}

	@Test
	void refusesAnExpiredCertificate() {
		refuseToStart(certificates.options("expired", "root"), "its certificate was rejected: NotAfter");
	}

	@Test
	void refusesACertificateForServersOnly() {
		refuseToStart(certificates.options("server", "root"),
				"Extended key usage does not permit use for TLS client authentication");
	}

	@Test
	void refusesACertificateOfAnUntrustedAuthority() {
		refuseToStart(certificates.options("node", "other"),
				"its certificate was rejected: unable to find valid certification path");
	}

	@Test
	void refusesToTrustAllAuthoritiesOfTheJvm() {
		refuseToStart(new TlsOptions(null, null, certificates.cert("node"), certificates.key("node"), null, true),
				"a trusted authority for the certificates of its clients");
	}

	private void refuseToStart(TlsOptions tls, String why) {
		Path unused = this.directory.resolve("unused");
		assertThatExceptionOfType(NodeStartException.class)
			.isThrownBy(() -> DqliteNode.builder(unused).tls(tls).start())
			.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(Reason.TLS_NOT_USABLE))
			.withMessageContaining(why);
		assertThat(unused).doesNotExist();
	}

}
