package io.github.dqlite4j.types;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/**
 * {@code getObject} returns the class for the declared type, as with other databases.
 */
@Tag("slow")
class DeclaredClassTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	static Stream<Arguments> values() {
		return Stream.of(arguments("INT", "7", 7), arguments("integer", "-2147483648", Integer.MIN_VALUE),
				arguments("SMALLINT", "7", 7), arguments("BIGINT", "7", 7L), arguments("INTEGER PRIMARY KEY", "7", 7L),
				arguments("bigint generated always as identity primary key", "7", 7L),
				arguments("DECIMAL(10,2)", "1.5", new BigDecimal("1.50")),
				arguments("numeric(12, 3)", "20000000", new BigDecimal("20000000.000")),
				arguments("DECIMAL(10,2)", "1.234", new BigDecimal("1.23")),
				arguments("NUMERIC", "1.5", new BigDecimal("1.5")), arguments("DOUBLE PRECISION", "2", 2.0),
				arguments("BOOLEAN", "true", true), arguments("VARCHAR(10)", "7", "7"),
				arguments("DATE", "'2026-11-21'", Date.valueOf("2026-11-21")),
				arguments("TIMESTAMP", "'2026-11-21 14:30:00.000000000'", Timestamp.valueOf("2026-11-21 14:30:00")),
				arguments("TIMESTAMP WITH TIME ZONE", "'2026-11-21 14:30:00Z'",
						Timestamp.from(Instant.parse("2026-11-21T14:30:00Z"))),
				arguments("TIME", "'14:30'", Time.valueOf("14:30:00")));
	}

	@ParameterizedTest
	@MethodSource("values")
	void returnsTheDeclaredClass(String declared, String literal, Object expected) throws SQLException {
		try (Connection connection = node.connect(); Statement statement = connection.createStatement()) {
			statement.execute("create table t (a " + declared + ")");
			statement.execute("insert into t values (" + literal + ")");
			for (String query : new String[] { "select a from t", "select x.a as b from t x", "select * from t" }) {
				try (ResultSet rows = statement.executeQuery(query)) {
					assertThat(rows.getMetaData().getColumnClassName(1)).isEqualTo(expected.getClass().getName());
					assertThat(rows.next()).isTrue();
					assertThat(rows.getObject(1)).isEqualTo(expected);
					if (expected instanceof BigDecimal) {
						assertThat(rows.getBigDecimal(1)).isEqualTo(expected);
					}
				}
			}
		}
	}

	@Test
	void returnsTheStoredValueIfItDoesNotMatch() throws SQLException {
		try (Connection connection = node.connect(); Statement statement = connection.createStatement()) {
			statement.execute("create table t (a int, b boolean, c date, d decimal(5,1), e timestamp, f timestamp)");
			statement.execute(
					"/* verbatim */ insert into t values (3000000000, 2, 'soon', 'much', 1700000000000, '2026-11-21 14:30:00')");
			try (ResultSet rows = statement.executeQuery("select a, b, c, d, e, f, a + 0 from t")) {
				assertThat(rows.next()).isTrue();
				Object[] stored = { 3_000_000_000L, 2L, "soon", "much", 1_700_000_000_000L, "2026-11-21 14:30:00",
						3_000_000_000L };
				for (int i = 0; i < stored.length; i++) {
					assertThat(rows.getObject(i + 1)).isEqualTo(stored[i]);
				}
			}
		}
	}

	@Test
	void noticesANewDeclaration() throws SQLException {
		try (Connection connection = node.connect(); Statement statement = connection.createStatement()) {
			for (String declared : new String[] { "int", "bigint" }) {
				statement.execute("create table t (a " + declared + ")");
				statement.execute("insert into t values (1)");
				try (ResultSet rows = statement.executeQuery("select a from t")) {
					assertThat(rows.next()).isTrue();
					assertThat(rows.getObject(1)).isEqualTo(declared.equals("int") ? (Object) 1 : (Object) 1L);
				}
				statement.execute("drop table t");
			}
		}
	}

}
