package io.github.dqlite4j.client.tls;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Pem}.
 */
class PemTests {

	@TempDir
	private Path directory;

	private X509Certificate certificate;

	private String key;

	@BeforeEach
	void makeCertificate() throws Exception {
		KeyMaterial material = SeededKey.of(new byte[32], "test");
		this.certificate = material.chain().get(0);
		this.key = Pem.block("PRIVATE KEY", material.key().getEncoded());
	}

	@Test
	void readsACertificateInDer() throws Exception {
		Path file = Files.write(this.directory.resolve("root.der"), this.certificate.getEncoded());
		assertThat(Pem.read("sslRootCert", file).certificates()).containsExactly(this.certificate);
	}

	@ParameterizedTest
	@ValueSource(strings = { "%1$s%1$s", "%2$s%1$s%1$s", "%1$s%2$s%1$s%2$s", "\uFEFF%1$s%1$s",
			"Bag Attributes\n  name: a-b\n%1$s\n\n# next\n%1$s\nthe end\n" })
	void readsAllCertificatesAmongKeysAndComments(String layout) throws Exception {
		String text = layout.formatted(Pem.block("CERTIFICATE", this.certificate.getEncoded()), this.key)
			.replace("\r", "");
		for (String lineEnd : new String[] { "\n", "\r\n", "\r", "\n\n", " \n", "\n  " }) {
			Path file = Files.writeString(this.directory.resolve("all.pem"), text.replace("\n", lineEnd));
			assertThat(Pem.read("sslCert", file).certificates()).containsExactly(this.certificate, this.certificate);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "to be done", "%s" })
	void refusesAFileWithoutACertificate(String layout) {
		assertThatExceptionOfType(TlsException.class)
			.isThrownBy(() -> new Pem("sslCert=a.pem", layout.formatted(this.key)).certificates())
			.withMessageContainingAll("sslCert=a.pem can't be used", "certificates in PEM or DER");
	}

}
