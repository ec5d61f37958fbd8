package io.github.dqlite4j.liquibase;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.FailureOutcome;
import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import liquibase.CatalogAndSchema;
import liquibase.database.AbstractJdbcDatabase;
import liquibase.database.DatabaseConnection;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.snapshot.SnapshotControl;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Catalog;
import liquibase.structure.core.Table;
import liquibase.structure.core.UniqueConstraint;
import org.jspecify.annotations.Nullable;

/**
 * A dqlite database in Liquibase. It is detected by its URL, because the product name is
 * SQLite. It does not extend {@link liquibase.database.core.SQLiteDatabase}, because
 * Liquibase's table changes for SQLite break foreign keys.
 * <p>
 * While the change log is locked, everything runs in a single transaction that holds the
 * write lock. Commits of Liquibase become savepoints. If the process or the leader
 * crashes, the whole update is rolled back and the lock is released.
 */
public class DqliteDatabase extends AbstractJdbcDatabase {

	private static final String URL_PREFIX = "jdbc:dqlite:";

	/**
	 * The words that SQLite does not accept as names. Only these names are quoted,
	 * because SQLite treats a wrong name in quotes as text.
	 */
	private static final List<String> RESERVED_WORDS = List.of("ADD", "ALL", "ALTER", "AND", "AS", "AUTOINCREMENT",
			"BETWEEN", "CASE", "CHECK", "COLLATE", "COMMIT", "CONSTRAINT", "CREATE", "DEFAULT", "DEFERRABLE", "DELETE",
			"DISTINCT", "DROP", "ELSE", "ESCAPE", "EXISTS", "FOREIGN", "FROM", "GROUP", "HAVING", "IN", "INDEX",
			"INSERT", "INTO", "IS", "ISNULL", "JOIN", "LIMIT", "NOT", "NOTNULL", "NULL", "ON", "OR", "ORDER", "PRIMARY",
			"REFERENCES", "RETURNING", "SELECT", "SET", "TABLE", "THEN", "TO", "TRANSACTION", "UNION", "UNIQUE",
			"UPDATE", "USING", "VALUES", "WHEN", "WHERE");

	private static final Set<String> SYSTEM_TABLES = Set.of("sqlite_sequence", "sqlite_schema", "sqlite_stat1",
			"sqlite_stat4", "dqlite_sequence", "dqlite_definition", EventTable.NAME);

	private static final String VIOLATIONS = "SELECT \"table\", parent, count(*) FROM pragma_foreign_key_check GROUP BY 1, 2";

	/**
	 * Views first, because their triggers can refer to any table, then virtual tables,
	 * because they own other tables. The table of events stays for running instances.
	 */
	private static final String DROP_ALL = """
			SELECT iif(type = 'view', 'DROP VIEW "', iif(name = 'vc_dqlite_event', 'DELETE FROM "', 'DROP TABLE "'))
				|| replace(name, '"', '""') || '"'
			FROM pragma_table_list
			WHERE schema = 'main' AND type IN ('view', 'virtual', 'table') AND name NOT GLOB 'sqlite_*'
			ORDER BY type = 'table', type""";

	private static final int SECONDS = "2026-11-21 14:30:00".length();

	private static final String NANOSECONDS = ".000000000";

	private @Nullable Savepoint lastCommit;

	private boolean ownsChangeLog;

	private String shortName = "dqlite";

	private @Nullable HookableConnection migrating;

	private @Nullable List<String> originalPath;

	/**
	 * Create a database without a connection.
	 */
	public DqliteDatabase() {
		setCurrentDateTimeFunction("CURRENT_TIMESTAMP");
		addReservedWords(RESERVED_WORDS);
		this.sequenceNextValueFunction = "nextval('%s')";
		this.sequenceCurrentValueFunction = "currval('%s')";
	}

	@Override
	public String getShortName() {
		return this.shortName;
	}

	/**
	 * Set the name with which Liquibase compares {@code dbms}. The parser of a change log
	 * chooses it.
	 */
	public void setShortName(String shortName) {
		this.shortName = shortName;
	}

	@Override
	protected String getDefaultDatabaseProductName() {
		return "dqlite";
	}

	@Override
	public int getPriority() {
		return PRIORITY_DATABASE;
	}

	@Override
	public boolean isCorrectDatabaseImplementation(DatabaseConnection connection) {
		String url = connection.getURL();
		return url != null && url.startsWith(URL_PREFIX);
	}

	@Override
	public @Nullable String getDefaultDriver(String url) {
		return url.startsWith(URL_PREFIX) ? "io.github.dqlite4j.jdbc.DqliteDriver" : null;
	}

	@Override
	public Integer getDefaultPort() {
		return 9001;
	}

	@Override
	public boolean requiresUsername() {
		return false;
	}

	@Override
	public boolean requiresPassword() {
		return false;
	}

	/**
	 * Unique constraints are created as indexes.
	 */
	@Override
	public boolean supports(Class<? extends DatabaseObject> object) {
		return object != Catalog.class && object != UniqueConstraint.class && super.supports(object);
	}

	@Override
	public boolean supportsInitiallyDeferrableColumns() {
		return true;
	}

	@Override
	public boolean supportsCreateIfNotExists(Class<? extends DatabaseObject> type) {
		return type == Table.class;
	}

	@Override
	public boolean supportsTablespaces() {
		return false;
	}

	@Override
	public boolean supportsDropTableCascadeConstraints() {
		return true;
	}

	@Override
	protected @Nullable String getConnectionSchemaName() {
		return null;
	}

	/**
	 * Put the schema first on the search path until the end, as Liquibase does for
	 * PostgreSQL.
	 */
	@Override
	public void setDefaultSchemaName(@Nullable String schema) {
		super.setDefaultSchemaName(schema);
		if (schema != null && !schema.isBlank() && getConnection() instanceof JdbcConnection) {
			try {
				CatalogConnection driver = connection().unwrap(CatalogConnection.class);
				this.originalPath = (this.originalPath != null) ? this.originalPath : driver.searchPath().names();
				driver.announceSchema(schema);
				driver.setSearchPath(List.of(schema, Schemas.PUBLIC));
			}
			catch (SQLException | DatabaseException ex) {
				throw new UnexpectedLiquibaseException(ex);
			}
		}
	}

	@Override
	public void setConnection(DatabaseConnection connection) {
		super.setConnection(connection);
		try {
			expectFailedQueries(true);
		}
		catch (SQLException | DatabaseException ex) {
			throw new UnexpectedLiquibaseException(ex);
		}
	}

	/**
	 * Liquibase queries its own tables to see whether they exist, and goes on without a
	 * rollback.
	 */
	private void expectFailedQueries(boolean expected) throws SQLException, DatabaseException {
		if (getConnection() instanceof JdbcConnection && !connection().isClosed()
				&& connection().isWrapperFor(DqliteConnection.class)) {
			connection().unwrap(DqliteConnection.class).expectFailedQueries(expected);
		}
	}

	@Override
	public void close() throws DatabaseException {
		try {
			expectFailedQueries(false);
			if (this.originalPath != null && !connection().isClosed()) {
				connection().unwrap(CatalogConnection.class).setSearchPath(this.originalPath);
			}
		}
		catch (SQLException ex) {
			throw new DatabaseException(ex);
		}
		finally {
			super.close();
		}
	}

	/**
	 * Write the schema of a change if the database has it.
	 */
	@Override
	public String escapeObjectName(@Nullable String catalog, @Nullable String schema, String name,
			Class<? extends DatabaseObject> type) {
		String plain = escapeObjectName(name, type);
		if (schema == null || schema.equalsIgnoreCase(getDefaultSchemaName())
				|| !(getConnection() instanceof JdbcConnection)) {
			return plain;
		}
		try {
			boolean created = connection().unwrap(CatalogConnection.class)
				.searchPath()
				.schemas()
				.isCreated(schema.toLowerCase(Locale.ROOT));
			return created ? Quoting.name(schema) + "." + plain : plain;
		}
		catch (SQLException | DatabaseException ex) {
			throw new UnexpectedLiquibaseException(ex);
		}
	}

	@Override
	public @Nullable String getJdbcCatalogName(CatalogAndSchema schema) {
		return null;
	}

	/**
	 * Search all schemas, because a name is unique in the whole database.
	 */
	@Override
	public @Nullable String getJdbcSchemaName(CatalogAndSchema schema) {
		return null;
	}

	@Override
	protected Set<String> getSystemTables() {
		return SYSTEM_TABLES;
	}

	/**
	 * Complete the fraction to nanoseconds, as written by the driver, because times are
	 * compared as text.
	 */
	@Override
	public String getDateLiteral(String isoDate) {
		String literal = super.getDateLiteral(isoDate);
		int fraction = literal.length() - "''".length() - SECONDS;
		return (fraction < 0 || fraction >= NANOSECONDS.length()) ? literal
				: literal.substring(0, literal.length() - 1) + NANOSECONDS.substring(fraction) + "'";
	}

	@Override
	public @Nullable String getViewDefinition(CatalogAndSchema schema, String viewName) throws DatabaseException {
		try (Statement statement = connection().createStatement();
				ResultSet result = statement
					.executeQuery("SELECT sql FROM sqlite_schema WHERE type = 'view' AND name = '"
							+ escapeStringForDatabase(viewName) + "' COLLATE NOCASE")) {
			return result.next() ? result.getString(1).replaceFirst("(?is)^CREATE\\s.*?\\sAS\\s+", "") : null;
		}
		catch (SQLException ex) {
			throw new DatabaseException(ex);
		}
	}

	/**
	 * Drop all tables and views, regardless of foreign keys.
	 */
	@Override
	public void dropDatabaseObjects(CatalogAndSchema schema, @Nullable SnapshotControl control)
			throws DatabaseException {
		try (Statement statement = connection().createStatement()) {
			List<String> script = new ArrayList<>(List.of("PRAGMA defer_foreign_keys = ON"));
			try (ResultSet result = statement.executeQuery(SqlParser.verbatim(DROP_ALL))) {
				while (result.next()) {
					script.add(result.getString(1));
				}
			}
			for (String sql : script) {
				statement.execute(sql);
			}
		}
		catch (SQLException ex) {
			throw new DatabaseException(ex);
		}
		commit();
		resetInternalState();
	}

	/**
	 * Return the JDBC connection.
	 * @throws DatabaseException if there is none, as in offline mode
	 */
	Connection connection() throws DatabaseException {
		if (getConnection() instanceof JdbcConnection connection) {
			return connection.getUnderlyingConnection();
		}
		throw new DatabaseException(
				"This change requires a connection to the database, because it depends on the existing "
						+ "tables. It is not supported with " + getConnection().getURL());
	}

	/**
	 * Begin the transaction that holds the write lock.
	 * @return {@code false} if others held the lock until the timeout
	 */
	boolean lock() throws DatabaseException {
		super.rollback();
		try {
			connection().unwrap(HookableConnection.class).lockForMigration();
			this.lastCommit = connection().setSavepoint();
			return true;
		}
		catch (SQLException ex) {
			super.rollback();
			if (FailureOutcome.of(ex) == FailureOutcome.ROLLED_BACK) {
				return false;
			}
			throw new DatabaseException(ex);
		}
	}

	/**
	 * Exempt transactions from the node's limit on idle time, or end the exemption. A
	 * change may compute between its statements. For as long, versions record what change
	 * sets read.
	 */
	void mayIdle(boolean mayIdle) throws DatabaseException {
		try {
			if (getConnection() instanceof JdbcConnection && !connection().isClosed()) {
				connection().setClientInfo(DqliteConnection.MAY_IDLE, mayIdle ? "true" : null);
				this.migrating = connection().unwrap(HookableConnection.class);
				this.migrating.migrating(mayIdle);
			}
		}
		catch (SQLException ex) {
			throw new DatabaseException(ex);
		}
	}

	/**
	 * Return whether the transaction that holds the write lock is active.
	 */
	boolean isLocked() {
		return this.lastCommit != null;
	}

	/**
	 * Return whether this connection has set the row of the lock table.
	 */
	boolean ownsChangeLog() {
		return this.ownsChangeLog;
	}

	void ownsChangeLog(boolean owns) {
		this.ownsChangeLog = owns;
	}

	/**
	 * Let the next commit or rollback end the transaction.
	 */
	void unlock() {
		this.lastCommit = null;
	}

	@Override
	public void commit() throws DatabaseException {
		if (getConnection() instanceof JdbcConnection) {
			endChangeSet();
		}
		Savepoint savepoint = this.lastCommit;
		if (savepoint != null) {
			try {
				connection().releaseSavepoint(savepoint);
				this.lastCommit = connection().setSavepoint();
				return;
			}
			catch (SQLException ex) {
				// a script has ended the transaction, or the connection was lost
				this.lastCommit = null;
			}
		}
		super.commit();
	}

	@Override
	public void rollback() throws DatabaseException {
		if (this.ownsChangeLog && this.migrating != null) {
			this.migrating.migrating(true);
		}
		Savepoint savepoint = this.lastCommit;
		if (savepoint == null) {
			super.rollback();
			return;
		}
		try {
			connection().rollback(savepoint);
			// only a new savepoint fails if the transaction was lost
			connection().releaseSavepoint(savepoint);
			this.lastCommit = connection().setSavepoint();
		}
		catch (SQLException ex) {
			this.lastCommit = null;
			super.rollback();
			resetInternalState();
			throw new DatabaseException(
					"The transaction of the update was lost and no changes were applied. Run the update again", ex);
		}
	}

	/**
	 * End the single transaction for a change set that runs outside of a transaction.
	 * After that, Liquibase commits as with other databases.
	 */
	@Override
	public void setAutoCommit(boolean autoCommit) throws DatabaseException {
		if (autoCommit) {
			this.lastCommit = null;
		}
		super.setAutoCommit(autoCommit);
	}

	/**
	 * End the local settings of a change set and check the foreign keys that it has
	 * deferred, as the end of a transaction does.
	 */
	private void endChangeSet() throws DatabaseException {
		try (Statement statement = connection().createStatement()) {
			if (this.lastCommit != null) {
				connection().unwrap(CatalogConnection.class).endLocalSettings();
			}
			try (ResultSet deferred = statement.executeQuery("PRAGMA defer_foreign_keys")) {
				if (!deferred.next() || !deferred.getBoolean(1)) {
					return;
				}
			}
			List<String> violations = new ArrayList<>();
			try (ResultSet result = statement.executeQuery(SqlParser.verbatim(VIOLATIONS))) {
				while (result.next()) {
					violations.add(result.getLong(3) + " rows of " + result.getString(1) + " refer to missing rows of "
							+ result.getString(2));
				}
			}
			if (!violations.isEmpty()) {
				throw new DatabaseException("Foreign keys are violated: " + String.join(", ", violations));
			}
			statement.execute("PRAGMA defer_foreign_keys = OFF");
		}
		catch (SQLException ex) {
			throw new DatabaseException(ex);
		}
	}

}
