package io.github.dqlite4j.tool.sql;

import java.io.PrintWriter;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.DqliteResultSet;
import org.jspecify.annotations.Nullable;

/**
 * Prints a result row by row as it arrives.
 */
@FunctionalInterface
interface ResultPrinter {

	/**
	 * Print a result.
	 * @param rows the result, positioned before its first row
	 * @param settings the output settings
	 * @param out the writer
	 * @return the number of rows
	 */
	long print(ResultSet rows, SqlSettings settings, PrintWriter out) throws SQLException;

	/**
	 * Return the names of the columns.
	 */
	static List<String> labels(ResultSet rows) throws SQLException {
		ResultSetMetaData metaData = rows.getMetaData();
		List<String> labels = new ArrayList<>();
		for (int i = 1; i <= metaData.getColumnCount(); i++) {
			labels.add(metaData.getColumnLabel(i));
		}
		return labels;
	}

	/**
	 * Return a value as it is stored, but a time without the zeros at its end.
	 */
	static @Nullable Object value(ResultSet rows, int column) throws SQLException {
		Object stored = rows.unwrap(DqliteResultSet.class).getStoredValue(column);
		return (stored instanceof String) ? rows.getString(column) : stored;
	}

	/**
	 * Return a value for output as text, in which a decimal has the digits that the
	 * driver gives it, as in 12.50.
	 */
	static @Nullable Object shown(ResultSet rows, int column) throws SQLException {
		Object value = value(rows, column);
		int type = rows.getMetaData().getColumnType(column);
		boolean isDecimal = (type == Types.NUMERIC || type == Types.DECIMAL) && value instanceof Number number
				&& Double.isFinite(number.doubleValue());
		return isDecimal ? new BigDecimal(rows.getString(column)) : value;
	}

}
