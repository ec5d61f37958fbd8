package io.github.dqlite4j.spring.boot.autoconfigure.tls;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the renewal of certificates while the application runs. Boot watches the
 * files of the bundle: the certificate {@code mine} and the trusted authorities
 * {@code roots}.
 */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class BundleReloadTests {

	@TempDir
	static Path certificateDirectory;

	private static PemCertificates certificates;

	@TempDir
	Path directory;

	@RegisterExtension
	final TlsApplications applications = new TlsApplications();

	@BeforeAll
	static void makeCertificates() throws Exception {
		certificates = new PemCertificates(certificateDirectory).authority("old")
			.authority("new")
			.issue("before", "old", "ip:127.0.0.1")
			.issue("after", "new", "ip:127.0.0.1")
			.issue("elsewhere", "old", "dns:elsewhere.example");
	}

	@BeforeEach
	void begin() throws Exception {
		certificates.replace("mine", "before");
		certificates.trust("roots", "old");
	}

	@Test
	void authorityIsReplacedWithoutARestart(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext application = start();
		JdbcTemplate jdbc = application.getBean(JdbcTemplate.class);
		jdbc.execute("CREATE TABLE note (text TEXT)");
		connect(application, "before", "old").close();
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> connect(application, "after", "old"));
		certificates.trust("roots", "old", "new");
		Awaiting.untilAsserted("the new authority is trusted", () -> connect(application, "after", "old").close());
		certificates.replace("mine", "after");
		Awaiting.untilAsserted("the new certificate is used", () -> connect(application, "after", "new").close());
		assertThat(output).contains("SSL bundle 'dqlite' was updated; new dqlite connections use");
		// to a node that only trusts the new authority, and to which this one connects
		ConfigurableApplicationContext second = this.applications.start(certificates.bundle("dqlite", "after", "new"),
				"node.ssl.bundle=dqlite", "node.data-dir=" + this.directory.resolve("second"),
				"node.join=" + address(application));
		second.getBean(JdbcTemplate.class).update("INSERT INTO note VALUES ('joined')");
		assertThat(TlsApplications.observe(second).members()).hasSize(2);
		application.getBean(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
		assertThat(jdbc.queryForObject("SELECT text FROM note", String.class)).isEqualTo("joined");
	}

	@Test
	void unusableCertificateIsIgnored(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext application = start();
		certificates.replaceKey("mine", "after");
		Awaiting.untilAsserted("the content is refused",
				() -> assertThat(output).contains("SSL bundle 'dqlite' was updated, but its new content can't be used")
					.contains("the private key does not match the certificate"));
		connect(application, "before", "old").close();
	}

	@Test
	void certificateThatOthersWouldRejectIsIgnored(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext application = start();
		certificates.replace("mine", "elsewhere");
		Awaiting.untilAsserted("the content is refused",
				() -> assertThat(output).contains("SSL bundle 'dqlite' was updated, but its new content can't be used")
					.contains("its certificate was rejected: No subject alternative names"));
		connect(application, "before", "old").close();
	}

	@Test
	void nodeInASeparateProcessIsRenewed() throws Exception {
		ConfigurableApplicationContext application = start("node.isolation=process");
		JdbcTemplate jdbc = application.getBean(JdbcTemplate.class);
		jdbc.execute("CREATE TABLE note (text TEXT)");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> connect(application, "after", "new"));
		certificates.trust("roots", "old", "new");
		certificates.replace("mine", "after");
		Awaiting.untilAsserted("the new certificate is used", () -> connect(application, "after", "new").close());
		application.getBean(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
		jdbc.update("INSERT INTO note VALUES ('encrypted')");
	}

	/**
	 * The files are no longer watched by the context that started the node.
	 */
	@Test
	void sharedNodeIsRenewedByTheRemainingContext() throws Exception {
		ConfigurableApplicationContext first = start();
		ConfigurableApplicationContext second = start();
		assertThat(address(second)).isEqualTo(address(first));
		this.applications.stop(first);
		certificates.trust("roots", "old", "new");
		certificates.replace("mine", "after");
		Awaiting.untilAsserted("the new certificate is used", () -> connect(second, "after", "new").close());
		assertThat(second.getBean(JdbcTemplate.class).queryForObject("SELECT 1", Integer.class)).isOne();
	}

	private ConfigurableApplicationContext start(String... more) {
		List<String> bundle = new ArrayList<>(certificates.bundle("dqlite", "mine", "roots"));
		bundle.add("spring.ssl.bundle.pem.dqlite.reload-on-update=true");
		bundle.add("spring.ssl.bundle.watch.file.quiet-period=100ms");
		List<String> properties = new ArrayList<>(List.of(more));
		properties.add("node.ssl.bundle=dqlite");
		properties.add("node.data-dir=" + this.directory.resolve("first"));
		return this.applications.start(bundle, properties.toArray(String[]::new));
	}

	/**
	 * Connect as a client that uses neither the pool nor the bundle.
	 * @param name the certificate to present
	 * @param authority the authority to trust
	 */
	private Connection connect(ConfigurableApplicationContext application, String name, String authority)
			throws SQLException {
		return DriverManager.getConnection(
				"jdbc:dqlite://" + address(application) + "/app?sslRootCert=" + certificates.certificate(authority)
						+ "&sslCert=" + certificates.certificate(name) + "&sslKey=" + certificates.key(name));
	}

	private static String address(ConfigurableApplicationContext application) {
		return application.getBean(LocalNode.class).address().toString();
	}

}
