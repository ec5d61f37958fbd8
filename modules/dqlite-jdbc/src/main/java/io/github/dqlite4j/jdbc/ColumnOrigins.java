package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.jdbc.internal.transaction.Transaction;
import io.github.dqlite4j.jdbc.metadata.CatalogColumn;
import io.github.dqlite4j.jdbc.metadata.CatalogColumns;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Finds the table columns that the columns of a result come from. A connection asks the
 * engine once per query, which costs a round trip.
 */
final class ColumnOrigins {

	private static final int MAX_CACHED = 100;

	private static final int MAX_CACHED_LENGTH = 20_000;

	private final DqliteConnection connection;

	private final Map<Result, List<@Nullable CatalogColumn>> cache = new ConcurrentHashMap<>();

	/**
	 * Whether the engine can return them. Released builds can't.
	 */
	private volatile boolean supported = true;

	ColumnOrigins(DqliteConnection connection) {
		this.connection = connection;
	}

	/**
	 * Find the table columns of a result.
	 * @param sql the query
	 * @param columnNames the names of the result's columns
	 * @param received whether all rows were received
	 * @return the table column of each column; {@code null} for an expression, or if it
	 * can't be determined
	 * @throws SQLException if asking for them ends nodes, or the transaction
	 */
	List<@Nullable CatalogColumn> find(String sql, List<String> columnNames, boolean received) throws SQLException {
		Result result = new Result(sql, columnNames, this.connection.runner().sessions().schemaChanges(),
				this.connection.runner().schemaGeneration());
		List<@Nullable CatalogColumn> columns = this.cache.get(result);
		if (columns != null) {
			return columns;
		}
		List<@Nullable CatalogColumn> unknown = Collections.nCopies(columnNames.size(), null);
		if (!this.supported) {
			return unknown;
		}
		Transaction transaction = this.connection.runner().executor().transaction();
		boolean wasUsable = transaction.isUsable();
		try {
			columns = read(sql, received);
		}
		catch (SQLException ex) {
			if (SqlExceptions.ENDS_NODES.equals(ex.getSQLState()) || wasUsable && !transaction.isUsable()) {
				throw ex;
			}
			// the next statement reports a lost connection
			this.supported = !String.valueOf(ex.getMessage()).contains("no such function");
			return unknown;
		}
		columns = (columns.size() == columnNames.size()) ? columns : unknown;
		if (this.cache.size() >= MAX_CACHED) {
			this.cache.clear();
		}
		if (sql.length() <= MAX_CACHED_LENGTH) {
			this.cache.put(result, columns);
		}
		return columns;
	}

	/**
	 * While a result is open, another connection is used, so that the remaining rows need
	 * not be buffered. It does not see uncommitted changes of this connection.
	 */
	private List<@Nullable CatalogColumn> read(String sql, boolean received) throws SQLException {
		if (received) {
			return CatalogColumns.origins(this.connection, sql);
		}
		try (DqliteConnection other = DqliteConnection.open(this.connection.options())) {
			return CatalogColumns.origins(other, sql);
		}
	}

	/**
	 * A result is described anew after the connection has changed the schema, or has
	 * noticed that another one has.
	 */
	private record Result(String sql, List<String> columnNames, long schemaChanges, long generation) {

	}

}
