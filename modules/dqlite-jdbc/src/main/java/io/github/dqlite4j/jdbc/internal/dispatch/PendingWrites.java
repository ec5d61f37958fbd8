package io.github.dqlite4j.jdbc.internal.dispatch;

import org.jspecify.annotations.Nullable;

/**
 * Writes that a framework holds back, to send them together. Code of the application may
 * run meanwhile and must not notice, so they are written before their thread uses any
 * connection. Once they have failed, its statements and commits fail too.
 */
public abstract class PendingWrites {

	private static final ThreadLocal<@Nullable PendingWrites> OF_THREAD = new ThreadLocal<>();

	private boolean writing;

	private @Nullable RuntimeException failure;

	/**
	 * Execute and forget what was held back so far.
	 */
	protected abstract void write();

	protected final boolean hasFailed() {
		return this.failure != null;
	}

	/**
	 * Run work that holds writes back, and then write them. Their failure replaces one of
	 * the work, because it would have come first.
	 */
	protected final void collectDuring(Runnable work) {
		require();
		PendingWrites outer = current();
		OF_THREAD.set(this);
		try {
			work.run();
		}
		finally {
			try {
				require();
			}
			finally {
				OF_THREAD.set(outer);
			}
		}
	}

	protected static @Nullable PendingWrites current() {
		return OF_THREAD.get();
	}

	/**
	 * Write what the current thread holds back, and keep a failure for later.
	 */
	public static void settle() {
		PendingWrites pending = current();
		if (pending == null || pending.writing || pending.hasFailed()) {
			return;
		}
		pending.writing = true;
		try {
			pending.write();
		}
		catch (RuntimeException ex) {
			pending.failure = ex;
		}
		finally {
			pending.writing = false;
		}
	}

	/**
	 * Write what the current thread holds back, and throw the framework's exception if
	 * that fails or has failed.
	 */
	public static void require() {
		settle();
		PendingWrites pending = current();
		if (pending != null && pending.failure != null) {
			throw pending.failure;
		}
	}

}
