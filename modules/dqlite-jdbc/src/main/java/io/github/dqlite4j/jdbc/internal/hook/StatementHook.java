package io.github.dqlite4j.jdbc.internal.hook;

import java.sql.SQLException;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Runs statements that the engine does not know, and adds steps to others. It sees each
 * statement of the application before it is translated, and none that is sent while it
 * runs one.
 */
public interface StatementHook {

	/**
	 * Return whether {@link #execute} has to run a statement. This is asked for each
	 * execution, and must not use the connection.
	 */
	boolean concerns(SqlStatement statement);

	/**
	 * Return whether {@link #execute} runs a statement as it is, between steps of its
	 * own. Only then can it be a part of a WITH that writes.
	 */
	default boolean onlySurrounds(SqlStatement statement) {
		return false;
	}

	/**
	 * Return whether a statement of a kind that the driver does not know has rows.
	 */
	boolean returnsRows(SqlStatement statement);

	/**
	 * Run a statement, with the lock of the connection.
	 * @param execution the statement, which must get exactly one result
	 */
	void execute(Execution execution) throws SQLException;

	/**
	 * Prepare for a rebuild that gives the rows of a table new values. It is a step of a
	 * statement about another table, such as a new foreign key.
	 */
	default void beforeConverting(String table) throws SQLException {
	}

	/**
	 * Note that Flyway or Liquibase begins or ends to run scripts. This must not use the
	 * connection.
	 * @return what has to see their statements, or {@code null}
	 */
	default @Nullable MigrationObserver migrating(boolean migrating) {
		return null;
	}

	/**
	 * Return what the metadata has to show besides the schema.
	 * @param tablePattern the tables that are asked for, or {@code null} for all
	 */
	CatalogAdditions catalog(@Nullable String tablePattern) throws SQLException;

	/**
	 * Return the options with which another connection would see the same data.
	 */
	ConnectionOptions options();

	/**
	 * Return what {@link java.sql.Connection#unwrap} offers besides the connection.
	 */
	Object api();

}
