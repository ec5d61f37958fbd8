package io.github.dqlite4j.jdbc.sql;

import java.sql.SQLException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.functions.JdbcEscapes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.jdbc.sql.SqlPropertiesTests.repeat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Long and deep statements are rewritten or refused, within the stack, the memory and a
 * deadline that quadratic work would miss.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LongStatementTests {

	@ParameterizedTest
	@ValueSource(strings = { "select ~{oj {oj {oj ~", "select ~{fn mod(~1~, 2)}" })
	void escapesPastTheLimitsAreRefused(String form) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> JdbcEscapes.replace(repeat(form, 40), "db"))
			.matches((ex) -> ex.getSQLState().equals("54001"));
	}

	@Test
	void columnsDoNotDoubleWithEachQuery() {
		check(IntStream.range(0, 40)
			.mapToObj((i) -> "w%d as (select *, * from w%d)".formatted(i + 1, i))
			.collect(Collectors.joining(", ", "with w0 as (select * from item), ", " select 1 from w40")));
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "select 1~ = 1~", "select 1~ in (1)~", "select 1~ like 1~", "select 1~ between 1 and 1~",
			"select price~ collate x~ from item", "select 1 from item where 1~ or price * 2 > 1~",
			"select ~abs(~price * 2~)~ from item", "select ~(select ~1~)~", "select ~{fn abs(~1~)}" })
	void deepStatementsFitTheStack(String form) {
		for (int depth : new int[] { 95, 190, 215, 395, 545, 990, 1090, 20_000 }) {
			check(repeat(form, depth));
		}
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "create table t (~a unique,~b)", "create table t (~a check (a),~b)",
			"create table t (comment ~add~", "create ~trigger ~", "select ~*,~1 from item",
			"select ~x,~1 from item~,cheap~", "select 1 from item where created in (~?,~?)",
			"insert into item (price, created) values ~(?,?),~(1,1)", "select ~offset (~" })
	void longStatementsTakeLinearTime(String form) {
		check(repeat(form, 100_000));
	}

	private static void check(String sql) {
		assertThatCode(() -> SqlProperties.checkRewriting(sql)).doesNotThrowAnyException();
	}

}
