package io.github.dqlite4j.jdbc.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientConnectionException;

import javax.net.ssl.X509TrustManager;

import io.github.dqlite4j.client.leader.NoLeaderException;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.TlsProxy;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for the messages about failed handshakes. The leader timeout is an hour, so these
 * tests fail if the driver retries.
 */
@ExtendWith(CertificatesExtension.class)
@Timeout(120)
@Tag("slow")
class TlsFailureTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private final Certificates certificates;

	TlsFailureTests(Certificates certificates) {
		this.certificates = certificates;
	}

	private TlsProxy proxy(String certificate) throws Exception {
		return TlsProxy.tls(node.address(), this.certificates.server(certificate, null));
	}

	private String root() {
		return "sslRootCert=" + this.certificates.cert("root");
	}

	private static String failure(String address, String options) {
		return failure(
				() -> Sql.connect(address, options.isEmpty() ? Sql.ENDLESS : options + "&" + Sql.ENDLESS).close());
	}

	private static String failure(ThrowingCallable connecting) {
		SQLException ex = catchThrowableOfType(SQLException.class, connecting);
		assertThat((Throwable) ex).isInstanceOf(SQLNonTransientConnectionException.class)
			.hasMessageContaining("a retry would not help")
			.hasCauseInstanceOf(NoLeaderException.class);
		assertThat(ex.getSQLState()).isEqualTo("08001");
		assertThat(((NoLeaderException) ex.getCause()).reasons()).hasSize(1);
		return ((NoLeaderException) ex.getCause()).reasons().values().iterator().next();
	}

	@ParameterizedTest
	@CsvSource({ "strange, unable to find valid certification path", "forged, Signature does not match",
			"elsewhere, No subject alternative names matching IP address 127.0.0.1", "expired, NotAfter",
			"early, NotBefore" })
	void rejectsTheServerCertificate(String certificate, String reason) throws Exception {
		try (TlsProxy proxy = proxy(certificate)) {
			assertThat(failure(proxy.address(), root())).startsWith("its certificate was rejected: " + reason);
		}
	}

	@Test
	void rejectsAnAuthorityUnknownToTheJvm() throws Exception {
		try (TlsProxy proxy = proxy("server")) {
			assertThat(failure(proxy.address(), "ssl=true"))
				.startsWith("its certificate was rejected: unable to find valid certification path");
		}
	}

	@Test
	void acceptsAnotherHostNameOnRequest() throws Exception {
		try (TlsProxy proxy = proxy("elsewhere");
				var connection = Sql.connect(proxy.address(), root() + "&sslVerifyHostName=false")) {
			assertThat(Sql.one(connection)).isEqualTo(1);
		}
	}

	@Test
	void verifiesTheAuthorityWithoutTheHostName() throws Exception {
		try (TlsProxy proxy = proxy("strange")) {
			assertThat(failure(proxy.address(), root() + "&sslVerifyHostName=false"))
				.startsWith("its certificate was rejected: unable to find valid certification path");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "TLSv1.2", "TLSv1.3" })
	void reportsAMissingClientCertificate(String protocol) throws Exception {
		try (TlsProxy proxy = proxy("server").needClient().protocol(protocol)) {
			assertThat(failure(proxy.address(), root())).startsWith("requires a certificate that it accepts")
				.contains("set sslCert and sslKey");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "TLSv1.2", "TLSv1.3" })
	void reportsARejectedClientCertificate(String protocol) throws Exception {
		try (TlsProxy proxy = TlsProxy
			.tls(node.address(), this.certificates.server("server", new RejectingTrustManager()))
			.needClient()
			.protocol(protocol)) {
			assertThat(
					failure(proxy.address(),
							root() + "&sslCert=" + this.certificates.cert("client") + "&sslKey="
									+ this.certificates.key("client")))
				.startsWith("requires a certificate that it accepts");
		}
	}

	@Test
	void reportsThatTheServerUsesTls() throws Exception {
		try (TlsProxy proxy = proxy("server")) {
			assertThat(failure(proxy.address(), "")).startsWith("uses TLS: give the secret");
		}
	}

	@Test
	void reportsThatTheServerDoesNotUseTls() throws Exception {
		try (ServerSocket other = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
			Thread greeter = new Thread(() -> greet(other));
			greeter.setDaemon(true);
			greeter.start();
			assertThat(failure("127.0.0.1:" + other.getLocalPort(), root())).startsWith("does not use TLS");
		}
	}

	private static void greet(ServerSocket listener) {
		try {
			while (true) {
				try (Socket client = listener.accept()) {
					client.getOutputStream().write("SSH-2.0-Other\r\n".getBytes(StandardCharsets.US_ASCII));
					client.getInputStream().read();
				}
			}
		}
		catch (IOException ex) {
			// the test is over
		}
	}

	@Test
	void closedHandshakeIsTransient() throws Exception {
		try (ServerSocket closing = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
			Thread closer = new Thread(() -> close(closing));
			closer.setDaemon(true);
			closer.start();
			assertThatExceptionOfType(SQLTransientConnectionException.class)
				.isThrownBy(() -> Sql.connect("127.0.0.1:" + closing.getLocalPort(), root() + "&leaderTimeout=5s"))
				.withMessageContaining("closed the connection during the TLS handshake");
		}
	}

	private static void close(ServerSocket listener) {
		while (!listener.isClosed()) {
			try (Socket client = listener.accept()) {
				client.getInputStream().read();
			}
			catch (IOException ex) {
				// a client that went away, or the test is over
			}
		}
	}

	@Test
	void waitsForUnavailableNodes() throws Exception {
		int vacant = FreePort.next();
		try (TlsProxy proxy = proxy("expired")) {
			assertThatExceptionOfType(SQLTransientConnectionException.class)
				.isThrownBy(() -> Sql.connect(proxy.address() + ",127.0.0.1:" + vacant, root() + "&leaderTimeout=5s")
					.close())
				.withMessageContaining("No leader was found within")
				.withMessageContaining("its certificate was rejected: NotAfter")
				.withMessageContaining("refused");
		}
	}

	/**
	 * Rejects every client.
	 */
	private static final class RejectingTrustManager implements X509TrustManager {

		@Override
		public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
			throw new CertificateException("refused");
		}

		@Override
		public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
			throw new CertificateException("refused");
		}

		@Override
		public X509Certificate[] getAcceptedIssuers() {
			return new X509Certificate[0];
		}

	}

}
