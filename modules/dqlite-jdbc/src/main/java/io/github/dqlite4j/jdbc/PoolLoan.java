package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.Properties;
import java.util.Set;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resets a connection between the borrowers of a pool. The caller holds the lock of the
 * connection.
 */
final class PoolLoan {

	private static final Logger logger = LoggerFactory.getLogger(PoolLoan.class);

	private final DqliteConnection connection;

	private final SessionHolder sessions;

	private final StatementExecutor executor;

	private final Set<DqliteStatement> statements;

	/**
	 * What each borrower gets, once the pool has lent the connection.
	 */
	private @Nullable Settings initialSettings;

	private boolean borrowed;

	PoolLoan(DqliteConnection connection, SessionHolder sessions, Set<DqliteStatement> statements) {
		this.connection = connection;
		this.sessions = sessions;
		this.executor = connection.executor();
		this.statements = statements;
	}

	/**
	 * Commit because auto-commit is switched on, as a pool also does when it gets the
	 * connection back. If that fails, HikariCP does not restore auto-commit, and the
	 * writes of the next borrower would never be committed. So unless {@link #end()}
	 * follows, the failure gets a second one of the class 08, which makes the pool drop
	 * the connection.
	 */
	void endTransaction(Ending ending) throws SQLException {
		try {
			ending.run();
		}
		catch (SQLException ex) {
			if (!this.borrowed && (ex instanceof SQLTransactionRollbackException
					|| SqlState.IN_FAILED_SQL_TRANSACTION.equals(ex.getSQLState()))) {
				ex.setNextException(
						SqlExceptions.state("A pool must not lend this connection again", SqlState.CONNECTION_FAILURE));
			}
			throw ex;
		}
	}

	/**
	 * Lend the connection. The settings at the first call are those that {@link #end()}
	 * returns to.
	 */
	void begin() throws SQLException {
		if (this.initialSettings == null) {
			this.initialSettings = new Settings(this.executor.isAutoCommit(), this.executor.isReadOnly(),
					this.executor.isolation(), this.connection.getClientInfo());
			this.sessions.keepSettings();
		}
		this.borrowed = true;
	}

	/**
	 * Close results, roll back, and undo the borrower's settings.
	 * @return whether the connection was lent
	 */
	boolean end() throws SQLException {
		Settings initial = this.initialSettings;
		if (!this.borrowed || initial == null) {
			return false;
		}
		this.borrowed = false;
		closeResults();
		if (this.executor.transaction().isActive()) {
			this.executor.rollback(Deadline.NEVER);
		}
		restore(initial);
		return true;
	}

	/**
	 * The statements stay open, because a pool may keep them.
	 */
	private void closeResults() {
		try {
			for (DqliteStatement statement : this.statements) {
				statement.getMoreResults(Statement.CLOSE_ALL_RESULTS);
			}
		}
		catch (SQLException ex) {
			logger.debug("Could not close a result that a borrower has left open: {}", ex.getMessage());
		}
	}

	private void restore(Settings initial) throws SQLException {
		this.executor.setAutoCommit(initial.autoCommit());
		this.executor.setReadOnly(initial.readOnly());
		this.executor.setIsolation(initial.isolation());
		this.sessions.reset();
		if (!this.connection.getClientInfo().equals(initial.clientInfo())) {
			this.connection.setClientInfo(initial.clientInfo());
		}
	}

	@FunctionalInterface
	interface Ending {

		void run() throws SQLException;

	}

	private record Settings(boolean autoCommit, boolean readOnly, int isolation, Properties clientInfo) {

	}

}
