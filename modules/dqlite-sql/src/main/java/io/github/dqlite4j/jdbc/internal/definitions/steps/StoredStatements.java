package io.github.dqlite4j.jdbc.internal.definitions.steps;

import java.sql.SQLException;
import java.util.List;

/**
 * Runs the SQL of SQLite on a connection, without translating it.
 */
public interface StoredStatements {

	/**
	 * Run statements exactly as they are written, such as stored definitions.
	 */
	void executeStored(List<String> statements) throws SQLException;

	/**
	 * Run a query as it is written.
	 * @param query the query
	 * @param parameters texts and {@code Long}s
	 * @return its rows as texts, in which NULL is empty
	 */
	List<List<String>> rows(String query, Object... parameters) throws SQLException;

	/**
	 * Return the first column of {@link #rows}.
	 */
	default List<String> texts(String query, Object... parameters) throws SQLException {
		return rows(query, parameters).stream().map((row) -> row.get(0)).toList();
	}

}
