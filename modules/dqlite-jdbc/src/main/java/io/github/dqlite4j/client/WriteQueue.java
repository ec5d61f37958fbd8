package io.github.dqlite4j.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

import io.github.dqlite4j.client.net.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Lets the writers of a data source write one at a time, in the order of their arrival.
 * The engine also has a queue, but waiting there can't be cancelled. The writer that
 * holds the permit can run small writes of others together with its own.
 */
public final class WriteQueue {

	private final ReentrantLock lock = new ReentrantLock();

	private final Queue<Waiter> waiters = new ArrayDeque<>();

	private @Nullable Thread holder;

	/**
	 * Wait for the permit to write.
	 * @param deadline when to give up
	 * @return the permit, which the caller closes
	 * @throws TimeoutException if the permit was not available in time
	 * @throws SelfDeadlockException if this thread already holds the permit through
	 * another connection
	 * @throws InterruptedException if the thread was interrupted while it waited
	 */
	public Permit acquire(Deadline deadline) throws TimeoutException, SelfDeadlockException, InterruptedException {
		return Objects.requireNonNull(acquire(this, deadline, null));
	}

	/**
	 * Wait for the permit to write, or until another thread has run the write in a group.
	 * @param connection the waiting connection, as passed to {@link #cancel(Object)}
	 * @param deadline when to give up
	 * @param write the write that may run in a group, or {@code null}
	 * @return the permit, or {@code null} if the write is settled
	 * @throws TimeoutException if neither happened in time
	 * @throws SelfDeadlockException if this thread already holds the permit through
	 * another connection
	 * @throws InterruptedException if the thread was interrupted while it waited
	 * @throws CancellationException if the wait was cancelled
	 */
	public @Nullable Permit acquire(Object connection, Deadline deadline, @Nullable GroupedWrite write)
			throws TimeoutException, SelfDeadlockException, InterruptedException {
		Thread current = Thread.currentThread();
		this.lock.lock();
		try {
			if (this.holder == null) {
				this.holder = current;
				return new Permit();
			}
			if (current.equals(this.holder)) {
				throw new SelfDeadlockException();
			}
			Waiter waiter = new Waiter(connection, current, write, this.lock.newCondition());
			this.waiters.add(waiter);
			if (await(waiter, deadline) == Outcome.PERMIT) {
				return new Permit();
			}
		}
		finally {
			this.lock.unlock();
		}
		Objects.requireNonNull(write).awaitSettled();
		return null;
	}

	private Outcome await(Waiter waiter, Deadline deadline) throws TimeoutException, InterruptedException {
		try {
			while (waiter.outcome == null) {
				long remaining = deadline.remainingMillis();
				if (remaining <= 0) {
					this.waiters.remove(waiter);
					throw new TimeoutException("other writers of this process were ahead in the write queue");
				}
				waiter.wakeUp.await(remaining, TimeUnit.MILLISECONDS);
			}
		}
		catch (InterruptedException ex) {
			if (this.waiters.remove(waiter)) {
				throw ex;
			}
			Thread.currentThread().interrupt();
		}
		if (waiter.outcome == Outcome.CANCELLED) {
			throw new CancellationException("the wait in the write queue was cancelled");
		}
		return waiter.outcome;
	}

	/**
	 * Cancel the wait of a connection. Does nothing if it is not waiting or if its write
	 * is already running in a group. Thread-safe.
	 * @param connection the connection, as passed to {@code acquire}
	 */
	public void cancel(Object connection) {
		take(Integer.MAX_VALUE, (waiter) -> waiter.connection == connection, Outcome.CANCELLED);
	}

	private List<Waiter> take(int most, Predicate<Waiter> wanted, Outcome outcome) {
		List<Waiter> taken = new ArrayList<>();
		this.lock.lock();
		try {
			this.waiters.removeIf((waiter) -> taken.size() < most && wanted.test(waiter) && taken.add(waiter));
			taken.forEach((waiter) -> waiter.end(outcome));
			return taken;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * How a wait ended.
	 */
	private enum Outcome {

		PERMIT, TAKEN, CANCELLED

	}

	/**
	 * A waiting thread. The lock guards its outcome.
	 */
	private static final class Waiter {

		private final Object connection;

		private final Thread thread;

		private final @Nullable GroupedWrite write;

		private final Condition wakeUp;

		private @Nullable Outcome outcome;

		private Waiter(Object connection, Thread thread, @Nullable GroupedWrite write, Condition wakeUp) {
			this.connection = connection;
			this.thread = thread;
			this.write = write;
			this.wakeUp = wakeUp;
		}

		private boolean mayJoinGroup() {
			return this.write != null && this.write.mayRun();
		}

		private void end(Outcome reached) {
			this.outcome = reached;
			this.wakeUp.signal();
		}

	}

	/**
	 * The right to write. It can be closed by any thread; closing it again does nothing.
	 */
	public final class Permit implements AutoCloseable {

		private final AtomicBoolean released = new AtomicBoolean();

		private Permit() {
		}

		/**
		 * Return whether writes are waiting that can run in a group with this one.
		 */
		public boolean hasFollowers() {
			WriteQueue.this.lock.lock();
			try {
				return WriteQueue.this.waiters.stream().anyMatch(Waiter::mayJoinGroup);
			}
			finally {
				WriteQueue.this.lock.unlock();
			}
		}

		/**
		 * Remove writes from the queue to run them in a group.
		 * @param most the maximum number
		 * @return the writes in the order of their arrival; the caller must settle all of
		 * them
		 */
		public List<GroupedWrite> takeFollowers(int most) {
			return take(most, Waiter::mayJoinGroup, Outcome.TAKEN).stream().map((waiter) -> waiter.write).toList();
		}

		/**
		 * Give the permit to the writer that has waited longest.
		 */
		@Override
		public void close() {
			if (this.released.compareAndSet(false, true)) {
				WriteQueue.this.lock.lock();
				try {
					Waiter next = WriteQueue.this.waiters.poll();
					WriteQueue.this.holder = (next != null) ? next.thread : null;
					if (next != null) {
						next.end(Outcome.PERMIT);
					}
				}
				finally {
					WriteQueue.this.lock.unlock();
				}
			}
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
