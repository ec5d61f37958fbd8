package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs statements whose parameters and results are integers.
 */
final class Numbers {

	private Numbers() {
	}

	/**
	 * Run a statement.
	 * @return the first column of its result, if it has one
	 */
	static List<Long> run(Connection connection, String sql, long... parameters) throws SQLException {
		return rows(connection, sql, parameters).stream().map((row) -> row[0]).toList();
	}

	/**
	 * Run a statement.
	 * @return its rows, if it has a result
	 */
	static List<long[]> rows(Connection connection, String sql, long... parameters) throws SQLException {
		List<long[]> rows = new ArrayList<>();
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			for (int i = 0; i < parameters.length; i++) {
				statement.setLong(i + 1, parameters[i]);
			}
			if (statement.execute()) {
				ResultSet result = statement.getResultSet();
				while (result.next()) {
					long[] row = new long[result.getMetaData().getColumnCount()];
					for (int i = 0; i < row.length; i++) {
						row[i] = result.getLong(i + 1);
					}
					rows.add(row);
				}
			}
		}
		return rows;
	}

}
