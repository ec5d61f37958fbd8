package io.github.dqlite4j.spring.internal.cache;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import org.jspecify.annotations.Nullable;

/**
 * Lets an eviction wait until the other instances can see it, but not for its own caller.
 * <p>
 * Take a transaction that writes, and then waits for a task that evicts. The eviction
 * needs the write lock, so the two would wait for each other. Nothing links the task to
 * the transaction, but the leader sees that the holder of the lock is in this process and
 * does nothing. So the write runs on another thread, and the eviction stops waiting for
 * it then.
 */
final class AwaitedWrites implements AutoCloseable {

	/** A holder that pauses for this long is taken to wait for something. */
	private static final Duration IDLE = Duration.ofMillis(100);

	/** Enough for a commit that finds the write lock free. */
	private static final Duration BRIEF = Duration.ofMillis(20);

	private final AtomicBoolean asking = new AtomicBoolean();

	private final AtomicInteger running = new AtomicInteger();

	private final EventLog log;

	private final ExecutorService threads;

	/** The last write that its caller has stopped waiting for. */
	private volatile @Nullable Future<?> blocked;

	AwaitedWrites(EventLog log, BackgroundTask task) {
		this.log = log;
		this.threads = Executors.newCachedThreadPool(task::thread);
	}

	/**
	 * Runs a write, which has a deadline and handles its own failure.
	 * @param patient whether to wait for the write lock, and not just briefly
	 * @return whether it has ended; if not, it may or may not go on
	 */
	boolean run(Runnable write, boolean patient) {
		if (patient && DqliteDataSource.currentThreadHoldsWriteLock()) {
			// the driver suspends the transaction of this thread
			write.run();
			return true;
		}
		try {
			return !isBlocked() && await(this.threads.submit(() -> count(write)), patient);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
		catch (ExecutionException | RejectedExecutionException ex) {
			return false;
		}
	}

	private void count(Runnable write) {
		this.running.incrementAndGet();
		try {
			write.run();
		}
		finally {
			this.running.decrementAndGet();
		}
	}

	private boolean await(Future<?> write, boolean patient) throws InterruptedException, ExecutionException {
		while (!isBlocked()) {
			try {
				write.get((patient ? IDLE : BRIEF).toNanos(), TimeUnit.NANOSECONDS);
				return true;
			}
			catch (TimeoutException ex) {
				if (!patient) {
					this.blocked = write;
					return false;
				}
				askLeader(write);
			}
		}
		return write.isDone();
	}

	private void askLeader(Future<?> write) {
		if (this.asking.compareAndSet(false, true)) {
			try {
				if (this.log.isLockHolderIdleInThisProcess(IDLE)) {
					this.blocked = write;
				}
			}
			finally {
				this.asking.set(false);
			}
		}
	}

	private boolean isBlocked() {
		Future<?> write = this.blocked;
		return write != null && !write.isDone();
	}

	boolean areDone() {
		return this.running.get() == 0;
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
	}

}
