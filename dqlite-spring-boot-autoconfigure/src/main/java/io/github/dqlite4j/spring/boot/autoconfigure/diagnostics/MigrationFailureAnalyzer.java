package io.github.dqlite4j.spring.boot.autoconfigure.diagnostics;

import java.sql.SQLException;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import org.flywaydb.core.internal.exception.FlywayMigrateException;
import org.flywaydb.core.internal.sqlscript.FlywaySqlScriptException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Analyzes a migration script that failed on dqlite. Migrations of other databases are
 * left to Boot.
 */
class MigrationFailureAnalyzer extends AbstractFailureAnalyzer<FlywaySqlScriptException> {

	private final @Nullable BeanFactory beanFactory;

	MigrationFailureAnalyzer(@Nullable BeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, FlywaySqlScriptException cause) {
		SQLException refusal = findCause(cause, SQLException.class);
		if (refusal == null || cause.getResource() == null || !usesDqlite()) {
			return null;
		}
		String description = String.format("The migration %s failed at line %d: %s%n%n%s",
				cause.getResource().getAbsolutePath(), cause.getLineNumber(), refusal.getMessage(),
				cause.getStatement().indent(4).stripTrailing());
		FlywayMigrateException failure = findCause(rootFailure, FlywayMigrateException.class);
		return new FailureAnalysis(description, action(refusal, failure != null && failure.isExecutableInTransaction()),
				cause);
	}

	private boolean usesDqlite() {
		return this.beanFactory instanceof ListableBeanFactory beans
				&& beans.getBeanNamesForType(DqliteConnectionDetails.class, true, false).length > 0;
	}

	static String action(SQLException refusal, boolean isTransactional) {
		// the classes of lost connections and of transactions that can be repeated
		boolean isInterrupted = String.valueOf(refusal.getSQLState()).matches("(08|40)...|57P01");
		String step = isInterrupted
				? "The cluster has interrupted the script, which may be correct. Start the application again. "
				: "Correct the script and start the application again. ";
		if (!isTransactional) {
			return step + "The script did not run in a transaction, so the statements before the failed one are in the "
					+ "database: undo them, or make them repeatable.";
		}
		return step + "The whole script was rolled back, so the database is unchanged.";
	}

}
