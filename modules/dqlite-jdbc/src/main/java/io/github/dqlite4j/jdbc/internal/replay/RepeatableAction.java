package io.github.dqlite4j.jdbc.internal.replay;

import java.sql.SQLException;

/**
 * A part of a transaction that decides by what it reads which statements to run, such as
 * the commit of a version. If the transaction is repeated after it has stepped aside, the
 * action is called again at the same place, instead of its recorded statements. It must
 * not change what the application's own statements read or write.
 */
@FunctionalInterface
public interface RepeatableAction {

	/**
	 * Run the statements on the connection of the transaction.
	 * @throws SQLException if one fails, which fails the transaction
	 */
	void run() throws SQLException;

}
