package io.github.dqlite4j.functions;

import java.io.IOException;
import java.util.Random;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The engine and the development node agree on variances, percentiles and overflows.
 */
class DistributionPropertyTests {

	private static final String ROWS = "WITH t(i, x) AS (VALUES (1, ?1), (2, ?2), (3, ?3), (4, ?4), (5, ?5)) ";

	private static final int ROUNDS = Integer.getInteger("rounds", 60);

	@RegisterExtension
	static final BothNodes nodes = new BothNodes();

	private final RandomValues random = new RandomValues(Long.getLong("seed", 1));

	@Test
	void anyValuesGiveTheSameResultOrError() throws IOException {
		for (int i = 0; i < ROUNDS; i++) {
			nodes.value("dqlite_root(?)", this.random.number());
			nodes.value("dqlite_bigint(?)", this.random.number());
			Object[] values = Stream.generate(this.random::number).limit(6).toArray();
			values[5] = this.random.scale();
			nodes.values(ROWS + "SELECT dqlite_var_samp(x, ?6), dqlite_var_pop(x) FROM t", values);
			nodes.values(ROWS + "SELECT dqlite_double_var_samp(x, ?6), dqlite_double_var_pop(x) FROM t", values);
			values[5] = this.random.mostly(this.random.oneOf(0, 1, 0.5, "0.95", 0.123, -1));
			nodes.values(ROWS + "SELECT dqlite_percentile(x, ?6) FROM t", values);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "2 PRECEDING AND 1 PRECEDING", "1 FOLLOWING AND 30 FOLLOWING",
			"CURRENT ROW AND UNBOUNDED FOLLOWING", "UNBOUNDED PRECEDING AND CURRENT ROW EXCLUDE CURRENT ROW" })
	void valuesLeaveAFrameWithoutATrace(String frame) throws IOException {
		assertThat(nodes
			.values("""
					WITH RECURSIVE t(i, x) AS (SELECT 1, 1e18 UNION ALL SELECT i + 1, nullif(i * i % 11, 3) / 8.0 FROM t WHERE i < 100)
					SELECT dqlite_var_samp(x) OVER w, dqlite_double_var_pop(x, 'window') OVER w FROM t
					WINDOW w AS (ORDER BY i ROWS BETWEEN\s"""
					+ frame + ")"))
			.hasSize(200);
	}

	@Test
	void productsFailExactlyBeyond64Bits() throws IOException {
		for (long factor : new Random(1).longs(ROUNDS, 2, 2000).toArray()) {
			long most = Long.MAX_VALUE / factor;
			assertThat(nodes.value("dqlite_bigint(? * ?)", most, factor)).isEqualTo(most * factor);
			assertThat(nodes.value("dqlite_bigint(? * ?)", most + 1, factor)).asString().contains("22003");
			assertThat(nodes.value("dqlite_convert(? * ?, 'integer', -2, 'c')", most + 1, factor)).asString()
				.contains("22003");
		}
	}

	@Test
	void jsonNumbersKeepTheirValueOrFail() throws IOException {
		Random numbers = new Random(Long.getLong("seed", 1));
		for (int i = 0; i < ROUNDS; i++) {
			String stored = "dqlite_convert(?, 'json', " + (-2 - i % 2) + ", 'c')";
			nodes.value(stored, this.random.number());
			nodes.value(stored, (numbers.nextLong() >> numbers.nextInt(64)) + "e" + numbers.nextInt(-340, 320));
			double number = numbers.nextDouble(0.1, 1000);
			assertThat(nodes.value(stored, " " + number)).isEqualTo(number);
			assertThat(nodes.value(stored, number + "000001")).asString().contains("22023");
		}
	}

	@Test
	void textsThatSqliteWritesBecomeTheirDouble() throws IOException {
		Random numbers = new Random(Long.getLong("seed", 1));
		for (int i = 0; i < ROUNDS; i++) {
			// a whole number of up to 64 bits would become an integer
			int exponent = numbers.nextBoolean() ? numbers.nextInt(-1070, 20) : numbers.nextInt(64, 1023);
			double number = Math.scalb(numbers.nextDouble(1, 2), exponent) * (numbers.nextBoolean() ? 1 : -1);
			for (String text : new String[] { "json_quote(?1)", "?1 || ''",
					"iif(printf('%!.16g', ?1) + 0 = ?1, printf('%!.16g', ?1), ?1)" }) {
				assertThat(nodes.value("dqlite_convert(" + text + ", 'json', -3, 'c')", number)).isEqualTo(number);
			}
		}
	}

}
