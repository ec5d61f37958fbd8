package io.github.dqlite4j.jdbc.internal.hook;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;

import io.github.dqlite4j.jdbc.internal.session.SessionCheck;
import io.github.dqlite4j.jdbc.sql.SqlStatement;

/**
 * A connection of the driver, as a {@link StatementHook} needs it.
 */
public interface HookableConnection extends Connection {

	/**
	 * Return a connection whose statements pass a hook. It shares session, transaction
	 * and settings with this one, which the hook uses for its own statements. Closing one
	 * closes both.
	 */
	Connection withHook(StatementHook hook) throws SQLException;

	/**
	 * Return the state of the transaction, without asking the engine.
	 */
	TransactionState transactionState() throws SQLException;

	/**
	 * Continue on the database of another connection. Settings and statements are kept;
	 * open results and temporary tables are not.
	 * @param other a connection of the driver, which the caller closes
	 * @throws SQLException if a transaction is open
	 */
	void moveTo(Connection other) throws SQLException;

	/**
	 * Check each further session before it runs a statement. The check belongs to the
	 * database, so {@link #moveTo} takes over that of the other connection.
	 */
	void checkNewSessions(SessionCheck check);

	/**
	 * Say whether the next statements are those of migrations. Each script ends with the
	 * write that enters it in the history of Flyway or Liquibase. Say it again after a
	 * rollback.
	 */
	void migrating(boolean migrating);

	/**
	 * Keep other migrations out until the transaction ends, and other writers out of the
	 * tables that it uses.
	 * @throws SQLException if that was not possible in time
	 */
	void lockForMigration() throws SQLException;

	/**
	 * Tell a listener what is sent for each statement from now on: its translation, or
	 * its steps and their queries. An empty table then gets the steps of one with rows.
	 * The listener must not use the connection.
	 */
	void watch(Consumer<SqlStatement> listener);

	/**
	 * Return what the leader tells about the other clients of the database.
	 */
	OtherClients otherClients();

}
