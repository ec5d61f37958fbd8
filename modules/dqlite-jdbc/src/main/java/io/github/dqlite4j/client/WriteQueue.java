package io.github.dqlite4j.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.internal.BlockedWriters;
import io.github.dqlite4j.client.leader.LeaderSearch;
import io.github.dqlite4j.client.net.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Lets the writers of a data source write one at a time, in the order of their arrival.
 * The engine also has a queue, but cancelling a wait there costs the session.
 * <p>
 * A writer that keeps others waiting for a second is overtaken: the next one gets a
 * permit too, and waits on the node. Only then can the node see that writers are blocked,
 * and end a transaction that was forgotten.
 * <p>
 * A node that commits transactions together needs the next writer's statement before the
 * current writer ends. For such a node, each writer gets a permit at once, and the node's
 * queue keeps the writers of all processes in order.
 */
public final class WriteQueue {

	private static final long OVERTAKING_MILLIS = 1000;

	private static final int MOST_NAMED = 3;

	private final ReentrantLock lock = new ReentrantLock();

	private final Queue<Waiter> waiters = new ArrayDeque<>();

	/**
	 * The permits that are open, oldest first.
	 */
	private final List<Permit> permits = new ArrayList<>();

	/**
	 * The permit that the waiters wait for.
	 */
	private @Nullable Permit holder;

	private volatile boolean overtaking;

	private volatile boolean atNode;

	private volatile boolean rowLocks;

	/**
	 * Set whether long writers are overtaken. Other engines than the bundled one gain
	 * nothing by it.
	 */
	void allowOvertaking(boolean allowed) {
		this.overtaking = allowed;
	}

	/**
	 * Return whether the node names the holder of the lock when it refuses a writer.
	 */
	public boolean nodeNamesHolder() {
		return this.overtaking;
	}

	void waitAtNode(boolean atNode) {
		this.atNode = atNode;
	}

	void offerRowLocks(boolean offered) {
		this.rowLocks = offered;
	}

	/**
	 * Return whether the leader of the newest session can let several transactions write.
	 */
	public boolean offersRowLocks() {
		return this.rowLocks;
	}

	boolean hasWaiters() {
		this.lock.lock();
		try {
			return !this.waiters.isEmpty();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Wait for the permit to write.
	 * @param connection the waiting connection, as passed to {@link #cancel(Object)}
	 * @param deadline when to give up
	 * @return the permit, which the caller closes
	 * @throws TimeoutException if the permit was not available in time
	 * @throws SelfDeadlockException if this thread already holds the permit through
	 * another connection
	 * @throws InterruptedException if the thread was interrupted while it waited
	 * @throws CancellationException if the wait was cancelled
	 */
	public Permit acquire(Object connection, Deadline deadline)
			throws TimeoutException, SelfDeadlockException, InterruptedException {
		Thread current = Thread.currentThread();
		this.lock.lock();
		try {
			requireNoPermit(current);
			if (this.holder == null || this.atNode && this.waiters.isEmpty()) {
				return grant(current);
			}
			Waiter waiter = new Waiter(connection, current, this.lock.newCondition());
			this.waiters.add(waiter);
			return await(waiter, deadline);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Like {@link #acquire(Object, Deadline)}, for a wait that nobody cancels.
	 */
	public Permit acquire(Deadline deadline) throws TimeoutException, SelfDeadlockException, InterruptedException {
		return acquire(this, deadline);
	}

	/**
	 * Take a permit at once, for a writer that will not wait on the node: the lock is
	 * reserved for it, or its time is up.
	 * @return the permit, which the caller closes
	 * @throws SelfDeadlockException if this thread already holds a permit
	 */
	public Permit acquireAtOnce() throws SelfDeadlockException {
		this.lock.lock();
		try {
			requireNoPermit(Thread.currentThread());
			return acquireBesideOthers();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Take a permit at once, for a writer with row locks. Its thread may have others.
	 * @return the permit, which the caller closes
	 */
	public Permit acquireBesideOthers() {
		this.lock.lock();
		try {
			Permit permit = new Permit(Thread.currentThread());
			this.permits.add(permit);
			return permit;
		}
		finally {
			this.lock.unlock();
		}
	}

	private void requireNoPermit(Thread thread) throws SelfDeadlockException {
		for (Permit open : this.permits) {
			if (open.thread == thread) {
				throw new SelfDeadlockException();
			}
		}
	}

	private Permit await(Waiter waiter, Deadline deadline) throws TimeoutException, InterruptedException {
		try {
			while (waiter.permit == null && !waiter.cancelled) {
				long remaining = deadline.remainingMillis();
				long patience = this.overtaking ? OVERTAKING_MILLIS - Objects.requireNonNull(this.holder).ageMillis()
						: Long.MAX_VALUE;
				if (patience <= 0) {
					passOn();
				}
				else if (remaining <= 0) {
					this.waiters.remove(waiter);
					throw new TimeoutException(writersAhead());
				}
				else {
					long pause = Math.min(Math.min(remaining, patience), BlockedWriters.INTERVAL.toMillis());
					if (!waiter.wakeUp.await(pause, TimeUnit.MILLISECONDS) && this.waiters.peek() == waiter) {
						reportHolder();
					}
				}
			}
		}
		catch (InterruptedException ex) {
			if (this.waiters.remove(waiter)) {
				throw ex;
			}
			Thread.currentThread().interrupt();
		}
		if (waiter.permit == null) {
			throw new CancellationException("the wait in the write queue was cancelled");
		}
		return waiter.permit;
	}

	/**
	 * Where the node lists no connections, the age of the permit stands for that of the
	 * lock.
	 */
	private void reportHolder() {
		if (!this.overtaking) {
			Duration age = Duration.ofMillis(Objects.requireNonNull(this.holder).ageMillis());
			LeaderSearch.inBackground(() -> BlockedWriters.report(new BlockedWriters.Report(age, false, 0)));
		}
	}

	private Permit grant(Thread thread) {
		Permit permit = new Permit(thread);
		this.permits.add(permit);
		this.holder = permit;
		return permit;
	}

	private void passOn() {
		this.holder = null;
		Waiter next = this.waiters.poll();
		if (next != null) {
			next.permit = grant(next.thread);
			next.wakeUp.signal();
		}
	}

	private String writersAhead() {
		StringJoiner text = new StringJoiner("; ", "other writers of this process were ahead in the write queue: ", "");
		this.permits.stream().limit(MOST_NAMED).forEach((permit) -> text.add(permit.toString()));
		return text.toString();
	}

	/**
	 * Cancel the wait of a connection. Does nothing if it is not waiting. Thread-safe.
	 * @param connection the connection, as passed to {@code acquire}
	 */
	public void cancel(Object connection) {
		this.lock.lock();
		try {
			for (Waiter waiter : this.waiters) {
				if (waiter.connection == connection) {
					waiter.cancelled = true;
					waiter.wakeUp.signal();
				}
			}
			this.waiters.removeIf((waiter) -> waiter.cancelled);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * A waiting thread. The lock guards its outcome.
	 */
	private static final class Waiter {

		private final Object connection;

		private final Thread thread;

		private final Condition wakeUp;

		private boolean cancelled;

		private @Nullable Permit permit;

		private Waiter(Object connection, Thread thread, Condition wakeUp) {
			this.connection = connection;
			this.thread = thread;
			this.wakeUp = wakeUp;
		}

	}

	/**
	 * The right to write. It can be closed by any thread; closing it again does nothing.
	 */
	public final class Permit implements AutoCloseable {

		private final Thread thread;

		private final long grantedAt = System.nanoTime();

		private Permit(Thread thread) {
			this.thread = thread;
		}

		private long ageMillis() {
			return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.grantedAt);
		}

		/**
		 * Give the permit to the writer that has waited longest.
		 */
		@Override
		public void close() {
			WriteQueue.this.lock.lock();
			try {
				WriteQueue.this.permits.remove(this);
				if (WriteQueue.this.holder == this) {
					passOn();
				}
				while (WriteQueue.this.atNode && !WriteQueue.this.waiters.isEmpty()) {
					passOn();
				}
			}
			finally {
				WriteQueue.this.lock.unlock();
			}
		}

		@Override
		public String toString() {
			return LockHolders.name(this.thread) + " began to write " + ageMillis() + " ms ago";
		}

	}

	/**
	 * Thrown when a thread that holds the permit through one connection requests it
	 * through another one, which would be a deadlock.
	 */
	public static final class SelfDeadlockException extends Exception {

		private static final long serialVersionUID = 1L;

		SelfDeadlockException() {
			super("this thread already has a write transaction on another connection, which is "
					+ "suspended (REQUIRES_NEW) or was not ended. A second write transaction would wait for it "
					+ "forever. Use one transaction for both, or start the second one after the first has ended");
		}

	}

}
