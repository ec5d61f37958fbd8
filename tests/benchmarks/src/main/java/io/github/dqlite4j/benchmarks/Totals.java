package io.github.dqlite4j.benchmarks;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * What a database must contain after a number of writes.
 *
 * @param table the table to which each write adds a row
 * @param sums the columns, as {@code table.column}, to whose sum each write adds its
 * amount
 */
record Totals(String table, List<String> sums) {

	/**
	 * Check the database.
	 * @param writes the number of writes since the tables were created
	 * @param amount the sum of their amounts
	 * @throws IllegalStateException if the database has other totals
	 */
	void verify(Connection connection, long writes, long amount) throws SQLException {
		expect(connection, "SELECT count(*) FROM " + this.table, writes);
		for (String column : this.sums) {
			expect(connection, "SELECT coalesce(sum(" + column + "), 0) FROM " + column.split("\\.")[0], amount);
		}
	}

	private static void expect(Connection connection, String query, long expected) throws SQLException {
		try (Statement statement = connection.createStatement(); ResultSet result = statement.executeQuery(query)) {
			result.next();
			if (result.getLong(1) != expected) {
				throw new IllegalStateException(query + " returns " + result.getLong(1) + " instead of " + expected);
			}
		}
	}

}
