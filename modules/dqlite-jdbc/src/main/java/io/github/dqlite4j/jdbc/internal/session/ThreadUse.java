package io.github.dqlite4j.jdbc.internal.session;

import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

/**
 * Tells one connection whether its thread has run statements on another one, whatever the
 * URL.
 */
public final class ThreadUse {

	/**
	 * The number of statements of each thread. An array does not keep the driver's class
	 * loader alive.
	 */
	private static final ThreadLocal<long[]> statements = ThreadLocal.withInitial(() -> new long[1]);

	private long @Nullable [] watched;

	private long expected;

	private boolean usedByEarlierThread;

	/**
	 * Run a check of the driver, whose connections the application does not see.
	 */
	public static void runUncounted(SessionCheck check) throws SQLException {
		long[] count = statements.get();
		long before = count[0];
		try {
			check.check();
		}
		finally {
			count[0] = before;
		}
	}

	/**
	 * Forget what has happened so far, and watch the current thread.
	 */
	public void reset() {
		watch(statements.get());
		this.usedByEarlierThread = false;
	}

	private void watch(long[] count) {
		this.watched = count;
		this.expected = count[0];
	}

	/**
	 * Note that the current thread runs a statement on this connection.
	 */
	public void countStatement() {
		long[] count = statements.get();
		if (count != this.watched) {
			this.usedByEarlierThread = hasUsedOtherConnection();
			watch(count);
		}
		count[0]++;
		this.expected++;
	}

	/**
	 * Return whether another connection was used since {@link #reset()}.
	 */
	public boolean hasUsedOtherConnection() {
		return this.usedByEarlierThread || this.watched != null && this.watched[0] != this.expected;
	}

}
