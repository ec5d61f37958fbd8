package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.List;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ViolatedConstraints;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ViolatedForeignKeys;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.replay.TrialWrite;
import io.github.dqlite4j.jdbc.internal.transaction.Transaction;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Adds the name of a violated constraint to its exception. The engine's message stays at
 * the beginning, and if the search fails, the exception stays as it is.
 *
 * @param runner has run the statement
 * @param deadline that of the statement
 */
record NamedViolations(Runner runner, Deadline deadline) {

	/**
	 * Name the violation of a write, before anything is rolled back.
	 * @param sent the statement as it was sent
	 */
	SQLException ofWrite(SQLException failure, SqlStatement sent, Parameters parameters) {
		return sent.has(SqlStatement.Trait.VERBATIM) ? failure
				: named(failure, () -> describe(failure, sent, parameters));
	}

	/**
	 * Name the deferred key for which a commit has failed, before the rollback.
	 */
	SQLException ofCommit(SQLException failure) {
		return named(failure, () -> new ViolatedForeignKeys(session()).describeDeferred());
	}

	private SQLException named(SQLException failure, Search search) {
		Transaction transaction = this.runner.executor().transaction();
		if (!(failure instanceof SQLIntegrityConstraintViolationException) || !transaction.isUsable()
				|| this.deadline.isOver()) {
			return failure;
		}
		boolean heldLocks = transaction.seemsToHoldLocks();
		try {
			String description = search.run();
			return (description == null) ? failure
					: new SQLIntegrityConstraintViolationException(
							ViolatedConstraints.readable(String.valueOf(failure.getMessage())) + ": " + description,
							failure.getSQLState(), failure.getErrorCode());
		}
		catch (SQLException | RuntimeException ex) {
			failure.addSuppressed(ex);
			if (heldLocks && !transaction.isUsable()) {
				transaction.failedInSilence();
			}
			return failure;
		}
	}

	private @Nullable String describe(SQLException failure, SqlStatement sent, Parameters parameters)
			throws SQLException {
		WriteReach write = WriteReach.of(sent);
		if (write == null) {
			return null;
		}
		String message = String.valueOf(failure.getMessage());
		if (!message.startsWith(SqlExceptions.FOREIGN_KEY_FAILED)) {
			return new ViolatedConstraints(session()).describe(message, write.table().text());
		}
		return new ViolatedForeignKeys(session()).describe(write.keys(session()).suspects(),
				(before, query, last) -> tryOut(new TrialWrite(before, sent, parameters, query, last)));
	}

	private List<String> tryOut(TrialWrite trial) throws SQLException {
		// another engine may lose a commit after a large rollback to a savepoint
		if (!this.runner.sessions().hasFunctions()) {
			return List.of();
		}
		StatementExecutor executor = this.runner.executor();
		boolean alone = Atomically.isAlone(executor);
		if (alone) {
			executor.lock(null, false, this.deadline);
		}
		try {
			return executor.transaction().betweenStatements().tryOut(trial, this.deadline);
		}
		finally {
			if (alone) {
				executor.rollback(Deadline.NEVER);
			}
		}
	}

	private SchemaStatements session() {
		return new SchemaStatements(this.runner, this.deadline);
	}

	@FunctionalInterface
	private interface Search {

		@Nullable String run() throws SQLException;

	}

}
