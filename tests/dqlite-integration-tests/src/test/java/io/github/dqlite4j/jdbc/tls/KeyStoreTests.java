package io.github.dqlite4j.jdbc.tls;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;

import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.TestCertificates;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for clients and nodes whose certificates are in key stores.
 */
@Timeout(120)
class KeyStoreTests {

	private static final String PASSWORD = "geheim";

	@TempDir
	private static Path directory;

	private static TestCertificates certificates;

	private static String trust;

	private static String identity;

	private static DqliteNode node;

	@BeforeAll
	static void start() throws Exception {
		certificates = new TestCertificates(directory).authority("root")
			.authority("other")
			.issue("node", "root", "ip:127.0.0.1")
			.issue("client", "root", "clientAuth")
			.issue("stranger", "other", "clientAuth");
		trust = trustStore(save(trusting("PKCS12", "root"), "trust.p12"));
		identity = keyStore(save(withKeys("PKCS12", PASSWORD, "client"), "client.p12"));
		String own = trust + "&" + keyStore(save(withKeys("JKS", PASSWORD, "node"), "node.jks"));
		node = DqliteNode.builder(directory.resolve("data")).tls(DqliteUrl.parse(Sql.url("db", own)).tls()).start();
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	private static String trustStore(Path file) {
		return "sslTrustStore=" + file + "&sslTrustStorePassword=" + PASSWORD;
	}

	private static String keyStore(Path file) {
		return "sslKeyStore=" + file + "&sslKeyStorePassword=" + PASSWORD;
	}

	private static KeyStore trusting(String type, String authority) throws Exception {
		KeyStore store = withKeys(type, PASSWORD);
		store.setCertificateEntry(authority, certificates.keys().getCertificate(authority));
		return store;
	}

	private static KeyStore withKeys(String type, String keyPassword, String... aliases) throws Exception {
		KeyStore store = KeyStore.getInstance(type);
		store.load(null, null);
		for (String alias : aliases) {
			store.setKeyEntry(alias, certificates.keys().getKey(alias, certificates.password()),
					keyPassword.toCharArray(), certificates.keys().getCertificateChain(alias));
		}
		return store;
	}

	private static Path save(KeyStore store, String name) throws Exception {
		Path file = directory.resolve(name);
		try (OutputStream out = Files.newOutputStream(file)) {
			store.store(out, PASSWORD.toCharArray());
		}
		return file;
	}

	private static void assertConnects(String options) throws SQLException {
		try (Connection connection = Sql.connect(node.address(), options)) {
			assertThat(Sql.one(connection)).isEqualTo(1);
			assertThat(connection.getMetaData().getURL()).contains("Store=").doesNotContain(PASSWORD);
		}
	}

	private static void assertRejected(String options, String... parts) {
		assertThatExceptionOfType(SQLNonTransientConnectionException.class)
			.isThrownBy(() -> Sql.connect(node.address(), options).close())
			.withMessageContainingAll(parts)
			.withMessageNotContaining(PASSWORD)
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("08001"));
	}

	@Test
	void connectsWithKeyStores() throws SQLException {
		assertConnects(trust + "&" + identity);
	}

	@Test
	void keyStoresAndPemFilesCanBeMixed() throws SQLException {
		assertConnects("sslRootCert=" + certificates.cert("root") + "&" + identity);
		assertConnects(trust + "&sslCert=" + certificates.cert("client") + "&sslKey=" + certificates.key("client"));
	}

	@Test
	void choosesTheKeyThatTheNodeAccepts() throws Exception {
		assertConnects(trust + "&" + keyStore(save(withKeys("JKS", PASSWORD, "stranger", "client"), "both.jks")));
	}

	@Test
	void keyMayHaveItsOwnPassword() throws Exception {
		String options = trust + "&" + keyStore(save(withKeys("JKS", "sesame", "client"), "own.jks"));
		assertRejected(options, "own.jks can't be used", "check sslKeyPassword");
		assertConnects(options + "&sslKeyPassword=sesame");
	}

	@Test
	void trustsOnlyTheAuthoritiesOfTheStore() throws Exception {
		assertRejected(trustStore(save(trusting("JKS", "other"), "other.jks")) + "&" + identity,
				"its certificate was rejected");
	}

	@Test
	void rejectsAWrongOrMissingPassword() {
		assertRejected(trust + "&" + identity + "2", "client.p12 can't be used", "check sslKeyStorePassword");
		assertRejected(trust + "2", "trust.p12 can't be used", "check sslTrustStorePassword");
		assertRejected("sslTrustStore=" + directory.resolve("trust.p12"), "set sslTrustStorePassword");
	}

	@Test
	void rejectsAFileWithOtherContent() throws Exception {
		assertRejected(trustStore(certificates.cert("root")), "is not a key store", "sslRootCert");
		assertRejected(trustStore(directory.resolve("missing.p12")), "missing.p12 can't be read");
		assertRejected(trustStore(save(withKeys("JKS", PASSWORD), "empty.jks")), "has no certificate");
		assertRejected(keyStore(directory.resolve("trust.p12")), "has no private key");
	}

	@Test
	void newConnectionsUseARenewedStore() throws Exception {
		Path file = save(trusting("JKS", "root"), "renewed.jks");
		Files.setLastModifiedTime(file, FileTime.fromMillis(0));
		String options = "leaderTimeout=20s&" + trustStore(file) + "&" + identity;
		try (Connection first = Sql.connect(node.address(), options)) {
			save(trusting("JKS", "other"), "renewed.jks");
			assertRejected(options, "its certificate was rejected");
			assertThat(Sql.one(first)).isEqualTo(1);
		}
	}

}
