package io.github.dqlite4j.jdbc;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.tls.TlsOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for the TLS options of a URL, and for hiding passwords.
 */
class DqliteUrlTlsTests {

	private static final String BASE = "jdbc:dqlite://host:9001/app";

	private static final String SECRET = "geheim";

	@TempDir
	private Path directory;

	private Path file;

	@BeforeEach
	void setFile() {
		this.file = this.directory.resolve("key & trust#1.pem");
	}

	private String encodedFile() {
		return this.directory + "/key%20%26%20trust%231.pem";
	}

	private static TlsOptions parse(String query) {
		TlsOptions tls = DqliteUrl.parse(BASE + query).tls();
		assertThat(tls).isNotNull();
		return tls;
	}

	@Test
	void tlsIsDisabledByDefault() {
		assertThat(DqliteUrl.parse(BASE).tls()).isNull();
		assertThat(DqliteUrl.parse(BASE + "?ssl=false").tls()).isNull();
	}

	@Test
	void anySslOptionEnablesTls() {
		assertThat(parse("?ssl=true").verifyHostName()).isTrue();
		assertThat(parse("?sslVerifyHostName=false").verifyHostName()).isFalse();
		assertThat(parse("?sslRootCert=" + encodedFile()).rootCert()).isEqualTo(this.file);
	}

	@Test
	void contradictionsAreRejectedInAnyOrder() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> DqliteUrl.parse(BASE + "?ssl=false&sslRootCert=" + encodedFile()))
			.withMessageContaining("ssl=false is set together with other ssl options");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> DqliteUrl.parse(BASE + "?sslRootCert=" + encodedFile() + "&ssl=false"))
			.withMessageContaining("ssl=false is set together with other ssl options");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> DqliteUrl.parse(BASE + "?sslVerifyHostName=false&ssl=false"))
			.withMessageContaining("ssl=false is set together with other ssl options");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ssl=yes", "sslVerifyHostName=", "sslRootCert=", "sslRootCert=a%00b" })
	void invalidValueIsReportedWithItsKey(String pair) {
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse(BASE + "?" + pair))
			.withMessageContaining(pair.substring(0, pair.indexOf('=') + 1));
	}

	@ParameterizedTest
	@ValueSource(strings = { "%", "%2", "%zz", "%ff" })
	void invalidEncodingIsRejected(String value) {
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse(BASE + "?sslKeyPassword=" + value))
			.withMessageContaining("the value of sslKeyPassword is not percent-encoded UTF-8");
	}

	@Test
	void urlAndSecretsAreParsedToEqualOptions() {
		ConnectionOptions options = DqliteUrl.parse(BASE + "?busyTimeout=1s&sslVerifyHostName=false&sslCert="
				+ encodedFile() + "&sslKey=" + encodedFile() + "&sslKeyPassword=other+" + SECRET + "%26%25%C3%A4");
		String url = DqliteUrl.format(options);
		Properties secrets = DqliteUrl.secrets(options);
		assertThat(url).contains("&sslKey=" + encodedFile()).doesNotContain("Password", SECRET);
		assertThat(secrets).containsExactly(Map.entry("sslKeyPassword", "other+" + SECRET + "&%ä"));
		assertThat(DqliteUrl.parse(url, secrets)).isEqualTo(options);
		assertThat(options.toBuilder().build()).isEqualTo(options);
		assertThat(options.toString()).doesNotContain(SECRET);
	}

	@ParameterizedTest
	@ValueSource(strings = { "sslKeyPassword=geheim", "sslKeyPassword=geheim&busyTimeout=x",
			"busyTimeout=x&sslKeyPassword=geheim", "sslkeyPassword=geheim", "sslKeyPassword=ge&heim",
			"sslKeyPassword=geheim&geheim=geheim", "sslKeyPassword:geheim", "sslKeyPassword=geheim%x",
			"password=geheim", "SSLKEYPASSWORD=geheim&ssl=true", "sslKeyPassword=geheim#geheim",
			"sslKeyPassword=geheim&sslKeyPassword=geheim", "sslPassword=geheim", "sslKeyStorePassword=geheim",
			"sslTrustStorePassword=ge&heim", " SslTrustStorePassword = geheim" })
	void messagesContainNoPassword(String query) {
		Throwable failure = catchThrowable(() -> new DqliteDriver().connect(BASE + "?" + query, new Properties()));
		assertThat(failure).isInstanceOf(SQLException.class);
		assertThat(everythingAbout(failure)).doesNotContain("geheim", "heim");
	}

	@Test
	void passwordsOfKeyStoresAreOnlyAmongTheSecrets() throws SQLException {
		String stores = BASE + "?ssl=true&sslTrustStore=trust.p12&sslKeyStore=keys.p12";
		String url = stores + "&sslTrustStorePassword=geheim1&sslKeyStorePassword=geheim2&sslKeyPassword=geheim3";
		ConnectionOptions options = DqliteUrl.parse(url);
		assertThat(DqliteUrl.format(options)).isEqualTo(stores);
		assertThat(DqliteUrl.secrets(options)).containsOnly(Map.entry("sslTrustStorePassword", "geheim1"),
				Map.entry("sslKeyStorePassword", "geheim2"), Map.entry("sslKeyPassword", "geheim3"));
		assertThat(options.toBuilder().build()).isEqualTo(options).asString().doesNotContain(SECRET);
		assertThat(DqliteUrl.redact(url)).doesNotContain(SECRET);
		assertThat(new DqliteDriver().getPropertyInfo(url, null))
			.noneMatch((info) -> String.valueOf(info.value).contains(SECRET));
	}

	@Test
	void defaultOfAnSslOptionDoesNotContradictPlainText() {
		assertThat(DqliteUrl.parse(BASE + "?ssl=false&sslVerifyHostName=true").tls()).isNull();
	}

	@Test
	void messagesContainNoUser() {
		Throwable failure = catchThrowable(
				() -> new DqliteDriver().connect("jdbc:dqlite://me:geheim@host/app", new Properties()));
		assertThat(everythingAbout(failure)).contains("dqlite has no users").doesNotContain(SECRET);
	}

	@Test
	void messagesContainNoPasswordFromProperties() {
		Properties properties = new Properties();
		properties.setProperty("sslKeyPassword", SECRET);
		Throwable failure = catchThrowable(() -> new DqliteDriver().connect(BASE, properties));
		assertThat(everythingAbout(failure)).contains("sslKeyPassword").doesNotContain(SECRET);
	}

	@Test
	void redactRemovesPasswords() {
		assertThat(DqliteUrl.redact(BASE + "?ssl=true&sslKeyPassword=a&b=c&busyTimeout=1s"))
			.isEqualTo(BASE + "?ssl=true&sslKeyPassword=***&busyTimeout=1s");
		assertThat(DqliteUrl.redact(BASE + "?busyTimeout=1s")).isEqualTo(BASE + "?busyTimeout=1s");
	}

	@Test
	void propertyInfoListsKeysWithoutPasswords() throws SQLException {
		DriverPropertyInfo[] infos = new DqliteDriver().getPropertyInfo(
				BASE + "?sslCert=a&sslKey=" + encodedFile() + "&sslKeyPassword=" + SECRET, new Properties());
		assertThat(infos).extracting((info) -> info.name).contains("sslKey", "sslKeyPassword");
		assertThat(infos).extracting((info) -> info.value).contains(this.file.toString()).doesNotContain(SECRET);
	}

	private static String everythingAbout(Throwable failure) {
		StringWriter text = new StringWriter();
		failure.printStackTrace(new PrintWriter(text, true));
		return text.toString();
	}

}
