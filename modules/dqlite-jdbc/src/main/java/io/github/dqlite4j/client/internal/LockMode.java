package io.github.dqlite4j.client.internal;

import java.time.Duration;

import io.github.dqlite4j.protocol.Request;

/**
 * How the statements of a session lock, as a node with row locks is told.
 *
 * @param kind what they keep from others
 * @param patience how long a transaction that has written waits for others
 * @param outer the session of the transaction that waits for this one on the same thread,
 * or 0
 * @param followsProgress whether the time of a wait begins again whenever its holder does
 * something. A node of 80178aee ignores that
 */
public record LockMode(Kind kind, Duration patience, long outer, boolean followsProgress) {

	private static final int FOLLOWS_PROGRESS = 8;

	/**
	 * That of a session that has said nothing.
	 */
	public static final LockMode WHOLE = new LockMode(Kind.WHOLE, Duration.ZERO, 0, false);

	/**
	 * Return the request that tells the node.
	 */
	public Request request() {
		return Request.rowLocks(this.kind.bits | (this.followsProgress ? FOLLOWS_PROGRESS : 0),
				this.patience.toMillis(), this.outer);
	}

	/**
	 * Return this mode for a write that rather fails than waits, and whose transaction
	 * goes on then.
	 */
	public LockMode withoutWait() {
		return new LockMode(this.kind, Duration.ZERO, this.outer, false);
	}

	/**
	 * What a transaction keeps from others.
	 */
	public enum Kind {

		/**
		 * The write lock, from its first write to its end.
		 */
		WHOLE(0),

		/**
		 * Its rows and keys.
		 */
		ROWS(1),

		/**
		 * The whole database, which it shares with the other transactions of its thread.
		 */
		EXCLUSIVE(3),

		/**
		 * The write lock, but it does not wait for the end of transactions with row
		 * locks. It must not touch their rows.
		 */
		BRIEF(5);

		private final int bits;

		Kind(int bits) {
			this.bits = bits;
		}

	}

}
