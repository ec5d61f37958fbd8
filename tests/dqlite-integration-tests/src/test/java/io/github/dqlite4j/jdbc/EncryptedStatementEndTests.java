package io.github.dqlite4j.jdbc;

import java.nio.file.Path;
import java.util.UUID;

import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.TestCertificates;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests for the end of statements behind the node's TLS.
 */
@Tag("slow")
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development")
class EncryptedStatementEndTests extends AbstractStatementEndTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static TlsOptions tls;

	private static String address;

	private final String database = "db" + UUID.randomUUID().toString().substring(0, 8);

	@BeforeAll
	static void startNode(@TempDir Path directory) throws Exception {
		TestCertificates certificates = new TestCertificates(directory).authority("root")
			.issue("node", "root", "ip:127.0.0.1", "serverAuth", "clientAuth");
		tls = TlsOptions.of(certificates.cert("root"), certificates.cert("node"), certificates.key("node"));
		address = nodes.tls(tls).single().address();
	}

	@Override
	String url() {
		return "jdbc:dqlite://" + address + "/" + this.database + "?sslRootCert=" + tls.rootCert() + "&sslCert="
				+ tls.cert() + "&sslKey=" + tls.key() + "&";
	}

}
