package io.github.dqlite4j.jdbc;

import java.time.Duration;
import java.util.List;
import java.util.Properties;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.net.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for parsing and formatting JDBC URLs.
 */
class DqliteUrlTests {

	private static final String KEYS = "connectTimeout, leaderTimeout, readTimeout, busyTimeout, transactionMode, "
			+ "statementCacheSize, maxMessageSize, maxBufferedResult, rewriteBatchedInserts, allowedNodes, "
			+ "applicationName, abortOnError, unicodeOrder, replay, replayLocked, rowLocks, verbatim, "
			+ "slowQueryThreshold, versions, branch, at, ssl, "
			+ "sslRootCert, sslTrustStore, sslTrustStorePassword, sslCert, sslKey, sslKeyStore, sslKeyStorePassword, "
			+ "sslKeyPassword, sslVerifyHostName";

	private static final String FORM = "jdbc:dqlite://host:port,host:port/database?key=value";

	private static void assertRefused(String url, String reason) {
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse(url))
			.withMessage("The JDBC URL '" + url + "' can't be used: " + reason);
	}

	@Test
	void urlCanHaveSeveralNodes() {
		ConnectionOptions options = DqliteUrl.parse("jdbc:dqlite://db1,DB2:9002,[::1],[fe80::1%eth0]:9004/app");
		assertThat(options.nodes()).containsExactly(new NodeAddress("db1", 9001), new NodeAddress("db2", 9002),
				new NodeAddress("::1", 9001), new NodeAddress("fe80::1%eth0", 9004));
		assertThat(options.database()).hasToString("app");
	}

	@Test
	void branchCanFollowTheDatabase() {
		assertThat(DqliteUrl.parse("jdbc:dqlite://db1/shop/feature/gr%C3%BCn/?busyTimeout=1s"))
			.isEqualTo(DqliteUrl.parse("jdbc:dqlite://db1/shop?busyTimeout=1s&branch=feature/gr%C3%BCn"));
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse("jdbc:dqlite://db1/shop/a?branch=b"))
			.withMessageContaining("the key branch is set twice");
	}

	@Test
	void allKeysAreParsed() {
		ConnectionOptions options = DqliteUrl.parse("jdbc:dqlite://db1/app?connectTimeout=1s&leaderTimeout=2s&"
				+ "readTimeout=3s&busyTimeout=4s&statementCacheSize=5&maxMessageSize=600000&"
				+ "maxBufferedResult=67000&allowedNodes=db2:9001,db3");
		assertThat(options).isEqualTo(ConnectionOptions.builder()
			.nodes(List.of(new NodeAddress("db1", 9001)))
			.database("app")
			.set(OptionKey.CONNECT_TIMEOUT, "1s")
			.set(OptionKey.LEADER_TIMEOUT, "2s")
			.set(OptionKey.READ_TIMEOUT, "3s")
			.set(OptionKey.BUSY_TIMEOUT, "4s")
			.set(OptionKey.STATEMENT_CACHE_SIZE, "5")
			.set(OptionKey.MAX_MESSAGE_SIZE, "600000")
			.set(OptionKey.MAX_BUFFERED_RESULT, "67000")
			.set(OptionKey.ALLOWED_NODES, "db2:9001,db3")
			.build());
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:dqlite://db1:9001/app", "jdbc:dqlite://db1:9001,[::1]:9002/app.db",
			"jdbc:dqlite://db1:9001/app?readTimeout=1ms&busyTimeout=0ms", "jdbc:dqlite://db1:9001/app?allowedNodes=",
			"jdbc:dqlite://db1:9001/app?allowedNodes=db2:9001,[fd00::1]:9001,db3,10.0.0.0/8,fd00::/8",
			"jdbc:dqlite://db1:9001/app?connectTimeout=1ms&leaderTimeout=2ms&readTimeout=3ms&busyTimeout=4ms&"
					+ "statementCacheSize=0&maxMessageSize=524288" })
	void formattedOptionsAreParsedToTheSame(String url) {
		assertThat(DqliteUrl.format(DqliteUrl.parse(url))).isEqualTo(url);
		assertThat(DqliteUrl.parse(DqliteUrl.format(DqliteUrl.parse(url)))).isEqualTo(DqliteUrl.parse(url));
	}

	@Test
	void defaultsAreOmitted() {
		assertThat(DqliteUrl.format(DqliteUrl.parse("jdbc:dqlite://DB1/app?leaderTimeout=15s&statementCacheSize=64")))
			.isEqualTo("jdbc:dqlite://db1:9001/app");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					jdbc:dqlite:db1/app              | use the form %FORM
					jdbc:dqlite:                     | use the form %FORM
					jdbc:sqlite://db1/app            | use the form %FORM
					JDBC:DQLITE://db1/app            | use the form %FORM
					jdbc:dqlite://db1                | the database name is missing: use the form %FORM
					jdbc:dqlite://db1/               | the database name is missing: use the form %FORM
					jdbc:dqlite://db1/?readTimeout=1s | the database name is missing: use the form %FORM
					jdbc:dqlite://db1?x=/app         | the database name is missing: use the form %FORM
					jdbc:dqlite://db1/app#x          | it has a fragment (#): use %23 for a # in a value
					jdbc:dqlite://db1/app?readTimeot=1s | the key readTimeot is unknown; the keys are %KEYS
					jdbc:dqlite://db1/app?user=me    | the key user is unknown; the keys are %KEYS
					jdbc:dqlite://db1/app?readTimeout=1s&readTimeout=1s | the key readTimeout is set twice
					jdbc:dqlite://db1/app?readTimeout | 'readTimeout' does not have the form key=value
					jdbc:dqlite://db1/app?=1s        | '…' does not have the form key=value
					jdbc:dqlite:///app               | no node is set: add at least one as host:port
					jdbc:dqlite://db1/app?readTimeout=soon | readTimeout=soon is not valid: use a number with ms, s, m, h or d, or a form such as PT5S
					jdbc:dqlite://db1/app?allowedNodes=a,,b | allowedNodes=a,,b is not valid: the node address '' is not valid: the host '' is not valid: use a host name, an IPv4 address or an IPv6 address in brackets
					jdbc:dqlite://db1/app?transactionMode=lazy | transactionMode=lazy is not valid: use immediate, deferred, exclusive or isolation
					jdbc:dqlite://db1/app?connectTimeout=0 | connectTimeout is 0 ms: use 1 to 86400000
					jdbc:dqlite://db1,db1:9001/app   | duplicate node in [db1:9001, db1:9001]
					""")
	void invalidUrlIsRejected(String url, String reason) {
		assertRefused(url, reason.replace("%FORM", FORM).replace("%KEYS", KEYS));
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:dqlite://me@db1/app", "jdbc:dqlite://me:secret@db1/app" })
	void credentialsAreRejectedAndNotShown(String url) {
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse(url))
			.withMessage("The JDBC URL 'jdbc:dqlite://***@db1/app' can't be used: "
					+ "it has a user or password: remove them, because dqlite has no users");
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:dqlite://db1,,/app", "jdbc:dqlite://,db1/app", "jdbc:dqlite://db1:x/app",
			"jdbc:dqlite://::1/app", "jdbc:dqlite://db 1/app" })
	void invalidNodeIsRejected(String url) {
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse(url))
			.withMessageStartingWith("The JDBC URL '" + url + "' can't be used: the node address '");
	}

	@ParameterizedTest
	@ValueSource(strings = { ":memory:", "file:x", "..", "app%20x", "my app" })
	void invalidDatabaseNameIsRejected(String database) {
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse("jdbc:dqlite://db1/" + database))
			.withMessageContaining("the database name '" + database + "' is not valid");
	}

	@Test
	void emptyQueryIsIgnored() {
		assertThat(DqliteUrl.parse("jdbc:dqlite://db1/app?")).isEqualTo(DqliteUrl.parse("jdbc:dqlite://db1/app"));
	}

	@Test
	void propertiesAddToTheUrl() {
		Properties properties = new Properties();
		properties.setProperty("readTimeout", "7s");
		properties.setProperty("user", "sa");
		properties.setProperty("password", "");
		ConnectionOptions options = DqliteUrl.parse("jdbc:dqlite://db1/app?busyTimeout=1s", properties);
		assertThat(options.readTimeout()).isEqualTo(Duration.ofSeconds(7));
		assertThat(options.busyTimeout()).isEqualTo(Duration.ofSeconds(1));
	}

	@Test
	void propertyMustNotRepeatTheUrl() {
		Properties properties = new Properties();
		properties.setProperty("readTimeout", "7s");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> DqliteUrl.parse("jdbc:dqlite://db1/app?readTimeout=7s", properties))
			.withMessageEndingWith("the key readTimeout is set both in the URL and as a property: remove one of them");
	}

	@Test
	void unknownPropertyIsRejected() {
		Properties properties = new Properties();
		properties.setProperty("timeout", "7s");
		assertThatIllegalArgumentException().isThrownBy(() -> DqliteUrl.parse("jdbc:dqlite://db1/app", properties))
			.withMessageEndingWith("the key timeout is unknown; the keys are " + KEYS);
	}

	@Test
	void onlyUrlsOfThisDriverAreAccepted() {
		assertThat(DqliteUrl.accepts("jdbc:dqlite:anything")).isTrue();
		assertThat(DqliteUrl.accepts("jdbc:sqlite:anything")).isFalse();
	}

}
