package io.github.dqlite4j.r2dbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.r2dbc.spi.IsolationLevel;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.TransactionDefinition;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of a connection. Unlike in JDBC, one can be begun in auto-commit mode,
 * and its attributes end with it. Only the thread of the connection changes the state.
 */
final class Transactions {

	private static final Map<IsolationLevel, Integer> LEVELS = Map.of(IsolationLevel.READ_UNCOMMITTED,
			Connection.TRANSACTION_READ_UNCOMMITTED, IsolationLevel.READ_COMMITTED,
			Connection.TRANSACTION_READ_COMMITTED, IsolationLevel.REPEATABLE_READ,
			Connection.TRANSACTION_REPEATABLE_READ, IsolationLevel.SERIALIZABLE, Connection.TRANSACTION_SERIALIZABLE);

	private final Connection jdbc;

	private final OuterTransactions outer;

	private final Worker worker;

	/**
	 * The transaction that has begun for its subscriber, but not yet on the thread.
	 */
	private final AtomicReference<@Nullable Attributes> announced = new AtomicReference<>();

	private volatile @Nullable Attributes open;

	private volatile Settings settings;

	private volatile IsolationLevel isolation;

	private @Nullable Object scope;

	/**
	 * Why the transaction could not begin or go on. Its statements report that.
	 */
	private @Nullable SQLException failure;

	Transactions(Connection jdbc, long lockWaitMillis, OuterTransactions outer, Worker worker) throws SQLException {
		this.jdbc = jdbc;
		this.outer = outer;
		this.worker = worker;
		this.isolation = level(jdbc.getTransactionIsolation());
		this.settings = new Settings(true, this.isolation, lockWaitMillis);
	}

	/**
	 * In R2DBC, zero means no limit.
	 */
	static long lockWaitMillis(Duration timeout) {
		return timeout.isZero() ? Integer.MAX_VALUE : Math.max(1, Math.min(timeout.toMillis(), Integer.MAX_VALUE));
	}

	static int number(IsolationLevel level) {
		Integer number = LEVELS.get(level);
		if (number == null) {
			throw new IllegalArgumentException(
					"The isolation level " + level.asSql() + " is unknown: use a constant of IsolationLevel");
		}
		return number;
	}

	private static IsolationLevel level(int number) {
		return LEVELS.keySet().stream().filter((level) -> number(level) == number).findAny().orElseThrow();
	}

	boolean isAutoCommit() {
		return this.announced.get() == null && this.open == null && this.settings.autoCommit();
	}

	IsolationLevel isolation() {
		Attributes next = this.announced.get();
		return (next != null && next.isolation() != null) ? next.isolation() : this.isolation;
	}

	Settings settings() {
		return this.settings;
	}

	/**
	 * Begin before all later tasks, without waiting. Called by any thread. Spring does
	 * not release a connection if its subscriber cancels while it waits for this.
	 */
	void announce(Attributes attributes, @Nullable Object scope) {
		this.announced.set(attributes);
		this.worker.execute(() -> {
			begin(attributes, scope);
			this.announced.compareAndSet(attributes, null);
		});
	}

	/**
	 * Begin, unless a transaction is open.
	 */
	void begin(Attributes attributes, @Nullable Object scope) {
		if (this.open != null) {
			return;
		}
		this.open = attributes;
		this.scope = scope;
		if (scope != null) {
			this.outer.begun(scope, this.worker);
		}
		try {
			this.jdbc.setAutoCommit(false);
			if (attributes.isolation() != null) {
				applyIsolation(attributes.isolation());
			}
			if (attributes.readOnly()) {
				this.jdbc.setReadOnly(true);
			}
			if (attributes.lockWait() != null) {
				applyLockWait(lockWaitMillis(attributes.lockWait()));
			}
		}
		catch (SQLException ex) {
			this.failure = ex;
		}
	}

	void requireUsable() throws SQLException {
		if (this.failure != null) {
			throw this.failure;
		}
	}

	/**
	 * Note a failure that no subscriber gets. If it is the loss of the transaction, the
	 * next statement or the commit reports it.
	 */
	void failedInSilence(Throwable ex) {
		Throwable cause = (ex instanceof R2dbcException) ? ex.getCause() : ex;
		if (!commitsEachStatement() && cause instanceof SQLException lost
				&& SqlState.SERIALIZATION_FAILURE.equals(lost.getSQLState())) {
			this.failure = lost;
		}
	}

	/**
	 * Return whether a statement that runs now commits by itself.
	 */
	boolean commitsEachStatement() {
		return this.open == null && this.settings.autoCommit();
	}

	/**
	 * Follow a statement that has succeeded, in case it was BEGIN, COMMIT or ROLLBACK.
	 */
	void ran(StatementKind kind) throws SQLException {
		if (kind == StatementKind.BEGIN) {
			begin(Attributes.NONE, null);
		}
		else if (kind == StatementKind.COMMIT || kind == StatementKind.ROLLBACK) {
			ended();
		}
	}

	void commit() throws SQLException {
		try {
			requireUsable();
			if (!this.jdbc.getAutoCommit()) {
				this.jdbc.commit();
			}
		}
		catch (SQLException ex) {
			rollbackAfter(ex);
			throw ex;
		}
		ended();
	}

	void rollbackAfter(Exception cause) {
		try {
			rollback();
		}
		catch (SQLException ex) {
			cause.addSuppressed(ex);
		}
	}

	void rollback() throws SQLException {
		if (!this.jdbc.getAutoCommit()) {
			this.jdbc.rollback();
		}
		ended();
	}

	/**
	 * Close the JDBC connection, which rolls back.
	 */
	void close() throws SQLException {
		forget();
		this.jdbc.close();
	}

	private void ended() throws SQLException {
		Attributes attributes = this.open;
		forget();
		if (attributes != null) {
			this.jdbc.setAutoCommit(this.settings.autoCommit());
			if (attributes.isolation() != null) {
				applyIsolation(this.settings.isolation());
			}
			if (attributes.readOnly()) {
				this.jdbc.setReadOnly(false);
			}
			if (attributes.lockWait() != null) {
				applyLockWait(this.settings.lockWaitMillis());
			}
		}
	}

	/**
	 * Forget the open transaction, which the JDBC connection has ended or is about to.
	 */
	private void forget() {
		if (this.scope != null) {
			this.outer.ended(this.scope, this.worker);
		}
		this.scope = null;
		this.failure = null;
		this.open = null;
	}

	/**
	 * Follow the JDBC connection, which has returned to earlier settings.
	 */
	void reset(Settings initial) {
		forget();
		this.settings = initial;
		this.isolation = initial.isolation();
	}

	void setAutoCommit(boolean autoCommit) throws SQLException {
		if (autoCommit == commitsEachStatement()) {
			return;
		}
		if (autoCommit) {
			commit();
		}
		this.jdbc.setAutoCommit(autoCommit);
		this.settings = new Settings(autoCommit, this.settings.isolation(), this.settings.lockWaitMillis());
	}

	/**
	 * Set the level of the open transaction, or else of all later ones.
	 */
	void setIsolation(IsolationLevel level) throws SQLException {
		applyIsolation(level);
		Attributes attributes = this.open;
		if (attributes != null) {
			this.open = new Attributes(level, attributes.readOnly(), attributes.lockWait());
		}
		else {
			this.settings = new Settings(this.settings.autoCommit(), this.isolation, this.settings.lockWaitMillis());
		}
	}

	void setLockWait(Duration timeout) throws SQLException {
		long millis = lockWaitMillis(timeout);
		applyLockWait(millis);
		this.settings = new Settings(this.settings.autoCommit(), this.settings.isolation(), millis);
	}

	private void applyIsolation(IsolationLevel level) throws SQLException {
		this.jdbc.setTransactionIsolation(number(level));
		this.isolation = level(this.jdbc.getTransactionIsolation());
	}

	private void applyLockWait(long millis) throws SQLException {
		execute("PRAGMA busy_timeout = " + millis);
	}

	void createSavepoint(String name) throws SQLException {
		begin(Attributes.NONE, null);
		requireUsable();
		execute("SAVEPOINT " + Quoting.name(name));
	}

	/**
	 * Release a savepoint or roll back to it. If the whole transaction has to be
	 * repeated, an error here would hide the one that says so; the commit fails anyway.
	 */
	void leaveSavepoint(String verb, String name) throws SQLException {
		requireUsable();
		try {
			execute(verb + " " + Quoting.name(name));
		}
		catch (SQLTransactionRollbackException ex) {
			this.failure = ex;
		}
	}

	private void execute(String sql) throws SQLException {
		try (Statement statement = this.jdbc.createStatement()) {
			statement.execute(sql);
		}
	}

	/**
	 * What applies outside of a transaction.
	 */
	record Settings(boolean autoCommit, IsolationLevel isolation, long lockWaitMillis) {
	}

	/**
	 * What applies to one transaction.
	 */
	record Attributes(@Nullable IsolationLevel isolation, boolean readOnly, @Nullable Duration lockWait) {

		static final Attributes NONE = new Attributes(null, false, null);

		static Attributes of(TransactionDefinition definition) {
			IsolationLevel level = definition.getAttribute(TransactionDefinition.ISOLATION_LEVEL);
			Duration lockWait = definition.getAttribute(TransactionDefinition.LOCK_WAIT_TIMEOUT);
			if (level != null) {
				number(level);
			}
			return new Attributes(level, Boolean.TRUE.equals(definition.getAttribute(TransactionDefinition.READ_ONLY)),
					(lockWait != null) ? Errors.timeout(lockWait) : null);
		}

	}

}
