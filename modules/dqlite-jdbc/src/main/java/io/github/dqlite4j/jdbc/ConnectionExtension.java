package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.client.ConnectionOptions;

/**
 * Opens connections to databases with versions, and can run statements that the engine
 * does not support. Loaded with {@link java.util.ServiceLoader} if a URL has {@code
 * versions=true}. To take part in statements, an extension returns a plain connection
 * {@link io.github.dqlite4j.jdbc.internal.hook.HookableConnection#withHook with a hook}.
 */
public interface ConnectionExtension {

	/**
	 * Open a connection.
	 * @param options the options of the URL
	 * @param databases opens plain connections
	 * @return the connection for the application
	 * @throws SQLException if it can't be opened
	 */
	Connection connect(ConnectionOptions options, Databases databases) throws SQLException;

	/**
	 * Opens connections without the extension, and copies databases.
	 */
	interface Databases {

		/**
		 * Open a connection to a database.
		 * @param name the name of the database, which can be an internal one
		 * @return a new connection
		 * @throws SQLException if no leader is found in time
		 */
		Connection open(String name) throws SQLException;

		/**
		 * Open a connection whose writes fail if its thread has a write transaction,
		 * which would otherwise step aside and be repeated after them.
		 * @param name the name of the database
		 * @return a new connection
		 * @throws SQLException if no leader is found in time
		 */
		default Connection openAlone(String name) throws SQLException {
			return open(name);
		}

		/**
		 * Copy a database with all committed transactions.
		 * @param source the name of the database
		 * @param target the name of the database to create or replace, which nobody may
		 * use
		 * @throws SQLException if it fails; if the connection was lost, the database may
		 * have been copied
		 */
		void copy(String source, String target) throws SQLException;

	}

}
