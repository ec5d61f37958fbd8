package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * The content of a transaction.
 *
 * @param <T> the type of the result
 */
@FunctionalInterface
public interface Work<T> {

	/**
	 * Run the statements.
	 * @param connection the connection, which is neither committed nor closed here
	 * @throws SQLException if a statement fails
	 */
	T run(Connection connection) throws SQLException;

}
