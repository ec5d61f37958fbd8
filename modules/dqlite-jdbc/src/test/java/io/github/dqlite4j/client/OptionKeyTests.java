package io.github.dqlite4j.client;

import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the keys and values of options.
 */
class OptionKeyTests {

	private static ConnectionOptions.Builder builder() {
		return ConnectionOptions.builder().nodes(List.of(new NodeAddress("db1", 9001))).database("app");
	}

	@ParameterizedTest
	@CsvSource({ "250,250", "250ms,250", "5s,5000", "5S,5000", "2m,120000", "1h,3600000", "0001s,1000",
			"999999999ms,999999999" })
	void durations(String value, long millis) {
		ConnectionOptions.Builder builder = builder();
		if (millis > Duration.ofDays(1).toMillis()) {
			builder.set(OptionKey.CONNECT_TIMEOUT, value);
			assertThatIllegalArgumentException().isThrownBy(builder::build)
				.withMessage("connectTimeout is " + millis + " ms: use 1 to 86400000");
			return;
		}
		builder.set(OptionKey.CONNECT_TIMEOUT, value);
		assertThat(builder.build().connectTimeout()).isEqualTo(Duration.ofMillis(millis));
		assertThat(OptionKey.CONNECT_TIMEOUT.get(builder.build())).isEqualTo(millis + "ms");
	}

	@ParameterizedTest
	@CsvSource(quoteCharacter = '"',
			value = { "\"\"", "s", "-1s", "+1s", "1 s", "1.5s", "1d", "1sec", "٥s", "1234567890" })
	void invalidDurationsAreRejected(String value) {
		assertThatIllegalArgumentException().isThrownBy(() -> builder().set(OptionKey.READ_TIMEOUT, value))
			.withMessage("readTimeout=" + value
					+ " is not valid: use a number with the unit ms, s, m or h; without a unit it is milliseconds");
	}

	@Test
	void numbersMustBeIntegers() {
		assertThatIllegalArgumentException().isThrownBy(() -> builder().set(OptionKey.STATEMENT_CACHE_SIZE, "many"))
			.withMessage("statementCacheSize=many is not valid: use a whole number");
		assertThatIllegalArgumentException().isThrownBy(() -> builder().set(OptionKey.MAX_MESSAGE_SIZE, "3000000000"))
			.withMessage("maxMessageSize=3000000000 is not valid: use a whole number");
	}

	@Test
	void branchAndAtImplyVersions() {
		ConnectionOptions.Builder builder = builder();
		builder.set(OptionKey.BRANCH, "sale");
		builder.set(OptionKey.AT, "v1");
		ConnectionOptions options = builder.build();
		assertThat(OptionKey.VERSIONS.get(options)).isEqualTo("true");
		assertThat(OptionKey.BRANCH.get(options)).isEqualTo("sale");
		assertThat(OptionKey.AT.get(options)).isEqualTo("v1");
	}

	@ParameterizedTest
	@EnumSource(names = "SSL.*|VERSIONS|BRANCH|AT", mode = EnumSource.Mode.MATCH_NONE)
	void everyKeySetsItsOption(OptionKey key) {
		assertThat(OptionKey.of(key.key())).contains(key);
		assertThat(OptionKey.all()).contains(key.key());
		assertThat(key.description()).isNotBlank();
		String value = switch (key) {
			case TRANSACTION_MODE -> "deferred";
			case STATEMENT_CACHE_SIZE -> "3";
			case MAX_MESSAGE_SIZE, MAX_BUFFERED_RESULT -> "700000";
			case REWRITE_BATCHED_INSERTS, ABORT_ON_ERROR, REPLAY, ROW_LOCKS -> "false";
			case UNICODE_ORDER, REPLAY_LOCKED, VERBATIM -> "true";
			case ALLOWED_NODES -> "db2:9001";
			default -> "1234ms";
		};
		ConnectionOptions.Builder builder = builder();
		builder.set(key, value);
		ConnectionOptions options = builder.build();
		assertThat(key.get(options)).isEqualTo(value);
		for (OptionKey other : OptionKey.values()) {
			if (other != key) {
				assertThat(other.get(options)).as(other.key()).isEqualTo(other.get(builder().build()));
			}
		}
	}

	@Test
	void keysAreFoundInAnyLetterCase() {
		assertThat(OptionKey.of("readtimeout")).contains(OptionKey.READ_TIMEOUT);
		assertThat(OptionKey.of("")).isEmpty();
	}

}
