package io.github.dqlite4j.functions;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.values.Zones;
import io.github.dqlite4j.jdbc.type.TemporalText;
import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the SQL functions on both nodes. Where PostgreSQL 15 has the operation, the
 * expected answer is its own.
 */
class FunctionExampleTests {

	@RegisterExtension
	static final BothNodes nodes = new BothNodes();

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					dqlite_decimal(12.5, 2)                          | 12.50
					dqlite_decimal(' -0.0e1 ', 0)                    | 0
					dqlite_add(0.1, 2, 0.2, 0)                       | 0.30
					dqlite_subtract(100, 2, '99.99', 0)              | 0.01
					dqlite_multiply(19.99, 2, '1.19', 0)             | 23.7881
					dqlite_divide(10, 2, 4, 0)                       | 2.5000000000000000
					dqlite_divide(1, 0, 3, 0)                        | 0.33333333333333333333
					dqlite_divide(-200000, 0, 3, 0)                  | -66666.666666666667
					dqlite_divide(0, 2, 7, 0)                        | 0.00000000000000000000
					dqlite_divide(1, 0, 0, 0)                        | null
					dqlite_modulo(-10.75, 2, 2, 0)                   | -0.75
					dqlite_round('1.005', 2, 'nearest')              | 1.01
					dqlite_round(1234.56, -2, 'nearest')             | 1200
					dqlite_round('-0.01', 0, 'floor')                | -1
					dqlite_round('-0.99', 0, 'ceiling')              | 0
					dqlite_number('10.00')                           | 10
					dqlite_number('0.10000000000000000001') > 0.1    | 1
					dqlite_number('1234567890123456.01') > 1234567890123456 | 1
					dqlite_fit('23.7881', 12, 2, 'exact', 'p')       | 23.79
					dqlite_fit('123456789012345000', 38, 2, 'exact', 'p') | 123456789012345000
					dqlite_fit('0.33333333333333333333', 0, -1, 'near', 'p') | 0.333333333333333
					dqlite_sum(column1, 2) FROM (VALUES (0.1), (0.2), (NULL)) | 0.30
					dqlite_avg(column1, 2) FROM (VALUES (0.1), (0.2)) | 0.15000000000000000000
					dqlite_sum(1) WHERE 0                            | null
					max(column1 COLLATE dqlite_decimal) FROM (VALUES ('9.00'), ('100.00')) | 100.00
					dqlite_upper('café ß')                           | CAFÉ ß
					dqlite_lower('ИВАНОВ İ')                         | иванов i
					dqlite_spellings('ök', 'lower')                  | ["Ök","Ö\u212a","ök","ö\u212a"]
					dqlite_first_spelling('éééééééééé', 'lower')     | ÉÉÉÉÉÉÉÉÉÉ
					dqlite_glob('a%!_*_', '!')                       | a*_[*]?
					dqlite_convert('2024-3-1T8:00+02', 'instant', -1, 'c') | 2024-03-01 06:00:00.000000000Z
					dqlite_convert('2024-12-31 23:59:59.5+02', 'timestamp', 0, 'c') | 2025-01-01 00:00:00.000000000
					dqlite_convert('23:59:59.999999999', 'time', 6, 'c') | 23:59:59.999999000
					dqlite_convert('2024-02-30', 'date', -1, NULL)   | 2024-02-30
					dqlite_convert('2024-03-01 10:00:00.000000000', 'first', -1, NULL) | 2024-03-01 1
					dqlite_convert('10:00:00.000000000', 'first', -1, NULL) | 10:00
					dqlite_convert('10:00:00.000000000', 'last', -1, NULL) | 10:00:00.000000000Z
					dqlite_convert(' Of ', 'boolean', -1, 'c')       | 0
					dqlite_convert('{A0EEBC99-9C0B4EF8-BB6D6BB9-BD380A11}', 'uuid', -1, 'c') | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
					dqlite_convert('{"a": [1.10, {}]}', 'json', -1, 'c') | {"a": [1.10, {}]}
					length(dqlite_convert('éé   ', 'text', 3, 'c'))  | 3
					dqlite_convert(2.5, 'integer', 32, 'c')          | 2
					""")
	void result(String expression, String expected) throws IOException {
		assertThat(String.valueOf(nodes.value(expression))).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			dqlite_add('12,50', 0, 1, 0)                     | [22P02] The value '12,50' is not a number
			dqlite_decimal('1e1000', 0)                      | [22003] The value has more than 1000 digits
			dqlite_fit('9999999999.995', 12, 2, 'text', 'p') | [22003] The value of p has more than 10
			dqlite_fit('12345678901234567.9', 38, 2, 'exact', 'p') | [22003] The value of p has more than the 15
			dqlite_divisor('0.00')                           | [22012] division by zero
			dqlite_glob('a!', '!')                           | [22025] The value is a LIKE pattern
			dqlite_convert('2024-02-30', 'date', -1, 'due')  | [22008] The value '2024-02-30' of due
			dqlite_convert('soon', 'date', -1, 'due')        | [22007] The value 'soon' of due
			dqlite_convert('[1,]', 'json', -1, 'doc')        | [22P02] The value '[1,]' of doc
			dqlite_convert(printf('%.*c%.*c', 1001, '[', 1001, ']'), 'json', -1, 'doc') | [22P02] The value '[[[
			dqlite_convert('abcd', 'text', 3, 'n')           | [22001] The value of n
			dqlite_convert(2147483648, 'integer', 32, 'qty') | [22003] The value of qty
			dqlite_convert('2024-03-01', 'number', -1, 'due') | [42883] The value of due
			dqlite_shift('2024-03-01', x'00', 'utc')         | [22023] The value is not
			dqlite_fail('21000', 'too many rows')            | [21000] too many rows
			""")
	void error(String expression, String expected) throws IOException {
		assertThat((String) nodes.value(expression)).startsWith("failure 1 " + expected);
	}

	@ParameterizedTest
	@CsvSource({ "2024-03-31 02:30, 2024-03-31 01:30:00.000000000Z", "2024-10-27 02:30, 2024-10-27 01:30:00.000000000Z",
			"5000-07-01 12:00, 5000-07-01 10:00:00.000000000Z", "2024-07-01 12:00+05, 2024-07-01 07:00:00.000000000Z" })
	void wallTimeInBerlin(String wall, String expected) throws IOException {
		assertThat(nodes.value("dqlite_shift(?, ?, 'utc')", wall, Zones.table(ZoneId.of("Europe/Berlin"))))
			.isEqualTo(expected);
	}

	@Test
	void windowForgetsTheScaleOfAValueThatHasLeft() throws IOException {
		assertThat(nodes.values(
				"SELECT dqlite_sum(column1) OVER (ROWS 1 PRECEDING)" + " FROM (VALUES ('1e-20'), ('0.125'), (1), (2))"))
			.containsExactly("0.00000000000000000001", "0.12500000000000000001", "1.125", "3");
	}

	@Test
	void frameMayBeEmpty() throws IOException {
		assertThat(nodes.values("SELECT \"DQLITE_SUM\"(column1, 2) FILTER (WHERE column1 > 1) OVER (ORDER BY column1)"
				+ " FROM (VALUES (1), (2), (3))"))
			.containsExactly(null, "2.00", "5.00");
	}

	@Test
	void invalidUtf8PassesTheEngineUnchanged() throws IOException {
		assertThat(nodes.engine().values("SELECT hex(dqlite_lower(CAST(x'41c181ff80eda080f4908080c3' AS TEXT)))"))
			.containsExactly("61C181FF80EDA080F4908080C3");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void clockIsReadOnceInEachExecution(boolean engine) throws IOException {
		RawClient client = nodes.connect(engine, "clock");
		for (int i = 0; i < 2; i++) {
			Instant before = Instant.now().truncatedTo(ChronoUnit.MICROS);
			List<Object> times = client.values("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n"
					+ " WHERE i < 1000) SELECT dqlite_now() UNION SELECT iif(i = 1000, dqlite_now(), NULL) FROM n"
					+ " WHERE i = 1000");
			assertThat(times).hasSize(1);
			assertThat(TemporalText.parse((String) times.get(0)).offsetDateTime().toInstant()).isBetween(before,
					Instant.now());
		}
	}

	@Test
	void functionsGetIntoIndexesAndChecks() throws IOException {
		assertThat(List.of(nodes.exec("PRAGMA trusted_schema = OFF"),
				nodes.exec("CREATE TABLE t (a CHECK (dqlite_number(length(a)) > 0),"
						+ " b AS (iif(a = 'no', dqlite_fail('22023', 'Not that'), dqlite_upper(a))) STORED)"),
				nodes.exec("CREATE UNIQUE INDEX i ON t (dqlite_lower(a))"),
				nodes.exec("INSERT INTO t VALUES ('émile')")))
			.noneMatch((response) -> response.startsWith("failure"));
		assertThat(nodes.value("b FROM t")).isEqualTo("ÉMILE");
		assertThat(nodes.exec("INSERT INTO t VALUES ('Émile')")).contains("UNIQUE");
		assertThat(nodes.exec("INSERT INTO t VALUES ('')")).contains("CHECK");
		assertThat(nodes.exec("INSERT INTO t VALUES ('no')")).contains("[22023] Not that");
	}

}
