package io.github.dqlite4j.jdbc.tls;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.TlsProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for encrypted connections.
 */
@ExtendWith(CertificatesExtension.class)
@Timeout(120)
@Tag("slow")
class TlsConnectionTests {

	private static final int ALERT = 21;

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private final Certificates certificates;

	private TlsProxy proxy;

	TlsConnectionTests(Certificates certificates) {
		this.certificates = certificates;
	}

	@BeforeEach
	void startProxy() throws Exception {
		this.proxy = TlsProxy.tls(node.address(), this.certificates.server("server", null));
	}

	@AfterEach
	void stopProxy() {
		this.proxy.close();
	}

	private Connection connect(String options) throws SQLException {
		return Sql.connect(this.proxy.address(), options);
	}

	private String root() {
		return "sslRootCert=" + this.certificates.cert("root");
	}

	@Test
	void connectsWithATrustedAuthority() throws SQLException {
		try (Connection connection = connect("ssl=true&" + root())) {
			assertThat(Sql.one(connection)).isEqualTo(1);
			assertThat(connection.isValid(5)).isTrue();
		}
	}

	@Test
	void anyTlsOptionEnablesTls() throws SQLException {
		try (Connection connection = connect(root())) {
			assertThat(Sql.one(connection)).isEqualTo(1);
			assertThat(connection.getMetaData().getURL()).contains("?ssl=true&sslRootCert=");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "TLSv1.2", "TLSv1.3" })
	void transfersLargeValues(String protocol) throws SQLException {
		this.proxy.protocol(protocol);
		byte[] large = new byte[3_000_000];
		new Random(1).nextBytes(large);
		try (Connection connection = connect(root());
				PreparedStatement select = connection.prepareStatement("SELECT CAST(? AS BLOB)")) {
			select.setBytes(1, large);
			try (ResultSet result = select.executeQuery()) {
				assertThat(result.next()).isTrue();
				assertThat(result.getBytes(1)).isEqualTo(large);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "TLSv1.2", "TLSv1.3" })
	void presentsAClientCertificate(String protocol) throws SQLException {
		this.proxy.needClient().protocol(protocol);
		try (Connection connection = connect(root() + "&sslCert=" + this.certificates.cert("client") + "&sslKey="
				+ this.certificates.key("client"))) {
			assertThat(Sql.one(connection)).isEqualTo(1);
		}
	}

	@Test
	void dataSourceAcceptsAnSslContext() throws Exception {
		DqliteDataSource dataSource = new DqliteDataSource();
		dataSource.setSslContext(this.certificates.client("root"));
		dataSource.setUrl("jdbc:dqlite://" + this.proxy.address() + "/app");
		try (Connection connection = dataSource.getConnection()) {
			assertThat(Sql.one(connection)).isEqualTo(1);
			assertThat(connection.getMetaData().getURL()).endsWith("/app?ssl=true");
		}
		dataSource.setSslContext(null);
		assertThat(dataSource.getUrl()).endsWith("/app");
	}

	@Test
	void dataSourceRejectsAnSslContextWithFiles() throws Exception {
		DqliteDataSource dataSource = new DqliteDataSource();
		dataSource.setUrl(Sql.url(this.proxy.address(), root()));
		var context = this.certificates.client("root");
		assertThatIllegalArgumentException().isThrownBy(() -> dataSource.setSslContext(context))
			.withMessageContaining("remove one of them");
	}

	@Test
	void replacesABrokenConnection() throws SQLException {
		try (Connection connection = connect(root())) {
			assertThat(Sql.one(connection)).isEqualTo(1);
			this.proxy.cut();
			assertThat(Sql.one(connection)).isEqualTo(1);
		}
	}

	@Test
	void closingSendsAnAlert() throws Exception {
		this.proxy.protocol("TLSv1.2");
		try (TlsProxy witness = TlsProxy.plain(this.proxy.address())) {
			Sql.connect(witness.address(), root()).close();
			Awaiting.until("the proxy has received an alert", () -> witness.lastRecordType() == ALERT);
		}
	}

	@Test
	void abortsABlockedWrite() throws Exception {
		Connection connection = connect(root() + "&readTimeout=0");
		try {
			this.proxy.stall();
			FutureTask<SQLException> writing = new FutureTask<>(
					() -> catchThrowableOfType(SQLException.class, () -> write(connection, new byte[20_000_000])));
			Thread writer = new Thread(writing);
			writer.setDaemon(true);
			writer.start();
			awaitWrite(writer);
			connection.abort(Runnable::run);
			assertThat((Throwable) writing.get(30, TimeUnit.SECONDS)).isInstanceOf(SQLException.class);
		}
		finally {
			connection.abort(Runnable::run);
		}
	}

	private static void write(Connection connection, byte[] value) throws SQLException {
		try (PreparedStatement select = connection.prepareStatement("SELECT length(?)")) {
			select.setBytes(1, value);
			select.executeQuery();
		}
	}

	private static void awaitWrite(Thread thread) {
		Awaiting.until("the thread is writing", () -> Arrays.stream(thread.getStackTrace())
			.anyMatch((frame) -> frame.getClassName().contains("SSLSocketOutputRecord")));
	}

	@Test
	void readsALargeResult() throws SQLException {
		String rows = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20000) "
				+ "SELECT i, hex(randomblob(50)) FROM n";
		try (Connection connection = connect(root());
				Statement statement = connection.createStatement();
				ResultSet result = statement.executeQuery(rows)) {
			int count = 0;
			while (result.next()) {
				count++;
			}
			assertThat(count).isEqualTo(20_000);
		}
	}

	@Test
	void handshakeTimesOut() throws Exception {
		try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.connect("127.0.0.1:" + silent.getLocalPort(),
						root() + "&connectTimeout=300ms&leaderTimeout=5s"))
				.withMessageContaining("did not answer in time")
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("08001"));
		}
	}

}
