package io.github.dqlite4j.types;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.MonthDay;
import java.time.Year;
import java.time.YearMonth;
import java.util.Calendar;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/**
 * Tests for reading values as classes that JDBC has no getter for.
 */
class RequestedClassTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection connection;

	@BeforeEach
	void connect() throws SQLException {
		this.connection = node.connect();
	}

	static Stream<Arguments> values() {
		Calendar calendar = Calendar.getInstance();
		calendar.setTimeInMillis(Instant.parse("2026-11-21T14:30:00.123Z").toEpochMilli());
		return Stream.of(arguments("text", DayOfWeek.MONDAY, DayOfWeek.class),
				arguments("text", Size.LARGE, Size.class), arguments("integer", Year.of(2026), Year.class),
				arguments("text", Year.of(-44), Year.class), arguments("text", YearMonth.of(2026, 11), YearMonth.class),
				arguments("text", YearMonth.of(12026, 1), YearMonth.class),
				arguments("text", MonthDay.of(2, 29), MonthDay.class), arguments("char(1)", 'é', Character.class),
				arguments("char(1)", ' ', char.class), arguments("integer", '7', Character.class),
				arguments("text", "text", CharSequence.class), arguments("timestamp", calendar, Calendar.class));
	}

	@ParameterizedTest
	@MethodSource("values")
	void valueIsReadAsItWasWritten(String declaration, Object value, Class<?> type) throws SQLException {
		Sql.execute(this.connection, "create table t (v " + declaration + ")");
		try (PreparedStatement insert = this.connection.prepareStatement("insert into t values (?)")) {
			insert.setObject(1, value);
			insert.executeUpdate();
		}
		ResultSet row = row("select v from t");
		assertThat((Object) row.getObject(1, type)).isEqualTo(value);
		assertThat((Object) row.getObject("v", type)).isEqualTo(value);
	}

	@ParameterizedTest
	@ValueSource(classes = { Size.class, Year.class, YearMonth.class, MonthDay.class, Character.class,
			CharSequence.class, Calendar.class })
	void nullIsNull(Class<?> type) throws SQLException {
		ResultSet row = row("select null");
		assertThat((Object) row.getObject(1, type)).isNull();
		assertThat(row.wasNull()).isTrue();
	}

	static Stream<Arguments> misfits() {
		return Stream.of(arguments("'small'", Size.class, "22018", "'small' is not a constant of"),
				arguments("0", Size.class, "22018", "[SMALL, LARGE]"),
				arguments("2000000000", Year.class, "22003", "2000000000"),
				arguments("'soon'", Year.class, "22018", "'soon'"),
				arguments("'2026-13'", YearMonth.class, "22007", "'2026-13' is not a month such as 2026-11"),
				arguments("'--02-30'", MonthDay.class, "22007", "'--02-30' is not a day such as --11-21"),
				arguments("'ab'", Character.class, "22018", "'ab' is not one character"),
				arguments("''", Character.class, "22018", "'' is not one character"),
				arguments("'soon'", Calendar.class, "22007", "'soon'"));
	}

	@ParameterizedTest
	@MethodSource("misfits")
	void valueThatDoesNotFitIsRejected(String literal, Class<?> type, String state, String message)
			throws SQLException {
		ResultSet row = row("select " + literal);
		assertThatExceptionOfType(SQLDataException.class).isThrownBy(() -> row.getObject(1, type))
			.withMessageContaining(message)
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo(state));
	}

	@Test
	@SuppressWarnings("deprecation")
	void decimalIsRoundedToTheRequestedScale() throws SQLException {
		ResultSet row = row("select 1.25 as v, null");
		assertThat(row.getBigDecimal(1, 1)).isEqualTo(new BigDecimal("1.3"));
		assertThat(row.getBigDecimal("v", 3)).isEqualTo(new BigDecimal("1.250"));
		assertThat(row.getBigDecimal(2, 1)).isNull();
	}

	private ResultSet row(String query) throws SQLException {
		ResultSet rows = this.connection.createStatement().executeQuery(query);
		assertThat(rows.next()).isTrue();
		return rows;
	}

	enum Size {

		SMALL, LARGE {

			@Override
			public String toString() {
				return "L";
			}

		}

	}

}
