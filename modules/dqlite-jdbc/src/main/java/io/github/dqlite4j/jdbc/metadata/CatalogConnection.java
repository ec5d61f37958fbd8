package io.github.dqlite4j.jdbc.metadata;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

import io.github.dqlite4j.protocol.RowBatch;

/**
 * A connection that can describe the schema without beginning a transaction.
 */
public interface CatalogConnection extends Connection {

	/**
	 * Prepare an internal query.
	 * @param sql the query
	 * @param parameterCount the number of parameters
	 * @return the statement
	 * @throws SQLException if the connection is closed
	 */
	PreparedStatement prepareCatalogQuery(String sql, int parameterCount) throws SQLException;

	/**
	 * Return computed rows as a result.
	 * @param rows the rows
	 * @return the result, which belongs to a statement of its own
	 * @throws SQLException if the connection is closed
	 */
	ResultSet resultOf(RowBatch rows) throws SQLException;

}
