package io.github.dqlite4j.jdbc;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.metadata.CatalogColumn;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.ColumnReader;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Rejects numbers that would lose digits. In a column declared as {@code DECIMAL},
 * {@code NUMERIC} or an integer, the engine converts numeric text to a 64-bit integer or
 * a double, and silently drops the remaining digits. Digits beyond the declared scale may
 * be dropped, as in other databases.
 * <p>
 * The table is only read for numbers that are too long, which costs one round trip.
 */
final class RoundingGuard {

	/**
	 * The number of decimal digits that a double always preserves.
	 */
	private static final int DIGITS_OF_A_DOUBLE = 15;

	/**
	 * The length from which a text is only parsed as a number if its column is numeric.
	 */
	private static final int MAX_LENGTH = 2000;

	private static final Pattern NUMBER = Pattern
		.compile("\\s*+[-+]?+(\\d++(\\.\\d*+)?+|\\.\\d++)([eE][-+]?+\\d{1,9}+)?+\\s*+");

	private static final List<String> OTHER_AFFINITIES = List.of("CHAR", "CLOB", "TEXT", "BLOB", "REAL", "FLOA",
			"DOUB");

	private RoundingGuard() {
	}

	/**
	 * Check the values of a statement.
	 * @param statement the statement
	 * @param executions the parameter values of each execution
	 * @param connection the connection that runs it
	 * @throws SQLException if a column can't store a value exactly (22003)
	 */
	static void check(SqlStatement statement, List<Parameters> executions, DqliteConnection connection)
			throws SQLException {
		if (!statement.kind().writes()) {
			return;
		}
		Map<Integer, CatalogColumn> columns = null;
		for (Parameters values : executions) {
			for (int i = 0; i < values.count(); i++) {
				if (values.value(i) instanceof String text && isLongNumber(text)) {
					columns = (columns != null) ? columns : WrittenColumns.find(statement.sql(), connection);
					requireExact(text, columns.get(i + 1));
				}
			}
		}
	}

	/**
	 * Return whether a text is a number that neither a 64-bit integer nor a double can
	 * store exactly.
	 */
	static boolean isLongNumber(String text) {
		boolean mayBeLong = text.length() > DIGITS_OF_A_DOUBLE || text.indexOf('E') >= 0 || text.indexOf('e') >= 0;
		return mayBeLong && text.charAt(0) <= '9' && NUMBER.matcher(text).matches()
				&& (text.length() > MAX_LENGTH || !isExact(new BigDecimal(text.trim())));
	}

	private static boolean isExact(BigDecimal number) {
		if (number.scale() == 0 && number.unscaledValue().bitLength() < Long.SIZE) {
			return true;
		}
		double stored = number.doubleValue();
		return number.stripTrailingZeros().precision() <= DIGITS_OF_A_DOUBLE && !Double.isInfinite(stored)
				&& BigDecimal.valueOf(stored).compareTo(number) == 0;
	}

	private static void requireExact(String text, @Nullable CatalogColumn column) throws SQLException {
		if (column == null || !isNumeric(column.typeName().toUpperCase(Locale.ROOT))) {
			return;
		}
		BigDecimal number = new BigDecimal(text.trim());
		int scale = column.digits();
		if (scale == 0 || number.scale() <= scale || !isExact(number.setScale(scale, RoundingMode.HALF_UP))) {
			throw SqlExceptions.data("The number " + ColumnReader.shorten(text) + " has too many digits for the column "
					+ column.name() + " of the table " + column.table() + ", which is declared as " + column.typeName()
					+ ": the engine would store " + number.doubleValue() + ". Round the number to " + DIGITS_OF_A_DOUBLE
					+ " digits, or declare the column as TEXT", "22003");
		}
	}

	/**
	 * Return whether a declared type has the affinity NUMERIC or INTEGER. {@code ANY} has
	 * none in STRICT tables.
	 */
	private static boolean isNumeric(String type) {
		return type.contains("INT")
				|| !type.isEmpty() && !type.equals("ANY") && OTHER_AFFINITIES.stream().noneMatch(type::contains);
	}

}
