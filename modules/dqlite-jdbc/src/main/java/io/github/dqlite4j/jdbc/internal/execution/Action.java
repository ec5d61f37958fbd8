package io.github.dqlite4j.jdbc.internal.execution;

import java.sql.SQLException;

/**
 * An action that can throw an {@link SQLException}.
 *
 * @param <T> the type of the result
 */
@FunctionalInterface
public interface Action<T> {

	/**
	 * Run the action.
	 */
	T run() throws SQLException;

}
