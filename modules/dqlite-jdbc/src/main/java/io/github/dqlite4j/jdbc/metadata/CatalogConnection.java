package io.github.dqlite4j.jdbc.metadata;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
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

	/**
	 * Read the schemas of the database as this connection sees them.
	 */
	SearchPath searchPath() throws SQLException;

	/**
	 * Choose the search path; none for the default.
	 */
	void setSearchPath(List<String> names);

	/**
	 * Add one of the {@linkplain SearchPath#announced() announced names} of schemas.
	 */
	void announceSchema(String name);

	/**
	 * Add one of the {@linkplain SearchPath#mapped() mapped tables}.
	 */
	void announceTable(String name);

	/**
	 * Return whether every member of the cluster can run a definition that calls our
	 * functions, so that new columns get their stored forms.
	 */
	boolean allHaveForms() throws SQLException;

	/**
	 * End SET LOCAL and SET CONSTRAINTS, for a tool that only pretends to commit.
	 * @throws SQLException if a deferred key is violated
	 */
	void endLocalSettings() throws SQLException;

}
