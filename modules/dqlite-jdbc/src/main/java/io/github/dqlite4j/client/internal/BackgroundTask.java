package io.github.dqlite4j.client.internal;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The failure handling of all long-lived threads and scheduled tasks.
 * <p>
 * An {@link OutOfMemoryError} hits whoever allocates or starts a thread next, and is
 * often over a moment later. So it only ends one round of the task, as does a
 * {@link RuntimeException}. Any other error, such as a missing class, would come again.
 * The task then dies: that is logged, and listed in {@link #deaths()} for the health
 * check until the owner closes the task.
 *
 * <pre>
 * BackgroundTask task = new BackgroundTask("dqlite-listener");
 * task.thread(this::acceptUntilClosed).start();
 * // or: executor.scheduleWithFixedDelay(task.scheduled(this::checkOnce), ...);
 * ...
 * task.close(); // before the loop is stopped or interrupted
 * </pre>
 */
public final class BackgroundTask implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(BackgroundTask.class);

	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final Map<BackgroundTask, List<String>> dead = new ConcurrentHashMap<>();

	private final String name;

	private volatile long loggedAt = System.nanoTime() - LOG_INTERVAL_NANOS;

	private volatile boolean closed;

	/**
	 * Create a task.
	 * @param name its name in the log and in health, and the name of its thread
	 */
	public BackgroundTask(String name) {
		this.name = name;
	}

	/**
	 * Return the name, cause and remedy of each dead task of this process.
	 */
	public static List<String> deaths() {
		return dead.values().stream().flatMap(List::stream).sorted().toList();
	}

	/**
	 * Create a daemon thread for a loop. After a failed round, the thread pauses briefly
	 * and calls the loop again.
	 * @param loop returns when its work is over. If it returns with the interrupt flag
	 * set while this task is open, the task has died
	 * @return the thread, not yet started
	 */
	public Thread thread(Runnable loop) {
		Thread thread = new Thread(() -> run(loop), this.name);
		thread.setDaemon(true);
		return thread;
	}

	/**
	 * Run a loop on the calling thread, in the way of {@link #thread(Runnable)}.
	 */
	public void run(Runnable loop) {
		try {
			while (!attempt(loop) && !this.closed && !Thread.currentThread().isInterrupted()) {
				LockSupport.parkNanos(PAUSE_NANOS);
			}
			if (Thread.currentThread().isInterrupted()) {
				die(new InterruptedException());
			}
		}
		catch (Throwable ex) {
			die(ex);
		}
	}

	/**
	 * Wrap one round for a scheduled executor, which would otherwise cancel the schedule
	 * at the first failure, and tell nobody.
	 */
	public Runnable scheduled(Runnable round) {
		return () -> {
			try {
				attempt(round);
			}
			catch (Throwable ex) {
				die(ex);
				throw ex;
			}
		};
	}

	private boolean attempt(Runnable work) {
		try {
			work.run();
			return true;
		}
		catch (RuntimeException | OutOfMemoryError ex) {
			logFailure(ex);
			return false;
		}
	}

	private void logFailure(Throwable failure) {
		long now = System.nanoTime();
		if (this.closed || now - this.loggedAt < LOG_INTERVAL_NANOS) {
			return;
		}
		try {
			logger.error("The background thread {} has failed and keeps trying", this.name, failure);
			this.loggedAt = now;
		}
		catch (OutOfMemoryError ex) {
			// logging needs memory too: the next failure is logged instead
		}
	}

	private void die(Throwable cause) {
		if (!this.closed) {
			String death = "The background thread " + this.name + " has died of " + cause
					+ ". Its work is no longer done. Restart this instance.";
			report(List.of(death));
			logger.error("{}", death, cause);
		}
	}

	/**
	 * Replace what this task adds to {@link #deaths()}. A task that stands for a child
	 * process passes on the deaths in that process.
	 */
	public void report(List<String> deaths) {
		dead.put(this, deaths);
		if (this.closed) {
			dead.remove(this);
		}
	}

	/**
	 * Record that the work is no longer needed, so that its end is no death. This does
	 * not stop the thread.
	 */
	@Override
	public void close() {
		this.closed = true;
		dead.remove(this);
	}

}
