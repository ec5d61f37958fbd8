package io.github.dqlite4j.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.flywaydb.core.api.CoreMigrationType;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.Database;
import org.flywaydb.core.internal.database.base.Table;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.flywaydb.core.internal.util.AbbreviationUtils;
import org.jspecify.annotations.Nullable;

/**
 * A dqlite database in Flyway. Flyway uses a single connection, because a database has
 * only one writer at a time, and a second connection would wait for the first one.
 */
public class DqliteDatabase extends Database<DqliteConnection> {

	/**
	 * Open the connection.
	 * @param configuration the Flyway configuration
	 * @param jdbcConnectionFactory opens connections
	 * @param statementInterceptor receives the statements instead of the database, or
	 * {@code null}
	 */
	public DqliteDatabase(Configuration configuration, JdbcConnectionFactory jdbcConnectionFactory,
			@Nullable StatementInterceptor statementInterceptor) {
		super(configuration, jdbcConnectionFactory, statementInterceptor);
	}

	LockRetries lockRetries() {
		return new LockRetries(this.configuration.getLockRetryCount());
	}

	/**
	 * Return the first connection for Flyway's own work, and share it for callbacks.
	 * Flyway requests another connection for callbacks, which may run while the first one
	 * holds the write lock.
	 */
	@Override
	protected DqliteConnection doGetConnection(Connection connection) {
		if (connection == this.rawMainJdbcConnection) {
			MigrationConnection transactions = new MigrationConnection(connection, lockRetries());
			Connection shared = SharedConnection.forMigrations(connection, transactions);
			return new DqliteConnection(this, shared, new MigrationLock(this, shared, transactions));
		}
		try {
			connection.close();
		}
		catch (SQLException ex) {
			throw new FlywaySqlException("Unable to close an unused connection", ex);
		}
		DqliteConnection main = getMainConnection();
		main.lock().require();
		return new DqliteConnection(this, SharedConnection.forCallbacks(main.getJdbcConnection()), main.lock());
	}

	/**
	 * Close the connection for callbacks first, because it shares the main connection. It
	 * is still open if a callback has failed.
	 */
	@Override
	public void close() {
		disposeEventConnection();
		super.close();
	}

	@Override
	public void ensureSupported(Configuration configuration) {
		SchemaName schema = SchemaName.of(configuration);
		try {
			SchemaName.prepare(getMainConnection().getJdbcTemplate(), configuration);
		}
		catch (SQLException ex) {
			throw new FlywaySqlException("Unable to use the schema " + schema.name(), ex);
		}
	}

	@Override
	public boolean supportsDdlTransactions() {
		return true;
	}

	@Override
	public boolean useSingleConnection() {
		return true;
	}

	@Override
	public String getBooleanTrue() {
		return "1";
	}

	@Override
	public String getBooleanFalse() {
		return "0";
	}

	@Override
	public boolean catalogIsSchema() {
		return false;
	}

	@Override
	public String doQuote(String identifier) {
		return Quoting.name(identifier);
	}

	/**
	 * Return the name of the database, for the placeholder {@code flyway:database}. On a
	 * branch, this is an internal name.
	 */
	@Override
	protected String doGetCatalog() throws SQLException {
		String url = this.jdbcMetaData.getURL();
		return url.substring(url.lastIndexOf('/') + 1);
	}

	/**
	 * Return the user of the operating system for the schema history, because dqlite has
	 * no users.
	 */
	@Override
	protected String doGetCurrentUser() {
		return System.getProperty("user.name", "");
	}

	/**
	 * Return the script for the schema history. It avoids the types BOOLEAN and
	 * TIMESTAMP, because the engine does not distinguish NULL from 0 or an empty text in
	 * such columns, and crashes if they contain an invalid value.
	 */
	@Override
	@SuppressWarnings("rawtypes")
	public String getRawCreateScript(Table table, boolean baseline) {
		SchemaName schema = SchemaName.of(this.configuration);
		String script = """
				CREATE TABLE IF NOT EXISTS %1$s (
					"installed_rank" INTEGER NOT NULL PRIMARY KEY,
					"version" VARCHAR(50),
					"description" VARCHAR(200) NOT NULL,
					"type" VARCHAR(20) NOT NULL,
					"script" VARCHAR(1000) NOT NULL,
					"checksum" INTEGER,
					"installed_by" VARCHAR(100) NOT NULL,
					"installed_on" TEXT NOT NULL DEFAULT (%2$s),
					"execution_time" INTEGER NOT NULL,
					"success" INTEGER %5$sNOT NULL
				);
				CREATE INDEX IF NOT EXISTS %3$s ON %4$s ("success");
				""".formatted(schema.isPublic() ? table : quote(schema.name(), table.getName()), now(""),
				quote(DqliteSchema.MAIN, table.getName() + "_s_idx"), quote(table.getName()), schema.mark());
		return baseline ? script + getBaselineStatement(table) + ";\n" : script;
	}

	/**
	 * Return the same statement as Flyway, but escape apostrophes in the description and
	 * the user name.
	 */
	@Override
	@SuppressWarnings("rawtypes")
	protected String getBaselineStatement(Table table) {
		String description = this.configuration.getBaselineDescription();
		String values = Stream
			.of("1", Quoting.literal(this.configuration.getBaselineVersion().getVersion()),
					Quoting.literal(AbbreviationUtils.abbreviateDescription(description)),
					Quoting.literal(CoreMigrationType.BASELINE.name()),
					Quoting.literal(AbbreviationUtils.abbreviateScript(description)), "NULL",
					Quoting.literal(getInstalledBy()), "0", getBooleanTrue())
			.collect(Collectors.joining(", ", "(", ")"));
		return getInsertStatement(table).replace("(?, ?, ?, ?, ?, ?, ?, ?, ?)", values);
	}

	/**
	 * Return the SQL expression for the current time on the leader.
	 * @param modifier the time to add, such as {@code -10 minutes}, or an empty text
	 * @return an expression whose values sort by time
	 */
	static String now(String modifier) {
		return "strftime('%Y-%m-%d %H:%M:%fZ', 'now'" + (modifier.isEmpty() ? "" : ", '" + modifier + "'") + ")";
	}

}
