package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.sql.Statement;

/**
 * What a {@link Statement} is unwrapped as by R2DBC, whose batches can return rows and so
 * can't use those of JDBC.
 */
public interface BatchEntries {

	/**
	 * Run a text like {@link Statement#execute(String)}, but apply all of its statements
	 * or none, like an entry of a batch.
	 * @param sql the text
	 * @throws SQLException if a statement fails
	 */
	void executeEntry(String sql) throws SQLException;

}
