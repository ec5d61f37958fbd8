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
	@CsvSource({ "250,250", "250ms,250", "5s,5000", "5S,5000", "2m,120000", "1h,3600000", "0001s,1000", "1d,86400000",
			"PT5S,5000", "pt0.25s,250", "999999999ms,999999999" })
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
	@CsvSource(quoteCharacter = '"', value = { "\"\"", "s", "1 s", "1.5s", "1sec", "٥s", "PT" })
	void invalidDurationsAreRejected(String value) {
		assertThatIllegalArgumentException().isThrownBy(() -> builder().set(OptionKey.READ_TIMEOUT, value))
			.withMessage("readTimeout=" + value
					+ " is not valid: use a number with ms, s, m, h or d, or a form such as PT5S");
	}

	@ParameterizedTest
	@CsvSource({ "-1s, use 0 or at least 1ms", "PT0.0005S, use 0 or at least 1ms",
			"99999999999999d, use a shorter time" })
	void durationThatWouldGetAnotherMeaningIsRejected(String value, String remedy) {
		assertThatIllegalArgumentException().isThrownBy(() -> builder().set(OptionKey.READ_TIMEOUT, value))
			.withMessage("readTimeout=" + value + " is not valid: " + remedy);
	}

	@ParameterizedTest
	@CsvSource({ "700000, 700000", "700000B, 700000", "64kb, 65536", "64MB, 67108864", "1GB, 1073741824" })
	void sizeWithoutAUnitIsInBytes(String value, int bytes) {
		ConnectionOptions.Builder builder = builder();
		builder.set(OptionKey.MAX_MESSAGE_SIZE, value);
		builder.set(OptionKey.MAX_BUFFERED_RESULT, value);
		assertThat(builder.build().maxMessageSize()).isEqualTo(bytes);
		assertThat(builder.build().maxBufferedResult()).isEqualTo(bytes);
	}

	@Test
	void numbersMustBeIntegers() {
		assertThatIllegalArgumentException().isThrownBy(() -> builder().set(OptionKey.STATEMENT_CACHE_SIZE, "many"))
			.withMessage("statementCacheSize=many is not valid: use a whole number");
		assertThatIllegalArgumentException().isThrownBy(() -> builder().set(OptionKey.MAX_MESSAGE_SIZE, "3000000000"))
			.withMessage("maxMessageSize=3000000000 is not valid: use less than 2GB");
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
