package io.github.dqlite4j.client;

import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the defaults and limits of connection options.
 */
class ConnectionOptionsTests {

	private static final NodeAddress NODE = new NodeAddress("db1", 9001);

	private static ConnectionOptions.Builder builder() {
		return ConnectionOptions.builder().nodes(List.of(NODE)).database("app");
	}

	private static void assertRefused(ConnectionOptions.Builder builder, String message) {
		assertThatIllegalArgumentException().isThrownBy(builder::build).withMessage(message);
	}

	@Test
	void defaults() {
		ConnectionOptions options = builder().build();
		assertThat(options.connectTimeout()).isEqualTo(Duration.ofSeconds(5));
		assertThat(options.leaderTimeout()).isEqualTo(Duration.ofSeconds(15));
		assertThat(options.readTimeout()).isEqualTo(Duration.ofSeconds(30));
		assertThat(options.busyTimeout()).isEqualTo(Duration.ofSeconds(5));
		assertThat(options.statementCacheSize()).isEqualTo(64);
		assertThat(options.maxMessageSize()).isEqualTo(64 * 1024 * 1024);
		assertThat(options.verbatim()).isFalse();
		assertThat(options.abortOnError()).isTrue();
		assertThat(options.rowLocks()).isTrue();
	}

	@Test
	void equalOptionsAreEqual() {
		assertThat(builder().build()).isEqualTo(builder().build()).hasSameHashCodeAs(builder().build());
		assertThat(builder().set(OptionKey.BUSY_TIMEOUT, "6s").build()).isNotEqualTo(builder().build());
	}

	@Test
	void builderKeepsOptions() {
		ConnectionOptions options = builder().set(OptionKey.CONNECT_TIMEOUT, "1ms")
			.set(OptionKey.LEADER_TIMEOUT, "2ms")
			.set(OptionKey.READ_TIMEOUT, "3ms")
			.set(OptionKey.BUSY_TIMEOUT, "4ms")
			.set(OptionKey.STATEMENT_CACHE_SIZE, "5")
			.set(OptionKey.MAX_MESSAGE_SIZE, "524289")
			.set(OptionKey.REWRITE_BATCHED_INSERTS, "false")
			.set(OptionKey.VERBATIM, "true")
			.set(OptionKey.BRANCH, "feature")
			.set(OptionKey.AT, "v1")
			.build();
		assertThat(options.toBuilder().build()).isEqualTo(options);
		ConnectionOptions defaults = builder().build();
		assertThat(defaults.toBuilder().build()).isEqualTo(defaults);
	}

	@Test
	void limitsAreInclusive() {
		ConnectionOptions options = builder().set(OptionKey.CONNECT_TIMEOUT, "1ms")
			.set(OptionKey.LEADER_TIMEOUT, "24h")
			.set(OptionKey.READ_TIMEOUT, "0")
			.set(OptionKey.BUSY_TIMEOUT, "0")
			.set(OptionKey.STATEMENT_CACHE_SIZE, "0")
			.set(OptionKey.MAX_MESSAGE_SIZE, "65536")
			.build();
		assertThat(options.connectTimeout()).isEqualTo(Duration.ofMillis(1));
		assertThat(builder().set(OptionKey.MAX_MESSAGE_SIZE, "1073741824").build().maxMessageSize()).isEqualTo(1 << 30);
	}

	@Test
	void nodesAreRequired() {
		assertRefused(builder().nodes(List.of()), "no node is set: add at least one as host:port");
		assertRefused(builder().nodes(List.of(NODE, new NodeAddress("db2", 9001), new NodeAddress("DB1", 9001))),
				"duplicate node in [db1:9001, db2:9001, db1:9001]");
	}

	@Test
	void durationsHaveLimits() {
		assertRefused(builder().set(OptionKey.CONNECT_TIMEOUT, "0"), "connectTimeout is 0 ms: use 1 to 86400000");
		assertRefused(builder().set(OptionKey.LEADER_TIMEOUT, "0"), "leaderTimeout is 0 ms: use 1 to 86400000");
		assertRefused(builder().set(OptionKey.READ_TIMEOUT, "25h"), "readTimeout is 90000000 ms: use 0 to 86400000");
		assertRefused(builder().set(OptionKey.BUSY_TIMEOUT, "86400001"),
				"busyTimeout is 86400001 ms: use 0 to 86400000");
	}

	@Test
	void numbersHaveLimits() {
		assertRefused(builder().set(OptionKey.STATEMENT_CACHE_SIZE, "-1"), "statementCacheSize is -1: use 0 or more");
		assertRefused(builder().set(OptionKey.MAX_BUFFERED_RESULT, "65535"),
				"maxBufferedResult is 65535: use 65536 to 2147483647 bytes");
		assertRefused(builder().set(OptionKey.MAX_MESSAGE_SIZE, "65535"),
				"maxMessageSize is 65535: use 65536 to 1073741824 bytes");
		assertRefused(builder().set(OptionKey.MAX_MESSAGE_SIZE, "2147483647"),
				"maxMessageSize is 2147483647: use 65536 to 1073741824 bytes");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", ":memory:", "file:x?mode=memory", "../x", ".x", "-x", "a/b", "a b", "ä", "a\0b", "a\n",
			"a%00", "a-wal", "a-journal" })
	void databaseNamesThatCrashTheEngineAreRejected(String name) {
		assertRefused(builder().database(name),
				"the database name '" + name + "' is not valid: use 1 to 200 ASCII "
						+ "letters, digits, dots, dashes or underscores, beginning with a letter, digit or underscore "
						+ "and not ending in -wal or -journal");
	}

	@ParameterizedTest
	@ValueSource(strings = { "app", "a", "_", "0", "app.db", "App-1_2.db" })
	void validDatabaseNames(String name) {
		assertThat(builder().database(name).build().database()).hasToString(name);
	}

	@Test
	void databaseNameHasAtMost200Characters() {
		assertThat(builder().database("x".repeat(200)).build().database().value()).hasSize(200);
		assertThatIllegalArgumentException().isThrownBy(() -> builder().database("x".repeat(201)).build());
	}

	@Test
	void readTimeoutThatIsSetDiffersFromTheSameDefault() {
		ConnectionOptions usual = builder().database("app").build();
		ConnectionOptions fixed = usual.toBuilder().readTimeout(usual.readTimeout()).build();
		assertThat(fixed.fixedReadTimeout()).isTrue();
		assertThat(fixed).isNotEqualTo(usual).isEqualTo(fixed.toBuilder().build());
	}

}
