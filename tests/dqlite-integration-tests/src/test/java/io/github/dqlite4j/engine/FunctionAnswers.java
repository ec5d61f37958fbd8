package io.github.dqlite4j.engine;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Calls each of our SQL functions with values on which processors may disagree: bytes
 * above 127, since {@code char} is unsigned on ARM64, and numbers that overflow or must
 * be rounded. In each call, {@code #} stands for the value.
 */
final class FunctionAnswers {

	private static final List<String> NUMBERS = List.of("NULL", "0", "-7", "0.1", "-2.5", "1e19", "-1e19", "1e308",
			"5e-324", "9e999", "2147483648", "9223372036854775807", "-9223372036854775808", "'1.005'", "' -0.0e1 '",
			"'999999999999999999999999999.999999999'", "'1é'");

	private static final String OF_NUMBERS = """
			dqlite_decimal(#, 2)
			dqlite_add(#, 2, 0.2, 0)
			dqlite_subtract('99.99', 0, #, 2)
			dqlite_multiply(#, 2, #, 0)
			dqlite_divide(-200000, 0, #, 0)
			dqlite_modulo(#, 2, '0.7', 0)
			dqlite_round(#, 2, 'nearest')
			dqlite_round('-1234.56', #, 'floor')
			dqlite_number(#)
			dqlite_divisor(#)
			dqlite_root(#)
			dqlite_bigint(#)
			dqlite_lock_key('UPDATE', 'WAIT', #)
			dqlite_lock_row('UPDATE', 'WAIT', 'sqlite_schema', #)
			dqlite_var_samp(column1, 2), dqlite_var_pop(column1) FROM (VALUES (#), (0.2), (3))
			dqlite_double_var_samp(column1), dqlite_double_var_pop(column1) FROM (VALUES (#), (0.2), (3))
			dqlite_percentile(column1, 0.7) FROM (VALUES (#), (0.2), (3))
			dqlite_fit(#, 38, 2, 'exact', 'c')
			dqlite_fit(#, 0, -1, 'near', 'c')
			dqlite_convert(#, 'integer', 64, 'c')
			dqlite_convert(#, 'double', -1, 'c')
			dqlite_convert(#, 'number', -1, 'c')
			dqlite_sum(column1, 2) FROM (VALUES (#), (0.2), (#))
			dqlite_avg(column1) OVER (ROWS 1 PRECEDING) FROM (VALUES (#), (0.2), (3))
			max(column1 COLLATE dqlite_decimal) FROM (VALUES ('' || #), ('9.00'), ('1z'))
			""";

	private static final List<String> TEXTS = List.of("''", "'Café ß'", "'ИВАНОВ İ'", "'ök'", "'𐐀%é_*'", "' Of '",
			"CAST(x'61ff80c3' AS TEXT)", "'{A0EEBC99-9C0B4EF8-BB6D6BB9-BD380A11}'", "'{\"é\": [1.10, {}]}'");

	/**
	 * A compiled regular expression: one group of characters from {@code a} upwards.
	 */
	private static final String PROGRAM = "x'00000008000000040000000100000006000000010000000000000000000000040000000500000005000000020000000000000001000000610010ffff'";

	private static final String OF_TEXTS = """
			hex(dqlite_lower(#))
			hex(dqlite_upper(#))
			hex(dqlite_spellings(#, 'lower'))
			hex(dqlite_first_spelling(#, 'lower'))
			hex(dqlite_last_spelling(#, 'upper'))
			hex(dqlite_glob(#, 'é'))
			dqlite_md5(#)
			dqlite_last_id(#), dqlite_parked_id(#), dqlite_given_id(#)
			dqlite_hash_key(#), dqlite_hash_key(#, -7)
			hex(dqlite_sha256(#))
			hex(dqlite_regexp_match(#, @))
			dqlite_regexp_like(#, @)
			hex(dqlite_reverse(#))
			hex(dqlite_initcap(#, x'000000410010ffff'))
			dqlite_json_contains(#, '{"é": [1.1]}')
			dqlite_quick_json_part(#, 'é'), dqlite_quick_json_text(#, 'a'), dqlite_quick_json_has(#, 'é')
			hex(dqlite_regexp_split(#, @))
			hex(dqlite_regexp_replace(#, @, 'é\\1', 1))
			# < 'Ök' COLLATE dqlite_unicode, # < 'OK' COLLATE dqlite_unicode_nocase
			hex(dqlite_convert(#, 'text', 6, 'c'))
			dqlite_convert(#, 'boolean', -1, 'c')
			dqlite_convert(#, 'uuid', -1, 'c')
			dqlite_convert(#, 'json', -1, 'c')
			CASE WHEN length(#) > 0 THEN dqlite_fail('22000', #) END
			""".replace("@", PROGRAM);

	private static final List<String> TIMES = List.of("'2024-3-1T8:00-02'", "'0001-01-01'", "'2024-02-30'",
			"'1969-12-31 23:59:59.999999500'", "'2024-03-01 10:00:00.000000000'", "'9999-12-31 23:59:59.5+02'",
			"'23:59:59.999999999'", "'2024-03-01é'");

	private static final String OF_TIMES = """
			dqlite_convert(#, 'date', -1, 'c')
			dqlite_convert(#, 'time', 6, 'c')
			dqlite_convert(#, 'timestamp', 0, 'c')
			dqlite_convert(#, 'wall', 3, 'c')
			dqlite_convert(#, 'instant', 6, 'c')
			dqlite_convert(#, 'utc', -1, 'c')
			dqlite_convert(#, 'first', -1, NULL)
			dqlite_convert(#, 'last', -1, NULL)
			dqlite_shift(#, x'8000000000080000000065a0bc081c207ffffffffff80e10', 'local')
			dqlite_microseconds(#, 'instant')
			dqlite_quick_field(#, NULL, 'week'), dqlite_quick_format(#, NULL, 'YYYYéIW'), dqlite_quick_has_zone(#)
			dqlite_quick_truncate(#, x'80000000000702e0', 'hour', 'instant')
			dqlite_quick_date(#, x'80000000000702e0'), dqlite_quick_days(#, '2026-03-01')
			dqlite_add_interval(#, 'timestamp', -13, 2, -1, NULL)
			dqlite_shift(#, x'80000000000702e0', 'utc')
			""";

	private static final String OTHERS = """
			abs(unixepoch(dqlite_now()) - unixepoch()) < 600
			dqlite_columns('SELECT name, 1 FROM sqlite_schema')
			""";

	private FunctionAnswers() {
	}

	/**
	 * Return the rows or the error for each query.
	 */
	static Map<String, String> of(Connection connection) throws SQLException {
		Map<String, String> answers = new LinkedHashMap<>();
		answers.putAll(ask(connection, OF_NUMBERS, NUMBERS));
		answers.putAll(ask(connection, OF_TEXTS, TEXTS));
		answers.putAll(ask(connection, OF_TIMES, TIMES));
		answers.putAll(ask(connection, OTHERS, List.of("")));
		assertThat(OF_NUMBERS + OF_TEXTS + OF_TIMES + OTHERS).as("the calls cover all functions")
			.contains(Sql.rows(connection,
					"SELECT DISTINCT name || '(' FROM pragma_function_list WHERE name GLOB 'dqlite_*'"));
		return answers;
	}

	private static Map<String, String> ask(Connection connection, String calls, List<String> values)
			throws SQLException {
		Map<String, String> answers = new LinkedHashMap<>();
		for (String call : calls.lines().toList()) {
			boolean succeeded = false;
			for (String value : values) {
				String query = "/* verbatim */ SELECT " + call.replace("#", value);
				try {
					answers.put(query, Sql.rows(connection, query).toString());
					succeeded = true;
				}
				catch (SQLException ex) {
					// only a refused value is an answer
					if (!ex.getSQLState().matches("(22|42)...")) {
						throw ex;
					}
					answers.put(query,
							ex.getSQLState() + " " + ex.getMessage().replaceAll("127\\.0\\.0\\.1:\\d+", "node"));
				}
			}
			assertThat(succeeded).as("%s takes some value", call).isTrue();
		}
		return answers;
	}

}
