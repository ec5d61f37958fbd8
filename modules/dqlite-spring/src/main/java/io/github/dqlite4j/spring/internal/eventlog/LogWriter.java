package io.github.dqlite4j.spring.internal.eventlog;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.spring.internal.eventlog.OpenTransactions.Role;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Appends entries, in the caller's transaction if that can hold them.
 */
final class LogWriter implements AutoCloseable {

	private static final String INSERT = SqlParser.asStored(EventTable.INSERT);

	private final ConnectionOptions options;

	private final long origin;

	private final BooleanSupplier hasTable;

	private final LogConnections connections;

	LogWriter(ConnectionOptions options, long origin, BooleanSupplier hasTable) {
		this.options = options;
		this.origin = origin;
		this.hasTable = hasTable;
		this.connections = new LogConnections(options);
	}

	void append(@Nullable DataSource pool, String type, String text) {
		boolean transaction = TransactionSynchronizationManager.isActualTransactionActive();
		// in afterCompletion, the ended transaction still seems active
		boolean ended = transaction && !TransactionSynchronizationManager.isSynchronizationActive();
		if (pool != null && !ended && appendWithPool(pool, transaction, type, text)) {
			return;
		}
		if (!transaction) {
			commitAlone(pool, (connection) -> insertWithinAllowance(connection, type, text));
		}
		else if (ended) {
			appendAfterTransaction(pool, type, text);
		}
		else {
			TransactionSynchronizationManager
				.registerSynchronization(new DeferredAppend(() -> appendAfterTransaction(pool, type, text)));
		}
	}

	/**
	 * Append an entry in the caller's transaction, if that has a connection of the pool
	 * which can hold it.
	 */
	boolean appendWithPool(DataSource pool, boolean transaction, String type, String text) {
		if (!(TransactionSynchronizationManager.getResource(pool) instanceof ConnectionHolder holder)) {
			return false;
		}
		Role role = transaction ? OpenTransactions.roleOf(holder) : Role.JOINED;
		// a transaction manager can have its synchronization switched off
		boolean joins = transaction || !TransactionSynchronizationManager.isSynchronizationActive();
		if (!joins || role == Role.OUTER
				|| role == Role.CURRENT && TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
			return false;
		}
		Connection connection = DataSourceUtils.getConnection(pool);
		try {
			if (!tryAppend(connection, true, type, text)) {
				return false;
			}
			if (role == Role.CURRENT) {
				TransactionSynchronizationManager.registerSynchronization(new LateCommit(connection));
			}
			return true;
		}
		finally {
			DataSourceUtils.releaseConnection(connection, pool);
		}
	}

	/**
	 * Append an entry if a connection can write to the log, and is in a transaction just
	 * if the caller is.
	 */
	boolean tryAppend(Connection connection, boolean transaction, String type, String text) {
		try {
			if (connection.getAutoCommit() == transaction || connection.isReadOnly() || !reachesLog(connection)) {
				return false;
			}
			insert(connection, type, text);
			return true;
		}
		catch (SQLException ex) {
			throw translate(ex);
		}
	}

	private boolean reachesLog(Connection connection) throws SQLException {
		if (!connection.isWrapperFor(DqliteConnection.class)) {
			return false;
		}
		ConnectionOptions other = connection.unwrap(DqliteConnection.class).options();
		return other.database().equals(this.options.database())
				&& !Collections.disjoint(other.nodes(), this.options.nodes());
	}

	/**
	 * Append the entry of a transaction that has ended. An outer one may hold the write
	 * lock, and be unable to step aside. Then the entry waits for its end, whether that
	 * is a commit or a rollback.
	 */
	private void appendAfterTransaction(@Nullable DataSource pool, String type, String text) {
		try {
			commitAlone(pool, (connection) -> insertAlone(connection, type, text));
		}
		catch (DataAccessException ex) {
			if (!isRefusedByOuterTransaction(ex)
					|| !OpenTransactions.afterOuter(() -> appendAfterTransaction(pool, type, text))) {
				throw ex;
			}
		}
	}

	static boolean isRefusedByOuterTransaction(Throwable ex) {
		return ex.getCause() instanceof SQLException cause
				&& SqlState.ACTIVE_SQL_TRANSACTION.equals(cause.getSQLState());
	}

	void appendAlone(String type, String text) {
		commitAlone(null, (connection) -> insertAlone(connection, type, text));
	}

	/**
	 * Append an entry and commit it at once, for callers that are told of a failure.
	 */
	void appendWithoutTransaction(String type, String text) {
		commitAlone(null, (connection) -> insertWithinAllowance(connection, type, text));
	}

	/**
	 * The holder of the write lock borrows from the spare pool, where it waits for
	 * nobody. Its transaction only steps aside for a connection with the same properties,
	 * and those of the pool may differ from ours.
	 */
	private void commitAlone(@Nullable DataSource pool, LogConnections.Work work) {
		try {
			if (pool == null || !DqliteDataSource.currentThreadHoldsWriteLock() || !tryCommitAlone(pool, work)) {
				this.connections.use(work);
			}
		}
		catch (SQLException ex) {
			throw translate(ex);
		}
	}

	private boolean tryCommitAlone(DataSource pool, LogConnections.Work work) throws SQLException {
		try (Connection connection = pool.getConnection()) {
			if (!connection.getAutoCommit() || connection.isReadOnly() || !reachesLog(connection)) {
				return false;
			}
			work.run(connection);
			return true;
		}
	}

	/**
	 * At the quota, the driver makes room for the events of a transaction, as long as
	 * deletions would have room.
	 */
	private void insertWithinAllowance(Connection connection, String type, String text) throws SQLException {
		try {
			insert(connection, type, text);
		}
		catch (SQLException ex) {
			if (!SqlState.DISK_FULL.equals(ex.getSQLState())) {
				throw ex;
			}
			// after a failure, the caller closes the connection, which rolls back
			connection.setAutoCommit(false);
			insert(connection, type, text);
			connection.commit();
			connection.setAutoCommit(true);
		}
	}

	/**
	 * A database at its quota still takes updates, so it must take their invalidations.
	 * The older half of the log makes room, also for the entries of later transactions.
	 */
	private void insertAlone(Connection connection, String type, String text) throws SQLException {
		try {
			insert(connection, type, text);
		}
		catch (SQLException ex) {
			if (!SqlState.DISK_FULL.equals(ex.getSQLState())) {
				throw ex;
			}
			try (Statement statement = connection.createStatement()) {
				statement.execute("BEGIN IMMEDIATE");
				for (String sql : List.of(DataUsage.MAINTENANCE, EventTable.CREATE, EventTable.DELETE_OLDER_HALF)) {
					statement.execute(SqlParser.asStored(sql));
				}
				insert(connection, type, text);
				statement.execute("COMMIT");
			}
		}
	}

	private void insert(Connection connection, String type, String text) throws SQLException {
		if (!this.hasTable.getAsBoolean()) {
			try (Statement create = connection.createStatement()) {
				create.execute(SqlParser.asStored(EventTable.CREATE));
			}
		}
		try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
			insert.setLong(1, ThreadLocalRandom.current().nextLong());
			insert.setLong(2, this.origin);
			insert.setString(3, type);
			insert.setString(4, text);
			insert.executeUpdate();
		}
	}

	private static DataAccessException translate(SQLException ex) {
		String task = "Publishing to all instances";
		DataAccessException translated = new SQLExceptionSubclassTranslator().translate(task, null, ex);
		return (translated != null) ? translated : new UncategorizedSQLException(task, null, ex);
	}

	@Override
	public void close() {
		this.connections.close();
	}

	/**
	 * Commits an entry that was appended in {@code afterCommit}. Spring does not tell
	 * that phase from the transaction, but a synchronization that is registered in it
	 * only gets {@code afterCompletion}.
	 */
	private static final class LateCommit implements TransactionSynchronization {

		private final Connection connection;

		private boolean committed;

		LateCommit(Connection connection) {
			this.connection = connection;
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public void afterCommit() {
			this.committed = true;
		}

		@Override
		public void afterCompletion(int status) {
			try {
				if (status == STATUS_COMMITTED && !this.committed) {
					this.connection.commit();
				}
			}
			catch (SQLException ex) {
				throw translate(ex);
			}
		}

	}

	/**
	 * Appends after the commit, unless a rollback to an earlier savepoint has undone
	 * that. Spring logs a failure: the caller must not take its committed transaction for
	 * failed.
	 */
	private static final class DeferredAppend implements TransactionSynchronization {

		private final Runnable append;

		private final Set<Object> laterSavepoints = new HashSet<>();

		private boolean undone;

		DeferredAppend(Runnable append) {
			this.append = append;
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public void savepoint(Object savepoint) {
			this.laterSavepoints.add(savepoint);
		}

		@Override
		public void savepointRollback(Object savepoint) {
			this.undone |= !this.laterSavepoints.contains(savepoint);
		}

		@Override
		public void afterCompletion(int status) {
			if (status == STATUS_COMMITTED && !this.undone) {
				this.append.run();
			}
		}

	}

}
