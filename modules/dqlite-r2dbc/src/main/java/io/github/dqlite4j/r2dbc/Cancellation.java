package io.github.dqlite4j.r2dbc;

import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.scheduler.Schedulers;

/**
 * Ends a statement on the node while the thread of its connection waits for it.
 * <p>
 * That also ends its transaction, and operators such as {@code take} and {@code zip}
 * cancel as a matter of course. A statement in a transaction therefore gets some time to
 * finish, unless the transaction is being rolled back.
 */
final class Cancellation {

	private static final Logger logger = LoggerFactory.getLogger(Cancellation.class);

	private static final long POLL_MILLIS = 10;

	private final Link link;

	private final Duration grace;

	/**
	 * Keeps a cancellation from hitting a later statement.
	 */
	private final ReentrantLock cancelling = new ReentrantLock();

	private final AtomicBoolean watched = new AtomicBoolean();

	private volatile @Nullable Statement statement;

	private volatile long graceEnd;

	private volatile boolean requested;

	private volatile boolean aborted;

	Cancellation(Link link, Duration grace) {
		this.link = link;
		this.grace = grace;
	}

	/**
	 * Note that the thread is about to wait for a statement.
	 */
	void enter(Statement awaited) {
		this.statement = awaited;
		this.link.setRunning(this);
	}

	void leave() {
		this.link.setRunning(null);
		this.statement = null;
		if (this.requested) {
			// wait for a cancellation that has seen the statement
			this.cancelling.lock();
			this.cancelling.unlock();
		}
	}

	boolean isRequested() {
		return this.requested;
	}

	/**
	 * Cancel, after the grace if there is a transaction to keep. Called by any thread.
	 */
	void request() {
		if (!this.requested) {
			this.graceEnd = System.nanoTime() + this.grace.toNanos();
			this.requested = true;
		}
		if (this.statement != null && !this.watched.getAndSet(true)) {
			watch();
		}
	}

	/**
	 * Cancel without a grace. Called by any thread.
	 */
	void abort() {
		this.aborted = true;
		request();
	}

	private void watch() {
		if (this.statement == null) {
			this.watched.set(false);
			if (this.statement != null) {
				request();
			}
		}
		else if (this.aborted || !this.link.hasTransactionToKeep() || System.nanoTime() - this.graceEnd >= 0) {
			Threads.create("dqlite-r2dbc-cancel", this::cancelAndWatch).start();
		}
		else {
			watchLater();
		}
	}

	private void watchLater() {
		Schedulers.parallel().schedule(this::watch, POLL_MILLIS, TimeUnit.MILLISECONDS);
	}

	/**
	 * The JDBC driver ignores a cancellation before the statement runs, so it is
	 * repeated.
	 */
	private void cancelAndWatch() {
		this.cancelling.lock();
		try {
			Statement awaited = this.statement;
			if (awaited != null) {
				awaited.cancel();
			}
		}
		catch (SQLException ex) {
			logger.debug("The statement has ended before it was cancelled: {}", ex.getMessage());
		}
		finally {
			this.cancelling.unlock();
		}
		watchLater();
	}

}
