package io.github.dqlite4j.chaos.check;

/**
 * The kinds of violations.
 */
public enum Anomaly {

	/** Acknowledged data is missing. */
	LOST,

	/** Data was read, and is not there at the end. */
	READ_BUT_LOST,

	/** Data that was written once exists twice. */
	DOUBLED,

	/** There is data that was never written. */
	OUT_OF_THIN_AIR,

	/** There is data of an operation that was reported as not executed. */
	FAILED_BUT_APPLIED,

	/** Only a part of a transaction was applied. */
	TORN,

	/** The total balance has changed. */
	WRONG_TOTAL,

	/** An account has a negative balance. */
	OVERDRAWN,

	/** The balance of an account does not match its transfers. */
	WRONG_BALANCE,

	/** Two reads of a list contradict each other about the order of its elements. */
	CONTRADICTING_ORDERS,

	/** A transaction does not see its own writes, or sees different data in two reads. */
	UNSTABLE_SNAPSHOT,

	/** A transaction has seen an intermediate state of another one. */
	INTERMEDIATE_READ,

	/** There is no serial order of the transactions that explains the reads. */
	CYCLE,

	/** A read has missed what was acknowledged, or read by others, before it began. */
	STALE_READ,

	/**
	 * Two transactions were inside one lock at the same time, and both have committed.
	 */
	TWO_HOLDERS,

	/** Members have different data at the end of a round. */
	DIVERGED,

	/**
	 * An index does not match its table, a unique key exists twice, or a page is
	 * malformed.
	 */
	CORRUPT,

	/** A row refers to one that does not exist. */
	ORPHAN,

	/** A statement or transaction went on beyond its limit, or without its client. */
	NOT_ENDED,

	/** The driver threw an exception that is not documented. */
	UNEXPECTED_EXCEPTION,

	/** A row has another key or value than its writer was told. */
	WRONG_RESULT,

	/** A write was reported as in doubt although a majority returned in time. */
	IN_DOUBT,

	/** A client that never retries got an error that the driver should have spared it. */
	NOTICED_FAILOVER,

	/** No fault has hit a commit or an open transaction, so the run proves nothing. */
	NOT_EXERCISED,

	/** A client had no service although all nodes were running. */
	HANG,

	/** A leader was replaced although it was only short of CPU time. */
	NEEDLESS_ELECTION,

	/** A node reported damage to files that no fault had damaged. */
	FALSE_ALARM,

	/** The memory, threads or file descriptors of a node did not level off. */
	LEAK,

	/** A node crashed, or was killed at its memory limit. */
	NODE_DIED,

	/** A node could not be restarted. */
	NODE_NOT_BACK

}
