package io.github.dqlite4j.jdbc.internal.session;

import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.client.TransactionMode;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * The isolation level of a connection, as a constant of {@link Connection}. A transaction
 * mode in the URL overrides what the application sets.
 */
public final class Isolation {

	private final SessionHolder sessions;

	private int requested = Connection.TRANSACTION_READ_COMMITTED;

	public Isolation(SessionHolder sessions) {
		this.sessions = sessions;
	}

	public void set(int level, boolean inTransaction) throws SQLException {
		if (inTransaction && mode() == TransactionMode.ISOLATION && level != this.requested) {
			throw SqlExceptions.state("setTransactionIsolation is not allowed inside a transaction",
					SqlState.ACTIVE_SQL_TRANSACTION);
		}
		this.requested = level;
	}

	/**
	 * Return the level that the application is told.
	 */
	public int reported() {
		return (mode() == TransactionMode.ISOLATION) ? this.requested : Connection.TRANSACTION_SERIALIZABLE;
	}

	/**
	 * Return the level that decides when a transaction takes its snapshot and the lock.
	 */
	public int effective() {
		return switch (mode()) {
			case ISOLATION -> this.requested;
			case DEFERRED -> Connection.TRANSACTION_REPEATABLE_READ;
			case IMMEDIATE, EXCLUSIVE -> Connection.TRANSACTION_SERIALIZABLE;
		};
	}

	private TransactionMode mode() {
		return this.sessions.cluster().options().transactionMode();
	}

}
