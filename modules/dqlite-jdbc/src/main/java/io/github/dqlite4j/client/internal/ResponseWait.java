package io.github.dqlite4j.client.internal;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;

/**
 * One wait of a thread for a node. The thread is blocked in its socket, so another one
 * notes here if the request is in the queue for the write lock. Thread-safe.
 */
public final class ResponseWait {

	/**
	 * How long an interrupted thread waits for the lock. Ending the wait costs the
	 * session, and a thread that records its interruption in the database should get past
	 * the usual writers.
	 */
	private static final long INTERRUPT_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Thread thread = Thread.currentThread();

	private final LongConsumer postponeDeadline;

	private volatile long lockNanos;

	private volatile @Nullable String holder;

	private volatile boolean interrupted;

	/**
	 * Begin a wait of the current thread.
	 * @param postponeDeadline takes the nanoseconds that were spent waiting for the lock
	 */
	public ResponseWait(LongConsumer postponeDeadline) {
		this.postponeDeadline = postponeDeadline;
	}

	/**
	 * Return the thread that waits, or has waited.
	 */
	public Thread thread() {
		return this.thread;
	}

	/**
	 * Note that the node lists the request as waiting for the write lock. One thread at a
	 * time may call this.
	 * @param nanos the time since the last call, or since the request was sent
	 * @param holder who holds the whole lock, if the node lists anybody
	 */
	public void waitedForLock(long nanos, @Nullable String holder) {
		this.postponeDeadline.accept(nanos);
		this.holder = (holder != null) ? holder : this.holder;
		this.lockNanos += nanos;
		this.interrupted |= this.lockNanos >= INTERRUPT_NANOS && this.thread.isInterrupted();
	}

	/**
	 * Return whether the node has listed the request as waiting.
	 */
	public boolean hasWaitedForLock() {
		return this.lockNanos != 0;
	}

	/**
	 * Return whether an interrupt ends the wait. It does not end a statement that runs.
	 */
	public boolean isInterrupted() {
		return this.interrupted;
	}

	/**
	 * Add what is known of a wait for the write lock to the message of a timeout.
	 */
	public String explain(String message) {
		String start = this.interrupted ? ". The thread was interrupted while it waited" : ". It had waited";
		if (this.holder != null) {
			return message + start + " for the write lock, held by " + this.holder;
		}
		return this.interrupted ? message + start + " for a lock" : message;
	}

}
