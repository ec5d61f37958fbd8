package io.github.dqlite4j.jdbc.internal.definitions.steps;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.NameChange;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.sql.SqlStatement;

/**
 * The connection on which a {@link SchemaChange} runs. The methods that execute take one
 * or several statements without parameters and without rows.
 */
public interface SchemaSession extends StoredStatements {

	/**
	 * Run statements as if the application had sent them: the rules for the schema see
	 * them, and they are translated.
	 */
	void execute(String sql) throws SQLException;

	/**
	 * Translate and run statements that are sent as one.
	 */
	void executeWithoutRules(String sql) throws SQLException;

	/**
	 * Return the text to store for a column or constraint.
	 * @param part its tree, in the spelling of SQLite
	 * @param table its table, in which it may replace a column
	 */
	String translate(TableDefinition part, Table table) throws SQLException;

	/**
	 * Return the text to store for a trigger or view.
	 */
	String translate(String definition) throws SQLException;

	/**
	 * Return the stored definition with which a view keeps its columns and its meaning
	 * through a change that has not happened yet.
	 */
	String editView(String definition, NameChange change) throws SQLException;

	/**
	 * Return whether the node has the functions whose names begin with {@code dqlite_}.
	 */
	boolean hasFunctions();

	/**
	 * Return whether every member of the cluster can run a definition that calls those
	 * functions. Once that is so, it stays so.
	 */
	boolean allHaveForms() throws SQLException;

	/**
	 * Return whether a new column of texts gets the alphabetical order.
	 */
	boolean sortsAlphabetically() throws SQLException;

	/**
	 * Return whether somebody looks at the steps to learn what they do to a table with
	 * rows, although it has none here.
	 */
	boolean isWatched();

	/**
	 * Return whether the change has a transaction to itself, so that nothing was written
	 * before it.
	 */
	boolean isAlone();

	/**
	 * Change when the transaction checks its deferrable keys.
	 */
	void setConstraints(Definition.SetConstraints command) throws SQLException;

	/**
	 * Return whether it is the driver that has made the engine defer all foreign keys. It
	 * then checks those itself that the application has not deferred.
	 */
	boolean checksKeys();

	/**
	 * Run a statement that the application has written inside another one. Its hook sees
	 * it.
	 * @return the number of rows that it has changed
	 */
	long executeForApplication(SqlStatement statement) throws SQLException;

	/**
	 * Tell the hook that later statements may depend on the number of rows that a write
	 * is about to change.
	 */
	void beforeCounting(SqlStatement write) throws SQLException;

	/**
	 * Run a query that the application has written inside another statement.
	 * @param limit the most rows to read
	 * @throws SQLException if it fails, or its rows exceed {@code maxBufferedResult}
	 */
	Selection select(SqlStatement query, int limit) throws SQLException;

	/**
	 * Return the names in a query or write that mean a column, such as {@code n} and
	 * {@code t.id}, in lower case.
	 */
	Set<String> columnNames(SqlStatement statement) throws SQLException;

	/**
	 * Tell the hook that the rows of a table get new values, or another key.
	 */
	void beforeConverting(String table) throws SQLException;

	/**
	 * Translate and run a query, and return its rows as texts.
	 */
	List<List<String>> query(String sql) throws SQLException;

	/**
	 * Run steps, and undo them if one fails.
	 */
	void runInSavepoint(SchemaChange change) throws SQLException;

	/**
	 * Read the schemas, with the search path of the connection.
	 */
	SearchPath path() throws SQLException;

}
