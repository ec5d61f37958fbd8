package io.github.dqlite4j.testing;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs SQL on a connection, or on a new one if a URL is given.
 */
public final class Sql {

	private Sql() {
	}

	/**
	 * Execute statements.
	 * @param connection the connection
	 * @param statements the statements
	 */
	public static void execute(Connection connection, String... statements) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			for (String sql : statements) {
				statement.execute(sql);
			}
		}
	}

	/**
	 * Execute statements on a new connection.
	 * @param url the JDBC URL
	 * @param statements the statements
	 */
	public static void execute(String url, String... statements) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			execute(connection, statements);
		}
	}

	/**
	 * Return the first column of the first row.
	 * @param connection the connection
	 * @param query the query
	 */
	public static long number(Connection connection, String query) throws SQLException {
		try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
			if (!rows.next()) {
				throw new AssertionError("No rows: " + query);
			}
			return rows.getLong(1);
		}
	}

	/**
	 * Return the first column of the first row, on a new connection.
	 * @param url the JDBC URL
	 * @param query the query
	 */
	public static long number(String url, String query) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			return number(connection, query);
		}
	}

	/**
	 * Return all rows, each with its columns joined by a bar.
	 * @param connection the connection
	 * @param query the query
	 */
	public static List<String> rows(Connection connection, String query) throws SQLException {
		try (Statement statement = connection.createStatement(); ResultSet result = statement.executeQuery(query)) {
			List<String> rows = new ArrayList<>();
			while (result.next()) {
				List<String> columns = new ArrayList<>();
				for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
					columns.add(result.getString(i));
				}
				rows.add(String.join("|", columns));
			}
			return rows;
		}
	}

	/**
	 * Return all rows, each with its columns joined by a bar, on a new connection.
	 * @param url the JDBC URL
	 * @param query the query
	 */
	public static List<String> rows(String url, String query) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			return rows(connection, query);
		}
	}

}
