package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import java.util.Set;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.execution.SessionHolder;
import io.github.dqlite4j.jdbc.execution.StatementExecutor;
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
	 * Lend the connection. The settings at the first call are those that {@link #end()}
	 * returns to.
	 */
	void begin() throws SQLException {
		if (this.initialSettings == null) {
			this.initialSettings = new Settings(this.executor.isAutoCommit(), this.executor.isReadOnly(),
					this.executor.isolation(), this.sessions.readTimeout(), this.connection.getClientInfo());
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
		try {
			if (this.executor.transaction().isActive()) {
				this.executor.transaction().rollBackAsAsked(Deadline.NEVER);
			}
		}
		finally {
			restore(initial);
		}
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
		this.sessions.setReadTimeout(initial.readTimeout());
		this.sessions.reset();
		if (!this.connection.getClientInfo().equals(initial.clientInfo())) {
			this.connection.setClientInfo(initial.clientInfo());
		}
	}

	private record Settings(boolean autoCommit, boolean readOnly, int isolation, Duration readTimeout,
			Properties clientInfo) {

	}

}
