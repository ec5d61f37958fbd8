package io.github.dqlite4j.r2dbc;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.scheduler.Schedulers;

/**
 * The thread of a connection. It runs tasks in order, and no other connection uses it,
 * because the JDBC driver ties the write lock to a thread.
 * <p>
 * Subscribers get their signals on this thread. One that blocks there may be waiting for
 * a later task, so another thread takes over.
 */
final class Worker {

	private static final Logger logger = LoggerFactory.getLogger(Worker.class);

	private static final long WATCH_MILLIS = 500;

	private static final AtomicLong numbers = new AtomicLong();

	private final String name = "dqlite-r2dbc-" + numbers.incrementAndGet();

	private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

	private final AtomicReference<@Nullable Thread> thread = new AtomicReference<>();

	/**
	 * Counts the beginnings and ends of signals, so it is odd during one.
	 */
	private final AtomicLong signals = new AtomicLong();

	private final AtomicBoolean watched = new AtomicBoolean();

	/**
	 * The signal in which the thread was waiting when it was last looked at.
	 */
	private volatile long waitingIn;

	private volatile boolean stopped;

	void execute(Runnable task) {
		this.tasks.add(task);
		Thread current = this.thread.get();
		if (current == null) {
			start(null);
		}
		else if (current != Thread.currentThread()) {
			LockSupport.unpark(current);
		}
		if (isDuringSignal(this.signals.get())) {
			watch();
		}
	}

	boolean runsOn(Predicate<Thread> condition) {
		Thread current = this.thread.get();
		return current != null && condition.test(current);
	}

	boolean isCurrent() {
		return this.thread.get() == Thread.currentThread();
	}

	/**
	 * Let the thread end whenever it has no tasks. Called by a task.
	 */
	void stop() {
		this.stopped = true;
	}

	private void start(@Nullable Thread replaced) {
		Thread created = Threads.create(this.name, this::work);
		if (this.thread.compareAndSet(replaced, created)) {
			created.start();
		}
	}

	private void work() {
		while (isCurrent()) {
			// an interrupt is never meant for a later task
			Thread.interrupted();
			Runnable task = this.tasks.poll();
			if (task != null) {
				run(task);
			}
			else if (!this.stopped) {
				LockSupport.park(this);
			}
			else {
				this.thread.set(null);
				if (!this.tasks.isEmpty()) {
					start(null);
				}
			}
		}
	}

	private static void run(Runnable task) {
		try {
			task.run();
		}
		catch (Throwable ex) {
			logger.error("A subscriber has failed", ex);
		}
	}

	/**
	 * Call a subscriber. Afterwards, a task may only use the connection if
	 * {@link #isCurrent()}.
	 */
	void signal(Runnable signal) {
		if (!isCurrent()) {
			signal.run();
			return;
		}
		long number = this.signals.incrementAndGet();
		if (!this.tasks.isEmpty()) {
			watch();
		}
		try {
			signal.run();
		}
		finally {
			if (!this.signals.compareAndSet(number, number + 1)) {
				// replaced: do not go on before the successor is known
				start(Thread.currentThread());
			}
		}
	}

	private static boolean isDuringSignal(long count) {
		return count % 2 == 1;
	}

	private void watch() {
		if (!this.watched.get() && this.watched.compareAndSet(false, true)) {
			Schedulers.parallel().schedule(this::replaceIfBlocked, WATCH_MILLIS, TimeUnit.MILLISECONDS);
		}
	}

	private void replaceIfBlocked() {
		long count = this.signals.get();
		Thread current = this.thread.get();
		boolean waiting = isDuringSignal(count) && current != null && isWaiting(current) && !this.tasks.isEmpty();
		if (waiting && count == this.waitingIn && this.signals.compareAndSet(count, count + 1)) {
			logger.warn("A subscriber blocks {}, the thread of a connection; another thread takes over. "
					+ "Move blocking code to Schedulers.boundedElastic() with publishOn", this.name);
			start(current);
		}
		this.waitingIn = waiting ? count : 0;
		this.watched.set(false);
		if (!this.tasks.isEmpty()) {
			watch();
		}
	}

	private static boolean isWaiting(Thread thread) {
		Thread.State state = thread.getState();
		return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
	}

}
