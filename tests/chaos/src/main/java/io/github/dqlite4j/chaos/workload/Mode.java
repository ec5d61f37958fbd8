package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;

/**
 * Transaction modes.
 */
enum Mode {

	/** Auto-commit. */
	AUTOCOMMIT(Connection.TRANSACTION_READ_COMMITTED),

	/** READ COMMITTED. */
	READ_COMMITTED(Connection.TRANSACTION_READ_COMMITTED),

	/** A transaction that fails if others write at the same time. */
	REPEATABLE_READ(Connection.TRANSACTION_REPEATABLE_READ),

	/** A transaction that takes the write lock at its start. */
	SERIALIZABLE(Connection.TRANSACTION_SERIALIZABLE),

	/** A read-only transaction that keeps its snapshot across a failover. */
	READ_ONLY(Connection.TRANSACTION_REPEATABLE_READ);

	private final int isolation;

	Mode(int isolation) {
		this.isolation = isolation;
	}

	int isolation() {
		return this.isolation;
	}

}
