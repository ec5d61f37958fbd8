package io.github.dqlite4j.client.tls;

import java.nio.file.Path;
import java.util.HexFormat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link ClusterSecret}.
 */
class ClusterSecretTests {

	private static final String SECRET = "dqsec1_000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f91267e8a";

	@Test
	void derivesTheKeyThatOpenSslComputes() throws Exception {
		SecretContext context = new SecretContext(SECRET);
		assertThat(HexFormat.of().formatHex(context.material().chain().get(0).getPublicKey().getEncoded()))
			.isEqualTo("302a300506032b65700321001ed01e21f8b5d9fdb5cfc13c16effcace24d14da1ba550fd770719c4f9ca51c6");
		assertThat(context.name()).isEqualTo("9b797478ad92970a.dqlite.invalid");
	}

	@Test
	void refusesEachMistypedCharacterWithoutShowingTheSecret() {
		for (int i = 0; i < SECRET.length(); i++) {
			String mistyped = SECRET.substring(0, i) + ((SECRET.charAt(i) != 'a') ? 'a' : 'z')
					+ SECRET.substring(i + 1);
			assertThatThrownBy(() -> ClusterSecret.parse(mistyped))
				.hasMessageContaining((i < 7) ? "does not begin" : "checksum")
				.hasMessageNotContaining("0405");
		}
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "", "plain", "${UNSET}", "my own", SECRET + "0", SECRET + ",", "plain,certificates," + SECRET })
	void refusesWhatIsNoSecret(String text) {
		assertThatThrownBy(() -> ClusterSecret.parse(text)).isInstanceOf(IllegalArgumentException.class);
	}

	@Test
	void acceptsCertificatesOnlyIfTheListSaysSo() {
		TlsOptions files = TlsOptions.of(Path.of("a"), Path.of("b"), Path.of("c"));
		assertThatThrownBy(() -> ClusterSecret.parse(SECRET).forNode(files)).hasMessageContaining("both set");
		assertThatThrownBy(() -> ClusterSecret.parse("certificates," + SECRET).forNode(null))
			.hasMessageContaining("none are set");
	}

	@Test
	void optionsAreEqualAndDoNotShowTheSecret() {
		assertThat(ClusterSecret.parse(SECRET).forNode(null))
			.isEqualTo(ClusterSecret.parse(SECRET + "\n").forNode(null))
			.asString()
			.doesNotContain("0001020304");
	}

}
