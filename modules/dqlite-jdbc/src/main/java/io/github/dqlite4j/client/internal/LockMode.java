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
 * @param tables whether its tables may stand in for the whole database. That node ignores
 * this too
 * @param detaches whether a transaction owns the tables that it writes, and works on them
 * without the write lock. With guarded tables, it owns those too, and the definitions
 */
public record LockMode(Kind kind, Duration patience, long outer, boolean followsProgress, Tables tables,
		boolean detaches) {

	private static final int FOLLOWS_PROGRESS = 8;

	private static final int DETACHES = 64;

	/**
	 * That of a session that has said nothing.
	 */
	public static final LockMode WHOLE = new LockMode(Kind.WHOLE, Duration.ZERO, 0, false);

	/**
	 * Create a mode without locks of tables.
	 */
	public LockMode(Kind kind, Duration patience, long outer, boolean followsProgress) {
		this(kind, patience, outer, followsProgress, Tables.NONE, false);
	}

	/**
	 * Return the request that tells the node.
	 */
	public Request request() {
		return Request.rowLocks(this.kind.bits | this.tables.bits | (this.followsProgress ? FOLLOWS_PROGRESS : 0)
				| (this.detaches ? DETACHES : 0), this.patience.toMillis(), this.outer);
	}

	/**
	 * Return this mode for a write that rather fails than waits, and whose transaction
	 * goes on then.
	 */
	public LockMode withoutWait() {
		return new LockMode(this.kind, Duration.ZERO, this.outer, false, this.tables, this.detaches);
	}

	/**
	 * How a transaction locks the tables that its statements open.
	 */
	public enum Tables {

		/**
		 * Not at all.
		 */
		NONE(0),

		/**
		 * Nobody else commits a change of them.
		 */
		GUARDED(16),

		/**
		 * The same, and it rather fails than shares one with a transaction that waits for
		 * it.
		 */
		OWNED(48);

		private final int bits;

		Tables(int bits) {
			this.bits = bits;
		}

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
		 * Its rows and keys. The node may undo a long write in auto-commit mode, which
		 * must then be repeated in a transaction that detaches.
		 */
		ROWS(129),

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
