package io.github.dqlite4j.spring.boot.autoconfigure.tls;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the messages about unusable SSL bundles. No resources may be left behind.
 */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class BundleFailureTests {

	private static final String PROPERTY = "The property is spring.datasource.dqlite.node.ssl.bundle, which is dqlite.";

	@TempDir
	static Path certificateDirectory;

	private static PemCertificates certificates;

	@TempDir
	Path directory;

	@RegisterExtension
	final TlsApplications applications = new TlsApplications();

	private CapturedOutput output;

	@BeforeAll
	static void makeCertificates() throws Exception {
		certificates = new PemCertificates(certificateDirectory).authority("root")
			.authority("other")
			.issue("node", "root", "ip:127.0.0.1")
			.issue("elsewhere", "root", "dns:elsewhere.example")
			.issue("expired", "root", "ip:127.0.0.1", "expired")
			.issue("server", "root", "ip:127.0.0.1", "serverAuth");
	}

	@BeforeEach
	void captureOutput(CapturedOutput output) {
		this.output = output;
	}

	@Test
	void missingBundle() {
		assertThat(report(certificates.bundle("dqlite", "node", "root"), "node.ssl.bundle=dqlit")).contains(
				"spring.datasource.dqlite.node.ssl.bundle is dqlit, but there is no SSL bundle with this name. The bundles are [dqlite].")
			.contains("Configure it under spring.ssl.bundle.pem.dqlit, or correct the name.");
	}

	@Test
	void missingBundleOfThePool() {
		assertThat(report(List.of(), "nodes=10.0.0.1", "ssl.bundle=dqlite")).contains(
				"spring.datasource.dqlite.ssl.bundle is dqlite, but there is no SSL bundle with this name. The bundles are [].");
	}

	@Test
	void certificateForAnotherHost() {
		assertThat(report(certificates.bundle("dqlite", "elsewhere", "root"), "node.ssl.bundle=dqlite"))
			.contains("its certificate was rejected: No subject alternative names matching IP address 127.0.0.1")
			.contains(PROPERTY);
	}

	@Test
	void expiredCertificate() {
		assertThat(report(certificates.bundle("dqlite", "expired", "root"), "node.ssl.bundle=dqlite"))
			.contains("its certificate was rejected: NotAfter")
			.contains(PROPERTY);
	}

	@Test
	void certificateOnlyForServers() {
		assertThat(report(certificates.bundle("dqlite", "server", "root"), "node.ssl.bundle=dqlite"))
			.contains("Extended key usage does not permit use for TLS client authentication")
			.contains(PROPERTY);
	}

	@Test
	void certificateOfAnUntrustedAuthority() {
		assertThat(report(certificates.bundle("dqlite", "node", "other"), "node.ssl.bundle=dqlite"))
			.contains("its certificate was rejected: unable to find valid certification path")
			.contains(PROPERTY);
	}

	@Test
	void certificateWithoutAPrivateKey() {
		assertThat(reportWithout("keystore.private-key")).contains(
				"spring.datasource.dqlite.node.ssl.bundle is dqlite, but this SSL bundle can't be used: its keystore contains"
						+ " a certificate but no private key: add the key file")
			.contains("Correct it under spring.ssl.bundle.pem.dqlite");
	}

	@Test
	void missingCertificate() {
		assertThat(reportWithout("keystore")).contains("a node needs a certificate and its private key");
	}

	@Test
	void missingAuthorities() {
		assertThat(reportWithout("truststore")).contains("a node needs to know which clients to trust");
	}

	private String reportWithout(String part) {
		List<String> bundle = new ArrayList<>(certificates.bundle("dqlite", "node", "root"));
		bundle.removeIf((property) -> property.startsWith("spring.ssl.bundle.pem.dqlite." + part));
		return report(bundle, "node.ssl.bundle=dqlite");
	}

	@Test
	void privateKeyOfAnotherCertificate() {
		List<String> bundle = new ArrayList<>(certificates.bundle("dqlite", "node", "root"));
		bundle.add("spring.ssl.bundle.pem.dqlite.keystore.private-key=" + certificates.key("elsewhere"));
		bundle.remove(1);
		assertThat(report(bundle, "node.ssl.bundle=dqlite"))
			.contains("the private key does not match the certificate of CN=node")
			.contains("use the key that the certificate was issued for");
	}

	@Test
	void missingFile() {
		List<String> bundle = new ArrayList<>(certificates.bundle("dqlite", "node", "root"));
		bundle.remove(0);
		bundle.add("spring.ssl.bundle.pem.dqlite.keystore.certificate=" + this.directory.resolve("none.pem"));
		assertThat(report(bundle, "node.ssl.bundle=dqlite"))
			.contains("spring.datasource.dqlite.node.ssl.bundle is dqlite")
			.contains(this.directory.resolve("none.pem").toString());
	}

	@Test
	void unsupportedOptions() {
		List<String> bundle = new ArrayList<>(certificates.bundle("dqlite", "node", "root"));
		bundle.add("spring.ssl.bundle.pem.dqlite.options.enabled-protocols=TLSv1.3");
		assertThat(report(bundle, "node.ssl.bundle=dqlite"))
			.contains("its options (ciphers, enabled-protocols) are not supported");
	}

	@Test
	void bundleOnlyForThePoolWithAnEmbeddedNode() {
		assertThat(report(certificates.bundle("dqlite", "node", "root"), "ssl.bundle=dqlite"))
			.contains("spring.datasource.dqlite.ssl.bundle is dqlite, but the application runs an embedded node, and"
					+ " spring.datasource.dqlite.node.ssl.bundle is not set.")
			.contains("Set only spring.datasource.dqlite.node.ssl.bundle");
	}

	@Test
	void urlWithItsOwnTlsSettings() {
		List<String> bundle = new ArrayList<>(certificates.bundle("dqlite", "node", "root"));
		bundle.add("spring.datasource.url=jdbc:dqlite://10.0.0.1/app?sslRootCert=" + certificates.certificate("root"));
		assertThat(report(bundle, "ssl.bundle=dqlite"))
			.contains("and spring.datasource.dqlite.ssl.bundle is dqlite, but only one of them can configure TLS")
			.contains("Remove the ssl keys from the URL");
	}

	@ParameterizedTest
	@ValueSource(strings = { "SSL = False", "sslTrustStore=trust.p12" })
	void urlWithOtherTlsSettings(String setting) {
		List<String> bundle = new ArrayList<>(certificates.bundle("dqlite", "node", "root"));
		bundle.add("spring.datasource.url=jdbc:dqlite://127.0.0.1:1/app?" + setting);
		assertThat(report(bundle, "ssl.bundle=dqlite")).contains("only one of them can configure TLS");
	}

	private String report(List<String> bundle, String... properties) {
		List<String> all = new ArrayList<>(List.of(properties));
		if (all.stream().noneMatch((property) -> property.startsWith("nodes="))) {
			all.add("node.data-dir=" + this.directory);
		}
		assertThatExceptionOfType(Exception.class)
			.isThrownBy(() -> this.applications.start(bundle, all.toArray(String[]::new)));
		assertThat(this.directory).isEmptyDirectory();
		String text = this.output.toString();
		assertThat(text).contains("APPLICATION FAILED TO START").doesNotContain("\tat org.springframework");
		return text.substring(text.indexOf("APPLICATION FAILED TO START"));
	}

}
