package io.github.dqlite4j.client.tls;

import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;

import javax.net.ssl.SSLContext;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class TlsOptionsTests {

	private final Path file = Path.of("file.pem");

	private static void assertRefused(ThrowingCallable creation, String... parts) {
		assertThatIllegalArgumentException().isThrownBy(creation).withMessageContainingAll(parts);
	}

	@Test
	void rejectsCertificateOrKeyAlone() {
		assertRefused(() -> new TlsOptions(null, null, this.file, null, null, true),
				"sslCert and sslKey belong together");
		assertRefused(() -> new TlsOptions(null, null, null, this.file, null, true),
				"sslCert and sslKey belong together");
	}

	@Test
	void rejectsPasswordWithoutKey() {
		assertRefused(() -> new TlsOptions(null, null, null, null, new Password("secret"), true),
				"sslKeyPassword is set without sslKey");
	}

	@Test
	void rejectsContextWithFiles() throws NoSuchAlgorithmException {
		SSLContext context = SSLContext.getDefault();
		assertRefused(() -> new TlsOptions(() -> context, this.file, null, null, null, true), "an SSLContext");
	}

	@Test
	void rejectsKeyStoresThatContradictOtherOptions() throws NoSuchAlgorithmException {
		Password password = new Password("secret");
		assertRefused(TlsOptions.builder().rootCert(this.file).trustStore(this.file)::build,
				"sslRootCert and sslTrustStore");
		assertRefused(TlsOptions.builder().cert(this.file).key(this.file).keyStore(this.file)::build,
				"sslCert and sslKeyStore");
		assertRefused(TlsOptions.builder().trustStorePassword(password)::build, "without sslTrustStore");
		assertRefused(TlsOptions.builder().keyStorePassword(password)::build, "without sslKeyStore");
		assertRefused(TlsOptions.builder().sslContext(SSLContext.getDefault()).keyStore(this.file)::build,
				"an SSLContext");
	}

	@Test
	void builderAndFactoriesCreateEqualOptions() throws NoSuchAlgorithmException {
		Path cert = Path.of("cert.pem");
		Path key = Path.of("key.pem");
		assertThat(TlsOptions.builder().cert(cert).key(key).rootCert(this.file).build())
			.isEqualTo(TlsOptions.of(this.file, cert, key));
		SSLContext context = SSLContext.getDefault();
		assertThat(TlsOptions.builder().sslContext(context).build()).isEqualTo(TlsOptions.of(context));
		assertThat(TlsOptions.of(context).sslContext().get()).isSameAs(context);
	}

	@Test
	void hidesPassword() {
		assertThat(new TlsOptions(null, null, this.file, this.file, new Password("three"), false)).asString()
			.contains("key=" + this.file, "keyPassword=***")
			.doesNotContain("three");
	}

}
