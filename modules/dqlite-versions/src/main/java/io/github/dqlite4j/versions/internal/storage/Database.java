package io.github.dqlite4j.versions.internal.storage;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.internal.definitions.steps.StoredStatements;
import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.jdbc.internal.hook.TransactionState;
import io.github.dqlite4j.jdbc.internal.replay.Bookkeeping;
import io.github.dqlite4j.jdbc.internal.text.CounterQueries;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.jspecify.annotations.Nullable;

/**
 * Runs SQL on a connection, verbatim: a history keeps and compares values as they are
 * stored.
 */
public final class Database {

	/**
	 * The maximum number of parameters of a statement with a list of rows.
	 */
	private static final int PARAMETERS = 8_000;

	private final Connection connection;

	private Scratch scratch = Scratch.HEAP;

	/**
	 * Create an instance for a connection, which the caller closes.
	 */
	public Database(Connection connection) {
		this.connection = connection;
	}

	/**
	 * Return where the rows are kept that are read from here.
	 */
	public Scratch scratch() {
		return this.scratch;
	}

	/**
	 * Keep these rows in another place than the heap.
	 */
	public void use(Scratch scratch) {
		this.scratch = scratch;
	}

	/**
	 * Quote the name of a table or column.
	 */
	public static String quote(String name) {
		return Quoting.name(name);
	}

	/**
	 * Quote the names of columns and join them by commas.
	 */
	public static String quote(Collection<String> names) {
		return names.stream().map(Database::quote).collect(Collectors.joining(", "));
	}

	/**
	 * Run definitions, in one request if a transaction is open. The semicolons are on
	 * lines of their own, because a definition may end with a comment.
	 */
	public void define(Collection<String> definitions) throws SQLException {
		run(String.join("\n;\n", definitions));
	}

	/**
	 * Run statements without parameters.
	 */
	public void run(String... statements) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			for (String sql : statements) {
				statement.execute(SqlParser.asStored(sql));
			}
		}
	}

	/**
	 * Run statements as the application would: the driver translates them.
	 */
	public void runTranslated(List<String> statements) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			for (String sql : statements) {
				statement.execute(sql);
			}
		}
	}

	/**
	 * Alter a table as the application would: the driver translates the action.
	 */
	public void alter(String table, String action) throws SQLException {
		runTranslated(List.of("ALTER TABLE " + quote(table) + " " + action));
	}

	/**
	 * Insert a row as the application would: the driver converts and checks the values.
	 */
	public void insertTranslated(String table, List<String> columns, List<@Nullable Object> values)
			throws SQLException {
		try (PreparedStatement statement = prepareAsWritten("INSERT INTO " + quote(table) + " (" + quote(columns)
				+ ") OVERRIDING SYSTEM VALUE VALUES (?" + ", ?".repeat(values.size() - 1) + ")", values.toArray())) {
			statement.executeUpdate();
		}
	}

	/**
	 * Run a statement, and return the number of changed rows.
	 */
	public int update(String sql, @Nullable Object... parameters) throws SQLException {
		try (PreparedStatement statement = prepare(sql, parameters)) {
			return statement.executeUpdate();
		}
	}

	/**
	 * Insert rows with as few statements as possible. Constraints can't replace or ignore
	 * other rows.
	 * @param table the quoted name of the table
	 * @param columns the columns
	 * @param rows the values of each row
	 */
	public void insert(String table, Collection<String> columns, List<? extends Collection<@Nullable Object>> rows)
			throws SQLException {
		updateAll("INSERT OR ABORT INTO " + table + " (" + quote(columns) + ") VALUES ", rows, "");
	}

	/**
	 * Run a statement that contains a list of rows, several times if there are many.
	 * @param before the SQL before the list
	 * @param rows the values of each row
	 * @param after the SQL after the list
	 * @return the number of changed rows
	 */
	public int updateAll(String before, List<? extends Collection<@Nullable Object>> rows, String after)
			throws SQLException {
		if (rows.isEmpty()) {
			return 0;
		}
		int most = Math.min(PARAMETERS / rows.get(0).size(), rows.size());
		int rest = rows.size() % most;
		int changed = updateAll(before, rows.subList(0, rows.size() - rest), most, after);
		return (rest == 0) ? changed
				: changed + updateAll(before, rows.subList(rows.size() - rest, rows.size()), rest, after);
	}

	private int updateAll(String before, List<? extends Collection<@Nullable Object>> rows, int atOnce, String after)
			throws SQLException {
		String row = "(" + String.join(",", Collections.nCopies(rows.get(0).size(), "?")) + ")";
		try (PreparedStatement statement = prepare(
				before + String.join(",", Collections.nCopies(atOnce, row)) + after)) {
			int changed = 0;
			for (int i = 0; i < rows.size(); i += atOnce) {
				int parameter = 1;
				for (Collection<@Nullable Object> values : rows.subList(i, i + atOnce)) {
					for (Object value : values) {
						statement.setObject(parameter++, value);
					}
				}
				changed += statement.executeUpdate();
			}
			return changed;
		}
	}

	/**
	 * Convert all rows of a query.
	 */
	public <T> List<T> query(SqlFunction<ResultSet, T> row, String sql, @Nullable Object... parameters)
			throws SQLException {
		List<T> found = new ArrayList<>();
		forEach((results) -> found.add(row.apply(results)), sql, parameters);
		return found;
	}

	/**
	 * Pass all rows of a query to an action.
	 */
	public void forEach(RowAction action, String sql, @Nullable Object... parameters) throws SQLException {
		try (PreparedStatement statement = prepare(sql, parameters); ResultSet results = statement.executeQuery()) {
			while (results.next()) {
				action.accept(results);
			}
		}
	}

	/**
	 * Return the first column of all rows.
	 */
	public List<String> strings(String sql, @Nullable Object... parameters) throws SQLException {
		return query((row) -> row.getString(1), sql, parameters);
	}

	/**
	 * Convert the first row of a query, or return {@code null} if there is none.
	 */
	public <T> @Nullable T first(SqlFunction<ResultSet, T> row, String sql, @Nullable Object... parameters)
			throws SQLException {
		List<T> found = query(row, sql, parameters);
		return found.isEmpty() ? null : found.get(0);
	}

	/**
	 * Return the first value of the first row.
	 * @return the value, or {@code null} if there is no row
	 */
	public <T> @Nullable T value(Class<T> type, String sql, @Nullable Object... parameters) throws SQLException {
		try (PreparedStatement statement = prepare(sql, parameters); ResultSet results = statement.executeQuery()) {
			return results.next() ? results.getObject(1, type) : null;
		}
	}

	/**
	 * Return the result of a query that always gives one number, such as a count.
	 */
	long number(String sql, Object... parameters) throws SQLException {
		return Objects.requireNonNull(value(Long.class, sql, parameters));
	}

	/**
	 * Return whether a query has a row.
	 */
	public boolean exists(String query, @Nullable Object... parameters) throws SQLException {
		return Boolean.TRUE.equals(value(Boolean.class, "SELECT EXISTS (" + query + ")", parameters));
	}

	private PreparedStatement prepare(String sql, @Nullable Object... parameters) throws SQLException {
		return prepareAsWritten(SqlParser.asStored(sql), parameters);
	}

	private PreparedStatement prepareAsWritten(String sql, @Nullable Object... parameters) throws SQLException {
		PreparedStatement statement = this.connection.prepareStatement(sql);
		for (int i = 0; i < parameters.length; i++) {
			statement.setObject(i + 1, parameters[i]);
		}
		return statement;
	}

	/**
	 * Return the stored columns of a table; none for a view.
	 */
	public List<String> columns(String table) throws SQLException {
		return exists("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE", table)
				? strings("SELECT name FROM pragma_table_info(?) ORDER BY cid", table) : List.of();
	}

	/**
	 * Return the bytes that a table takes, without its indexes.
	 */
	public long size(String table) throws SQLException {
		// in databases of the engine, only the number of pages is right
		Long size = value(Long.class,
				"SELECT pageno * page_size FROM dbstat, pragma_page_size WHERE name = ? AND aggregate = 1", table);
		return (size != null) ? size : 0;
	}

	/**
	 * Return the size of the database in bytes.
	 */
	public long size() throws SQLException {
		Long size = value(Long.class, "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size");
		return (size != null) ? size : 0;
	}

	/**
	 * Return this connection for the driver's edits of definitions.
	 */
	StoredStatements statements() {
		return new StoredStatements() {

			@Override
			public void executeStored(List<String> statements) throws SQLException {
				run(statements.toArray(String[]::new));
			}

			@Override
			public List<List<String>> rows(String query, Object... parameters) throws SQLException {
				return queryCatalog(query, parameters);
			}

		};
	}

	private List<List<String>> queryCatalog(String query, Object... parameters) throws SQLException {
		List<List<String>> rows = new ArrayList<>();
		try (PreparedStatement statement = this.connection.unwrap(CatalogConnection.class)
			.prepareCatalogQuery(query, parameters.length)) {
			for (int i = 0; i < parameters.length; i++) {
				statement.setObject(i + 1, parameters[i]);
			}
			ResultSet results = statement.execute() ? statement.getResultSet() : null;
			while (results != null && results.next()) {
				List<String> row = new ArrayList<>();
				for (int i = 1; i <= results.getMetaData().getColumnCount(); i++) {
					row.add(Objects.requireNonNullElse(results.getString(i), ""));
				}
				rows.add(row);
			}
		}
		return rows;
	}

	/**
	 * Let the transactions of this connection keep the write lock while they send
	 * nothing.
	 */
	public void allowIdling() throws SQLException {
		this.connection.setClientInfo(DqliteConnection.MAY_IDLE, "true");
	}

	boolean isReadOnly() throws SQLException {
		return this.connection.isReadOnly();
	}

	/**
	 * Return whether the connection is in auto-commit mode, even after a {@code BEGIN}.
	 */
	public boolean isAutoCommit() throws SQLException {
		return this.connection.getAutoCommit();
	}

	/**
	 * Return whether there is no transaction, and a statement would not open one.
	 */
	public boolean commitsEachStatement() throws SQLException {
		return this.connection.getAutoCommit() && transaction() == TransactionState.NONE;
	}

	/**
	 * Run an action in the current transaction, or in a new one.
	 */
	public <T> T atomically(Work<T> work) throws SQLException {
		if (!this.connection.getAutoCommit() || !begin()) {
			// takes the write lock, so that no other client changes what is read first
			asBookkeeping("vc_staged", () -> update("DELETE FROM vc_staged WHERE 0"));
			return work.run();
		}
		return committing(work);
	}

	/**
	 * Run an action in a new transaction that {@linkplain #lockDefinitions only keeps the
	 * tables that it uses}. The connection must {@linkplain #commitsEachStatement have
	 * none}.
	 */
	public <T> T owningItsTables(Work<T> work) throws SQLException {
		beginDefining();
		return committing(work);
	}

	private <T> T committing(Work<T> work) throws SQLException {
		boolean done = false;
		try {
			T result = work.run();
			done = true;
			run("COMMIT");
			return result;
		}
		finally {
			if (!done) {
				run("ROLLBACK");
			}
		}
	}

	/**
	 * Run an action that looks at the counter of a table, and may move it forward. Its
	 * changes are committed if the transaction steps aside for an inner one.
	 */
	public <T extends @Nullable Object> T asBookkeeping(String table, Bookkeeping.Work<T> work) throws SQLException {
		return this.connection.unwrap(DqliteConnection.class).actions().asBookkeeping(table, work);
	}

	/**
	 * Return the expression for the last ID that the counter of a table has given, even
	 * if that was rolled back.
	 */
	public String counter(String table) throws SQLException {
		return CounterQueries.last("main", table, knowsGivenIds());
	}

	/**
	 * Return whether the node of the last statement remembers IDs beyond the stored
	 * counters.
	 */
	public boolean knowsGivenIds() throws SQLException {
		return this.connection.unwrap(DqliteConnection.class).actions().knowsGivenIds();
	}

	/**
	 * Begin a transaction with the write lock.
	 * @return {@code false} if a transaction was already open
	 */
	public boolean begin() throws SQLException {
		if (transaction() != TransactionState.NONE) {
			return false;
		}
		run("BEGIN IMMEDIATE");
		return true;
	}

	/**
	 * Begin a transaction with the {@linkplain #lockDefinitions lock of the definitions}.
	 */
	public void beginDefining() throws SQLException {
		run("BEGIN");
		try {
			lockDefinitions();
		}
		catch (SQLException ex) {
			run("ROLLBACK");
			throw ex;
		}
	}

	/**
	 * Let the transaction lock as DDL does. Until it ends, nobody else changes a
	 * definition, commits a version, or writes a table that it has read or written.
	 * Writers of other tables go on.
	 */
	public void lockDefinitions() throws SQLException {
		this.connection.unwrap(HookableConnection.class).lockForMigration();
	}

	/**
	 * Wait for all other writers, and keep them out until the transaction ends.
	 */
	void lockAll() throws SQLException {
		runTranslated(List.of("SELECT 1 FOR UPDATE"));
	}

	/**
	 * Return the state of the connection's transaction.
	 */
	public TransactionState transaction() throws SQLException {
		return this.connection.unwrap(HookableConnection.class).transactionState();
	}

	/**
	 * Run an action whose changes take place on other connections. Its queries begin no
	 * transaction here, whose lock would block them, or whose snapshot would hide them.
	 */
	public <T> T withoutBeginning(Work<T> work) throws SQLException {
		if (this.connection.getAutoCommit() || transaction() != TransactionState.NONE) {
			return work.run();
		}
		this.connection.setAutoCommit(true);
		try {
			return work.run();
		}
		finally {
			if (!this.connection.isClosed()) {
				this.connection.setAutoCommit(false);
			}
		}
	}

	/**
	 * Run an action in the open transaction, and undo it if it fails.
	 */
	public <T> T undoneOnFailure(Work<T> work) throws SQLException {
		run("SAVEPOINT vc_step");
		try {
			T result = work.run();
			run("RELEASE vc_step");
			return result;
		}
		catch (SQLException ex) {
			try {
				run("ROLLBACK TO vc_step", "RELEASE vc_step");
			}
			catch (SQLException lost) {
				// the first failure has ended the transaction, and says whether to repeat
				// it
				ex.addSuppressed(lost);
			}
			throw ex;
		}
	}

	/**
	 * An action that may throw an {@code SQLException}.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	public interface Work<T> {

		/**
		 * Run the action.
		 */
		T run() throws SQLException;

	}

	/**
	 * Uses the current row of a result.
	 */
	@FunctionalInterface
	public interface RowAction {

		/**
		 * Use the row.
		 */
		void accept(ResultSet row) throws SQLException;

	}

	/**
	 * A function that may throw an {@code SQLException}.
	 *
	 * @param <A> the type of the argument
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	public interface SqlFunction<A, T extends @Nullable Object> {

		/**
		 * Apply the function.
		 */
		T apply(A argument) throws SQLException;

	}

}
