package io.github.dqlite4j.flyway;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.script.CreateSchema;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.callback.CallbackExecutor;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;
import org.flywaydb.core.internal.jdbc.Results;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.flywaydb.core.internal.sqlscript.DefaultSqlScriptExecutor;
import org.flywaydb.core.internal.sqlscript.SqlScript;
import org.flywaydb.core.internal.sqlscript.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Runs scripts. Reports a script that runs outside of a transaction but begins one
 * without ending it, because Flyway's entry in the schema history would be lost.
 */
final class DqliteSqlScriptExecutor extends DefaultSqlScriptExecutor {

	private boolean begun;

	DqliteSqlScriptExecutor(JdbcTemplate jdbcTemplate, CallbackExecutor<Event> callbackExecutor, boolean undo,
			boolean batch, boolean outputQueryResults, @Nullable StatementInterceptor statementInterceptor) {
		super(jdbcTemplate, callbackExecutor, undo, batch, outputQueryResults, statementInterceptor);
	}

	@Override
	public List<Results> execute(SqlScript sqlScript, Configuration configuration) {
		if (isOutsideTransaction()) {
			return executeOutsideTransaction(sqlScript, configuration);
		}
		MigrationConnection transactions = SharedConnection.transactionsOf(this.jdbcTemplate.getConnection());
		return (transactions != null) ? transactions.runScript(sqlScript, () -> super.execute(sqlScript, configuration))
				: super.execute(sqlScript, configuration);
	}

	private List<Results> executeOutsideTransaction(SqlScript sqlScript, Configuration configuration) {
		this.begun = false;
		List<Results> results;
		try {
			results = super.execute(sqlScript, configuration);
		}
		catch (FlywayException ex) {
			rollBack(ex);
			throw ex;
		}
		if (this.begun) {
			FlywayException unfinished = new FlywayException(sqlScript.getResource().getFilename()
					+ " begins a transaction but does not end it, so its changes are lost: add a COMMIT");
			rollBack(unfinished);
			throw unfinished;
		}
		return results;
	}

	@Override
	protected Results executeStatement(JdbcTemplate jdbcTemplate, SqlScript sqlScript, SqlStatement sqlStatement,
			Configuration configuration) {
		Results results = super.executeStatement(jdbcTemplate, sqlScript, sqlStatement, configuration);
		if (sqlStatement instanceof TransactionControlStatement statement && isOutsideTransaction()) {
			this.begun = statement.control() == TransactionControl.BEGIN;
		}
		String schema = CreateSchema.nameIn(sqlStatement.getSql());
		if (schema != null) {
			try {
				SchemaName.of(configuration).useCreated(schema, jdbcTemplate, configuration.getTable());
			}
			catch (SQLException ex) {
				throw new FlywaySqlException("Unable to use the schema " + schema, ex);
			}
		}
		return results;
	}

	private void rollBack(FlywayException cause) {
		try {
			if (this.begun) {
				this.jdbcTemplate.execute("ROLLBACK");
			}
		}
		catch (SQLException ex) {
			cause.addSuppressed(ex);
		}
	}

	private boolean isOutsideTransaction() {
		return TransactionControlStatement.isAutoCommit(this.jdbcTemplate);
	}

}
