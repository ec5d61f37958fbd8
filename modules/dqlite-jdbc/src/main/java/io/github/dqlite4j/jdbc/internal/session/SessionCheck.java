package io.github.dqlite4j.jdbc.internal.session;

import java.sql.SQLException;

/**
 * Decides whether a connection may continue after its session was replaced. While it had
 * none, its database may have been given to others.
 */
@FunctionalInterface
public interface SessionCheck {

	/**
	 * Check the new session, which is open but has run no statement.
	 * @throws SQLException if the connection must not use it
	 */
	void check() throws SQLException;

}
