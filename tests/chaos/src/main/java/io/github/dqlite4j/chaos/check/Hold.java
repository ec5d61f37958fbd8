package io.github.dqlite4j.chaos.check;

/**
 * The time that a transaction has spent inside an explicit lock, as its client saw it.
 *
 * @param receipt the unique number of the transaction
 * @param lock the name of the row or key
 * @param use what it did inside
 * @param seen the value of the counter that the lock guards, if there is one
 * @param from when the client knew that it had the lock, as {@link System#nanoTime()}
 * @param to when it asked to commit, as {@link System#nanoTime()}
 */
public record Hold(long receipt, String lock, Use use, long seen, long from, long to) {

	/**
	 * Return this hold with another end.
	 */
	public Hold until(long end) {
		return new Hold(this.receipt, this.lock, this.use, this.seen, this.from, end);
	}

	/**
	 * What a transaction does with a lock.
	 */
	public enum Use {

		/** It reads under a shared lock. */
		SHARES,

		/** It only reads under an exclusive lock. */
		READS,

		/** It increments the counter, or finishes the job, under an exclusive lock. */
		WRITES

	}

}
