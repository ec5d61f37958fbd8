package io.github.dqlite4j.jdbc.internal.hook;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.sql.SqlStatement;

/**
 * Sees the statements of a connection while Flyway or Liquibase migrates with it.
 */
public interface MigrationObserver {

	/**
	 * Note that the last script may have been rolled back.
	 */
	void rolledBack();

	/**
	 * Note that the statements so far are committed, so that others may have written
	 * since.
	 */
	void committed();

	/**
	 * Return whether statements are of interest. If not, the driver does not analyze
	 * them.
	 */
	boolean isRecording() throws SQLException;

	/**
	 * Run a statement, and note it if it succeeds.
	 * @param accesses what it will read and write; none for most DDL
	 * @param nested whether it is a part of another one, such as {@code DO}
	 * @param action runs it
	 */
	<T> T observe(SqlStatement statement, List<DataAccess> accesses, boolean nested, Action<T> action)
			throws SQLException;

	/**
	 * Runs an observed statement.
	 *
	 * @param <T> the type of its result
	 */
	@FunctionalInterface
	interface Action<T> {

		/**
		 * Run the statement.
		 */
		T run() throws SQLException;

	}

}
