package io.github.dqlite4j.client.tls;

import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;

import io.github.dqlite4j.client.internal.ReaderId;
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

	private static final String TOKEN = "dqread1_ann_00000000000000019b797478ad92970a6098cf147ee1e33e972d1654356ee3add236"
			+ "7952e7ed4f60aaf20097a055167365267d054ae66919cbdad8d76baa2fc3864592f527de7d7fdffee4f650a8924e332e83e6";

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
	@ValueSource(strings = { "", "certificates", "plain,plain", "plain,", "plain,certificates", "${UNSET}", "my own",
			SECRET + "0", SECRET + ",", "plain,certificates," + SECRET })
	void refusesWhatIsNoSecret(String text) {
		assertThatThrownBy(() -> ClusterSecret.parse(text)).isInstanceOf(IllegalArgumentException.class);
	}

	@ParameterizedTest
	@ValueSource(strings = { "\uFEFF%s\r\n", "\"%s\"", "'%s'", "\uFEFF \"%s\"\n", "\u00EF\u00BB\u00BF%s",
			"\uFFFD\uFFFD\uFFFD%s" })
	void namesAByteOrderMarkAndQuotesWithoutShowingTheSecret(String saved) {
		for (String text : List.of(SECRET, TOKEN, "plain," + SECRET, "plain")) {
			assertThatThrownBy(() -> ClusterSecret.parse(saved.formatted(text)))
				.hasMessageContainingAll("U+%04X".formatted((int) saved.charAt(0)), "quotes", "byte order mark")
				.hasMessageNotContaining("0405")
				.hasMessageNotContaining("9b79");
		}
	}

	@Test
	void ignoresSpacesAndLineEnds() {
		assertThat(ClusterSecret.parse(" plain, " + SECRET + "\r\n").text()).isEqualTo("plain," + SECRET);
	}

	@Test
	void clientWithTheWordPlainConnectsInPlainText() {
		assertThat(ClusterSecret.parse("plain").forClient(null)).isNull();
	}

	@Test
	void acceptsCertificatesOnlyIfTheListSaysSo() {
		TlsOptions files = TlsOptions.of(Path.of("a"), Path.of("b"), Path.of("c"));
		assertThatThrownBy(() -> ClusterSecret.parse(SECRET).forNode(files)).hasMessageContaining("both set");
		assertThatThrownBy(() -> ClusterSecret.parse("certificates," + SECRET).forNode(null))
			.hasMessageContaining("none are set");
	}

	@Test
	void tokenIsCheckedHiddenAndUselessForANode() {
		String token = new SecretContext(SECRET).tokenOf(new ReaderId("a.n-n_", -1));
		assertThat(ClusterSecret.redact("ann:" + token + "@host")).isEqualTo("ann:***@host");
		assertThatThrownBy(() -> ClusterSecret.parse(token).forNode(null))
			.hasMessageContaining("a node needs the secret");
		assertThatThrownBy(() -> ClusterSecret.parse("plain," + token)).hasMessageContaining("alone");
		for (int i = ReaderToken.PREFIX.length(); i < token.length(); i++) {
			String mistyped = token.substring(0, i) + ((token.charAt(i) != 'a') ? 'a' : 'b') + token.substring(i + 1);
			assertThatThrownBy(() -> ClusterSecret.parse(mistyped))
				.hasMessage("the reader's token is mistyped or incomplete: copy it again");
		}
	}

	@Test
	void tokenKeepsItsFormat() {
		assertThat(new SecretContext(SECRET).tokenOf(new ReaderId("ann", 1))).isEqualTo(TOKEN);
	}

	@Test
	void keyOfATokenIsThatOfNoNodeAndNoOtherReader() throws Exception {
		SecretContext node = new SecretContext(SECRET);
		ReaderToken token = new ReaderToken(TOKEN);
		byte[] seed = HexFormat.of().parseHex(TOKEN, TOKEN.length() - 72, TOKEN.length() - 8);
		assertThat(node.readerOf(SeededKey.of(seed, "ann 1").chain().get(0))).isEqualTo(new ReaderId("ann", 1));
		for (String subject : List.of("ann 1", "ann 2", "bob 1", "dqlite secret")) {
			X509Certificate[] chain = { SeededKey.of(seed, subject).chain().get(0) };
			for (KeyContext client : List.of(node, token)) {
				assertThatThrownBy(() -> client.trust().checkServerTrusted(chain, ""))
					.isInstanceOf(CertificateException.class);
			}
			if (!subject.equals("ann 1")) {
				assertThatThrownBy(() -> node.trust().checkClientTrusted(chain, ""))
					.isInstanceOf(CertificateException.class);
			}
		}
	}

	@Test
	void optionsAreEqualAndDoNotShowTheSecret() {
		assertThat(ClusterSecret.parse(SECRET).forNode(null))
			.isEqualTo(ClusterSecret.parse(SECRET + "\n").forNode(null))
			.asString()
			.doesNotContain("0001020304");
	}

}
