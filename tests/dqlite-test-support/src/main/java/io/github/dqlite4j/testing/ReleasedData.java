package io.github.dqlite4j.testing;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * Verifies that a database has what the {@link Fixtures fixtures} were written with, and
 * that it can be written to.
 */
public final class ReleasedData {

	private static final List<Object> VALUES = List.of(true, Short.MIN_VALUE, Integer.MAX_VALUE, Long.MIN_VALUE, 1.5f,
			1.0 / 3, new BigDecimal("12345678.91"), "Zoë 🐘", "line\n".repeat(2000), new byte[] { 0, -1, 7 },
			LocalDate.parse("2024-02-29"), LocalTime.parse("14:30:01.5"),
			LocalDateTime.parse("2026-11-21T14:30:00.123456789"), Instant.parse("2026-11-21T23:59:59.25Z"),
			UUID.fromString("123e4567-e89b-12d3-a456-426614174000"));

	private ReleasedData() {
	}

	/**
	 * Verify all that a release has written into the database {@code app}. This changes
	 * it.
	 * @param release the release
	 * @param url the URL of the database
	 * @throws SQLException if a statement fails
	 */
	public static void verifyApp(String release, String url) throws SQLException {
		verifyApp(release, url, false);
	}

	/**
	 * Like {@link #verifyApp(String, String)}, after a conversion, which rounds times to
	 * microseconds, and lets a generated column have all its digits.
	 * @param release the release
	 * @param url the URL of the database
	 * @throws SQLException if a statement fails
	 */
	public static void verifyConvertedApp(String release, String url) throws SQLException {
		verifyApp(release, url, true);
	}

	private static void verifyApp(String release, String url, boolean converted) throws SQLException {
		verifyCommonTables(url, VALUES.stream()
			.map((value) -> (converted && value instanceof LocalDateTime time) ? time.withNano(123_457_000) : value)
			.toList());
		if (!release.equals(Fixtures.SECOND_RELEASE)) {
			verifyBoundedSequences(url);
		}
		if (Fixtures.since(Fixtures.THIRD_RELEASE).contains(release)) {
			verifyDefinitions(url);
		}
		if (Fixtures.since(Fixtures.FOURTH_RELEASE).contains(release)) {
			verifySchemasAndArrays(url);
		}
		if (Fixtures.since(Fixtures.FIFTH_RELEASE).contains(release)) {
			verifyDecimalsAndCopies(url, converted);
		}
		if (Fixtures.since(Fixtures.SIXTH_RELEASE).contains(release)) {
			verifyTextArray(url);
		}
	}

	private static void verifyCommonTables(String url, List<Object> values) throws SQLException {
		verifyReadings(url);
		try (Connection connection = DriverManager.getConnection(url)) {
			verifyTypes(connection, values);
			expect(connection, "PRAGMA user_version", "7");
			expect(connection, "SELECT count(*), sum(n) FROM tick", "60|1830");
			expect(connection, "SELECT id FROM area WHERE west <= 25 AND east >= 25", "2");
			expect(connection, "SELECT rtreecheck('area')", "ok");
			Sql.execute(connection, "INSERT INTO author (name) VALUES ('new')",
					"INSERT INTO book VALUES ('More rivers', 4)");
			expect(connection, "SELECT * FROM author ORDER BY id", "1|first", "2|second", "4|new");
			expect(connection, "SELECT * FROM shelf ORDER BY title", "Logs and lakes|second", "More rivers|new",
					"Rafts and rivers|first");
			expect(connection, "SELECT title FROM titles('rivers') ORDER BY rowid", "Rafts and rivers", "More rivers");
			expect(connection, "SELECT nextval('plain')", "3");
			expect(connection, "SELECT nextval('unused')", "7");
			expect(connection, "SELECT nextval('pooled')", "150");
		}
	}

	/**
	 * Verify the indexes whose entries depend on how SQLite prints a number, and the
	 * integrity of their database.
	 * @param url the URL of the database
	 * @throws SQLException if a statement fails
	 */
	public static void verifyReadings(String url) throws SQLException {
		verifyIndexesOfReadings(url);
		try (Connection connection = DriverManager.getConnection(url)) {
			expect(connection, "PRAGMA integrity_check", "ok");
		}
	}

	/**
	 * Verify that the indexes whose entries depend on how SQLite prints a number find
	 * their rows. Only SQLite's rules print it as they do.
	 * @param url the URL of the database
	 * @throws SQLException if a statement fails
	 */
	public static void verifyIndexesOfReadings(String url) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			expect(connection,
					"/* verbatim */ SELECT id FROM reading INDEXED BY reading_text WHERE cast(v AS text) = cast(1e0 / 3 AS text)",
					"2");
			expect(connection,
					"/* verbatim */ SELECT id FROM long_reading INDEXED BY \"long \"\"ones\"\"\" WHERE length(v) > 17",
					"2", "3");
			expect(connection, "SELECT id FROM label WHERE shown = '0.30000000000000004 m'", "3");
			expect(connection, "SELECT address FROM mail WHERE lower(address) = 'a@example.com'", "A@example.com");
		}
	}

	private static void verifyBoundedSequences(String url) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			expect(connection, "SELECT nextval('cycling')", "1");
			expectFailure(connection, "SELECT nextval('bounded')", "2200H");
		}
	}

	private static void verifyDefinitions(String url) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			Sql.execute(connection, "ALTER TYPE print_size ADD VALUE 'm' AFTER 's'",
					"INSERT INTO poster (name, size, price) VALUES ('äpfel', 'm', 30)");
			expectFailure(connection, "INSERT INTO poster (size) VALUES ('xl')", "23514");
			expect(connection, "SELECT n FROM poster ORDER BY size", "2", "3", "1");
			expect(connection, "SELECT count(DISTINCT id), count(created) FROM poster", "3|3");
			expect(connection, "SELECT n, quarter FROM fruit ORDER BY n", "1|2.5000000000000000",
					"3|7.5000000000000000");
			Sql.execute(connection, "UPDATE poster SET price = 21 WHERE n = 2");
			expect(connection, "SELECT n FROM poster WHERE changed IS NOT NULL AND edited IS NOT NULL", "2");
			Sql.execute(connection, "DROP INDEX by_name ON poster", "DROP VIEW fruit", "DROP TABLE poster",
					"DROP FUNCTION touch", "DROP TYPE print_size", "CREATE SEQUENCE poster_n_seq");
		}
	}

	private static void verifySchemasAndArrays(String url) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			expect(connection, "SELECT id FROM depot.parcel WHERE 'b' = ANY (tags)", "1");
			expect(connection, "SELECT * FROM first_tag ORDER BY id", "1|a", "2|c");
			expect(connection, "SELECT id FROM depot.parcel WHERE worth > 9.5", "1");
			expect(connection, "SELECT count(*) FROM pg_extension WHERE extname = 'pgcrypto'", "1");
			expectFailure(connection, "SELECT * FROM public.parcel", "42P01");
			expectFailure(connection, "DELETE FROM depot.parcel", "P0001");
			expectFailure(connection, "INSERT INTO depot.parcel (id, code) VALUES (3, 'x')", "23505");
			Sql.execute(connection, "ALTER TABLE depot.parcel DROP CONSTRAINT one_code",
					"INSERT INTO depot.parcel (id, code) VALUES (3, 'x')");
		}
	}

	private static void verifyDecimalsAndCopies(String url, boolean converted) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			expect(connection, "SELECT rate, total FROM loan ORDER BY rate", "1.50|12345678901234567890.10", "10|9.00");
			expectFailure(connection, "INSERT INTO loan (rate) VALUES (1.500)", "23505");
			expect(connection, "SELECT total + 0.01, due + 1 FROM saved_loan WHERE total > 10",
					"12345678901234567890.11|2024-03-01");
			Sql.execute(connection, "ALTER TYPE risk ADD VALUE 'medium' AFTER 'low'",
					"UPDATE loan SET risks = risks || '{medium}' WHERE rate = 10");
			expect(connection, "SELECT r FROM loan, unnest(risks) r WHERE rate = 10 ORDER BY r", "low", "medium",
					"high");
			if (!converted) {
				expectFailure(connection, "INSERT INTO payment (net) VALUES (9999999999999.99)", "22003");
			}
			expect(connection, "SELECT gross FROM payment ORDER BY net", "10.50", "70.00");
			// only the row "first schema" lets this schema find a table of public
			Sql.execute(connection, "SET search_path = depot");
			expect(connection, "SELECT count(*) FROM tick", "60");
		}
		try (Connection connection = DriverManager
			.getConnection(url + (url.contains("?") ? "&" : "?") + "unicodeOrder=true")) {
			expect(connection, "SELECT code FROM payment ORDER BY code", "Z", "a");
			Sql.execute(connection, "DELETE FROM paid WHERE net > 9");
			expect(connection, "SELECT code FROM payment", "a");
		}
	}

	private static void verifyTextArray(String url) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			Sql.execute(connection, "INSERT INTO post VALUES (3, '{b,c}')");
			expect(connection, "SELECT id FROM post WHERE tags::text LIKE '%c%' AND 'b' = ANY (tags)", "3");
			expect(connection, "SELECT id FROM post WHERE 'b' = ANY (tags) ORDER BY id", "1", "3");
		}
	}

	/**
	 * Verify the rows of the tables and views in the database {@code store} of the
	 * fixture {@code defaults}. The values are those that its release has read without
	 * any setting.
	 * @param url the URL of the database
	 * @throws SQLException if a statement fails
	 */
	public static void verifyStoreOfDefaults(String url) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			expect(connection, "SELECT version, checksum FROM flyway_schema_history WHERE success ORDER BY 1",
					"1|-1247240586", "2|1405643356", "3|1196468500");
			expect(connection, "SELECT * FROM customer ORDER BY id", "1|Ann|ann@example.com", "2|bob|bob@example.com",
					"3|Cy|CY@EXAMPLE.COM");
			expect(connection, "SELECT * FROM purchase ORDER BY id", "1|1|30|3|urgent|{\"n\": 9}",
					"2|1|20|1|URGENT|{\"n\": 10}", "3|2|500|0|null|[1]");
			expect(connection, "SELECT * FROM audit ORDER BY purchase", "1|urgent", "2|urgent");
			expect(connection, "SELECT * FROM setting", "rate|19.9|1.5|12.5000");
			verifyIllTypedValues(connection);
			verifyViewsOfDefaults(connection);
			expect(connection, "PRAGMA integrity_check", "ok");
		}
	}

	private static void verifyIllTypedValues(Connection connection) throws SQLException {
		expect(connection, "SELECT * FROM loose ORDER BY code NULLS LAST",
				"invalid|12 apples|70000|12345.50|too long|maybe|2023-02-30|noon|no uuid|{broken",
				"spelled|1.5||n/a|12345|2|29.02.2024|2024-02-29T14:30:00+02:00|123E4567E89B12D3A456426614174000"
						+ "|{\"a\": 1, \"a\": 2}",
				"valid|1|2|3.25|abc|t|2024-02-29|2024-02-29 14:30:00|123e4567-e89b-12d3-a456-426614174000|{\"a\": 1}",
				"null|3000000000" + "|null".repeat(8));
	}

	/**
	 * These views have no mark. The comments say what they gave by the rules of SQLite.
	 */
	private static void verifyViewsOfDefaults(Connection connection) throws SQLException {
		// the same rows
		expect(connection, "SELECT * FROM turnover ORDER BY total", "Ann|50", "bob|500");
		expect(connection, "SELECT * FROM doubled ORDER BY code NULLS LAST", "invalid|24", "spelled|3.0", "valid|2",
				"null|6000000000");
		// the same rows, because PostgreSQL's rules refuse them
		expect(connection, "SELECT * FROM mixed_sets ORDER BY id", "1", "3");
		expect(connection, "SELECT * FROM by_details", "3", "2", "1");
		// NULL for the division by zero, and the first row of the subquery
		expectFailure(connection, "SELECT * FROM piece_price", "22012");
		expect(connection, "SELECT * FROM piece_price WHERE id < 3 ORDER BY id", "1|10", "2|20");
		expectFailure(connection, "SELECT * FROM first_purchase", "21000");
		// Ann, 1 and 3
		expect(connection, "SELECT * FROM a_names");
		expect(connection, "SELECT * FROM a_name_count", "0");
		expect(connection, "SELECT * FROM first_note", "2");
		expect(connection, "/* verbatim */ SELECT * FROM piece_price ORDER BY id", "1|10", "2|20", "3|null");
		expect(connection, "/* verbatim */ SELECT * FROM first_purchase ORDER BY id", "1|30", "2|500", "3|null");
		expect(connection, "/* verbatim */ SELECT * FROM a_names, a_name_count, first_note", "Ann|1|3");
	}

	private static void verifyTypes(Connection connection, List<Object> values) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery("SELECT * FROM types ORDER BY id")) {
			for (boolean filled : List.of(true, false)) {
				expectEqual("another row of types", true, rows.next());
				for (int i = 0; i < values.size(); i++) {
					Object value = values.get(i);
					expectEqual(rows.getMetaData().getColumnName(i + 2), filled ? value : null,
							rows.getObject(i + 2, value.getClass()));
				}
			}
		}
	}

	private static void expect(Connection connection, String query, String... rows) throws SQLException {
		expectEqual(query, Arrays.asList(rows), Sql.rows(connection, query));
	}

	private static void expectFailure(Connection connection, String sql, String state) {
		String outcome = "no failure";
		try {
			Sql.execute(connection, sql);
		}
		catch (SQLException ex) {
			outcome = ex.getSQLState();
		}
		expectEqual(sql, state, outcome);
	}

	private static void expectEqual(String what, @Nullable Object expected, @Nullable Object actual) {
		if (!Objects.deepEquals(expected, actual)) {
			throw new AssertionError(what + ": expected " + expected + " but was " + actual);
		}
	}

}
