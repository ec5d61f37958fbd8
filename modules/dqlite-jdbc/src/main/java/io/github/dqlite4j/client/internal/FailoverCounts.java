package io.github.dqlite4j.client.internal;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts what became of commits and open transactions that lost their leader or their
 * connection. Applications notice few of these events, so meters report them.
 */
public final class FailoverCounts {

	private static final FailoverCounts total = new FailoverCounts();

	private final AtomicLongArray commits = new AtomicLongArray(CommitOutcome.values().length);

	private final AtomicLong replays = new AtomicLong();

	private final AtomicLongArray refusals = new AtomicLongArray(Refusal.values().length);

	/**
	 * Return the sums of all counts in this JVM. Each branch, and each pool with other
	 * options, has counts of its own, which are gone with its last connection.
	 */
	public static FailoverCounts total() {
		return total;
	}

	/**
	 * Count a commit or auto-commit write whose answer was lost.
	 */
	public void commitResolved(CommitOutcome outcome) {
		this.commits.incrementAndGet(outcome.ordinal());
		total.commits.incrementAndGet(outcome.ordinal());
	}

	/**
	 * Count a transaction that continued on a new session.
	 */
	public void replayed() {
		this.replays.incrementAndGet();
		total.replays.incrementAndGet();
	}

	/**
	 * Count a transaction that could not continue on a new session.
	 */
	public void replayRefused(Refusal refusal) {
		this.refusals.incrementAndGet(refusal.ordinal());
		total.refusals.incrementAndGet(refusal.ordinal());
	}

	/**
	 * Return how many commits without an answer had an outcome.
	 */
	public long commits(CommitOutcome outcome) {
		return this.commits.get(outcome.ordinal());
	}

	/**
	 * Return how many transactions continued on a new session.
	 */
	public long replays() {
		return this.replays.get();
	}

	/**
	 * Return how many transactions could not continue for a reason.
	 */
	public long refusals(Refusal refusal) {
		return this.refusals.get(refusal.ordinal());
	}

	/**
	 * What became of a commit whose answer was lost.
	 */
	public enum CommitOutcome {

		/** It was applied. */
		APPLIED,

		/** It was not applied, and never will be. */
		NOT_APPLIED,

		/** Nobody could tell. */
		UNKNOWN

	}

	/**
	 * Why a transaction was not replayed.
	 */
	public enum Refusal {

		/** The option {@code replay} is off. */
		DISABLED,

		/** The engine of the former or the new leader keeps no commit receipts. */
		ENGINE,

		/** It took an explicit lock, and {@code replayLocked} is off. */
		LOCK,

		/** Its thread used another connection meanwhile. */
		OTHER_CONNECTION,

		/** It changed the schema. */
		DDL,

		/** Its connection had temporary tables. */
		TEMPORARY_TABLES,

		/** It called a function of versions, such as a merge. */
		VERSIONS,

		/** One of its results was only partly read. */
		OPEN_RESULT,

		/** One of its statements failed in a way that can't be repeated. */
		FAILED_STATEMENT,

		/** Its statements exceeded the size of the record. */
		TOO_LARGE,

		/** It had been replayed before. */
		SECOND_FAILURE,

		/** A statement gave another result than the first time. */
		DIFFERENT_RESULT,

		/** There was no leader, or no write lock, in time. */
		UNAVAILABLE

	}

}
