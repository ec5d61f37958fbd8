package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.session.TransactionEnds.Outcome;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Remembers that a statement of the application has failed in a transaction, until that
 * is rolled back, or is rolled back to an earlier savepoint. SQLite undoes only the
 * statement, so an application that catches the error commits the rest. That commit is
 * logged. With {@code abortOnError}, it and all statements before it fail instead.
 * <p>
 * Only errors that reach the application count. What the driver or a hook runs on behalf
 * of a statement may fail and go on.
 */
public final class CaughtErrors {

	private final StatementExecutor executor;

	private final boolean aborts;

	/**
	 * The savepoints that were set after the failure. A rollback to one leaves it in
	 * place.
	 */
	private final List<String> laterSavepoints = new ArrayList<>();

	private @Nullable Failure failure;

	/**
	 * Whether a commit would differ from a rollback. Libraries for locks catch a
	 * duplicate key and commit nothing, which works in PostgreSQL.
	 */
	private boolean worked;

	private boolean running;

	private boolean needsHook;

	private boolean ignoresQueries;

	CaughtErrors(StatementExecutor executor, boolean aborts) {
		this.executor = executor;
		this.aborts = aborts;
		executor.transaction().ends().atEach(this::ended);
	}

	/**
	 * Count only statements that are sent through a hook. The others are those of the
	 * hook's own module.
	 */
	public void countOnlyHooked() {
		this.needsHook = true;
	}

	/**
	 * Set whether a failed query does not count.
	 */
	public void ignoreQueries(boolean ignores) {
		this.ignoresQueries = ignores;
	}

	/**
	 * Run a statement, unless its transaction is aborted.
	 * @param hooked whether its connection has a hook
	 */
	<T> T run(SqlStatement statement, boolean hooked, Action<T> action) throws SQLException {
		if (this.running) {
			return action.run();
		}
		requireNotAborted(statement);
		this.running = true;
		try {
			T result = action.run();
			followSavepoint(statement);
			return result;
		}
		catch (SQLException ex) {
			this.running = false;
			failed(statement, hooked, ex);
			throw ex;
		}
		finally {
			this.running = false;
		}
	}

	/**
	 * Note a failure, which may also come while the rows of the statement are read.
	 */
	public void failed(SqlStatement statement, boolean hooked, SQLException ex) {
		boolean ignored = this.running || this.needsHook && !hooked
				|| this.ignoresQueries && !statement.kind().writes();
		if (this.failure == null && !ignored && isPartOfTransaction(statement) && !Atomically.isAlone(this.executor)) {
			this.failure = new Failure(statement.sql(), ex);
		}
	}

	/**
	 * Note that a batch has stopped halfway. The cause may be harmless by itself, such as
	 * a query that was refused before it ran, but the texts after it were skipped.
	 */
	void batchFailed(SQLException ex) {
		if (this.failure == null && this.executor.transaction().isActive()) {
			this.failure = new Failure("an entry of a batch", ex);
		}
	}

	/**
	 * Note that the transaction may have changed something.
	 */
	void wrote() {
		this.worked |= !Atomically.isAlone(this.executor);
	}

	private static boolean isPartOfTransaction(SqlStatement statement) {
		return switch (statement.kind()) {
			case BEGIN, COMMIT, ROLLBACK -> false;
			default -> statement.kind().beginsTransaction();
		};
	}

	private void requireNotAborted(SqlStatement statement) throws SQLException {
		Failure cause = abortedBy();
		boolean goesOn = isPartOfTransaction(statement) && statement.words().indexOf("ROLLBACK") != 0;
		// a statement that is refused is lost too
		this.worked |= goesOn && (cause != null || !this.executor.transaction().isUsable());
		if (cause != null && goesOn) {
			throw SqlExceptions.inFailedTransaction(cause.exception);
		}
	}

	/**
	 * Return whether a failure keeps all that came before it from being committed.
	 */
	boolean isAborted() {
		return abortedBy() != null;
	}

	/**
	 * A transaction that the engine has ended reports that itself.
	 */
	private @Nullable Failure abortedBy() {
		return (this.aborts && this.executor.transaction().isUsable()) ? this.failure : null;
	}

	private void followSavepoint(SqlStatement statement) {
		if (this.failure == null || statement.kind() != StatementKind.SAVEPOINT) {
			return;
		}
		String name = statement.savepointName().toLowerCase(Locale.ROOT);
		int index = this.laterSavepoints.lastIndexOf(name);
		switch (statement.words().get(0)) {
			case "SAVEPOINT" -> this.laterSavepoints.add(name);
			case "RELEASE" -> this.laterSavepoints.subList(Math.max(index, 0), this.laterSavepoints.size()).clear();
			default -> {
				this.laterSavepoints.subList(index + 1, this.laterSavepoints.size()).clear();
				this.failure = (index < 0) ? null : this.failure;
			}
		}
	}

	/**
	 * Commit as the application asks, or roll back if the transaction is aborted.
	 * @throws SQLException if it was not committed, unless there was nothing to commit
	 */
	public void commit(Deadline deadline) throws SQLException {
		if (this.failure != null && !this.worked && this.executor.transaction().isEndedByNode()) {
			this.executor.rollback(deadline);
			return;
		}
		Failure cause = abortedBy();
		if (cause == null) {
			this.executor.commit(deadline);
			return;
		}
		boolean lost = this.worked;
		this.executor.rollback(deadline);
		if (lost) {
			throw SqlExceptions.notCommitted(cause.exception);
		}
	}

	/**
	 * Forget what the borrower of a pooled connection has left.
	 */
	public void reset() {
		ended(Outcome.ROLLED_BACK);
		this.ignoresQueries = false;
	}

	private void ended(Outcome outcome) {
		if (outcome == Outcome.COMMITTED && this.worked && this.failure != null) {
			SqlLog.once(this.failure.warning());
		}
		this.failure = null;
		this.worked = false;
		this.laterSavepoints.clear();
	}

	private record Failure(String statement, SQLException exception) {

		private static final int LONGEST = 500;

		/**
		 * The message of the exception is left out, because it can hold values.
		 */
		String warning() {
			String sql = SqlTokens.withoutValues(this.statement);
			return "A transaction was committed although one of its statements had failed with SQLState "
					+ this.exception.getSQLState()
					+ ". PostgreSQL would have rolled back all of it. To get that, remove abortOnError=false "
					+ "(spring.datasource.dqlite.abort-on-error). To go on after an error, roll back to a savepoint. "
					+ "The statement: " + ((sql.length() > LONGEST) ? sql.substring(0, LONGEST) + "…" : sql);
		}

	}

}
