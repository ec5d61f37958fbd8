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
	void hidesPassword() {
		assertThat(new TlsOptions(null, null, this.file, this.file, new Password("three"), false)).asString()
			.contains("key=" + this.file, "keyPassword=***")
			.doesNotContain("three");
	}

}
