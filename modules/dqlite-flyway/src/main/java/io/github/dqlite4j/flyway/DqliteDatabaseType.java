package io.github.dqlite4j.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;

import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.callback.CallbackExecutor;
import org.flywaydb.core.internal.database.base.BaseDatabaseType;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.flywaydb.core.internal.jdbc.ExecutionTemplate;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.sqlscript.SqlScriptExecutorFactory;
import org.jspecify.annotations.Nullable;

/**
 * Adds support for dqlite to Flyway. Flyway loads this class as a plugin and prefers it
 * to its own support for SQLite, which has the same product name. Flyway's support for
 * SQLite has no lock, so that instances that start at the same time could fail or migrate
 * twice.
 * <p>
 * Flyway considers its extension points internal. This class is compiled and tested with
 * the version managed by Spring Boot.
 */
public class DqliteDatabaseType extends BaseDatabaseType {

	private static final String URL_PREFIX = "jdbc:dqlite:";

	private static final String DRIVER_CLASS = "io.github.dqlite4j.jdbc.DqliteDriver";

	@Override
	public String getName() {
		return "dqlite";
	}

	/**
	 * Return a higher priority than the support for SQLite, which has 0.
	 */
	@Override
	public int getPriority() {
		return 1;
	}

	@Override
	public int getNullType() {
		return Types.VARCHAR;
	}

	@Override
	public boolean handlesJDBCUrl(String url) {
		return url.startsWith(URL_PREFIX);
	}

	@Override
	public String getDriverClass(String url, ClassLoader classLoader) {
		return DRIVER_CLASS;
	}

	/**
	 * Check the URL, which is also available from pooled connections. The product name is
	 * always SQLite.
	 */
	@Override
	public boolean handlesDatabaseProductNameAndVersion(String databaseProductName, String databaseProductVersion,
			Connection connection) {
		try {
			String url = connection.getMetaData().getURL();
			return url != null && handlesJDBCUrl(url);
		}
		catch (SQLException ex) {
			throw new FlywaySqlException("Unable to read the URL of the connection", ex);
		}
	}

	@Override
	public DqliteDatabase createDatabase(Configuration configuration, JdbcConnectionFactory jdbcConnectionFactory,
			@Nullable StatementInterceptor statementInterceptor) {
		return new DqliteDatabase(configuration, jdbcConnectionFactory, statementInterceptor);
	}

	@Override
	public ExecutionTemplate createTransactionalExecutionTemplate(Connection connection, boolean rollbackOnException) {
		ExecutionTemplate transaction = super.createTransactionalExecutionTemplate(connection, rollbackOnException);
		return (SharedConnection.interceptorOf(connection) instanceof MigrationConnection transactions)
				? transactions.watch(transaction) : transaction;
	}

	@Override
	public Parser createParser(Configuration configuration, ResourceProvider resourceProvider,
			ParsingContext parsingContext) {
		return new DqliteParser(configuration, parsingContext);
	}

	@Override
	public SqlScriptExecutorFactory createSqlScriptExecutorFactory(JdbcConnectionFactory jdbcConnectionFactory,
			CallbackExecutor<Event> callbackExecutor, @Nullable StatementInterceptor statementInterceptor) {
		return (connection, undo, batch, outputQueryResults) -> new DqliteSqlScriptExecutor(
				new JdbcTemplate(connection, this), callbackExecutor, undo,
				batch && jdbcConnectionFactory.isSupportsBatch(), outputQueryResults, statementInterceptor);
	}

}
