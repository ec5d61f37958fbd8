package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.archive.ArchiveStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A step that a thread repeats. Its failure is kept until it succeeds again. It is logged
 * at most once a minute, and afterwards if it has passed by then.
 */
final class Chore {

	private static final Logger logger = LoggerFactory.getLogger(Archiver.class);

	private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

	private final ArchiveStore store;

	private final Step step;

	private final Supplier<Duration> pause;

	private final BackgroundTask task;

	private final Thread thread;

	private final Semaphore wakeUp = new Semaphore(0);

	private volatile boolean isStopping;

	private Deadline silence = Deadline.within(Duration.ZERO);

	private boolean hasWarned;

	/** A failure that came too soon after a warning to be logged. */
	private @Nullable String unlogged;

	private volatile @Nullable String problem;

	Chore(String name, ArchiveStore store, Supplier<Duration> pause, Step step) {
		this.pause = pause;
		this.store = store;
		this.step = step;
		this.task = new BackgroundTask("dqlite-archive-" + name);
		this.thread = this.task.thread(this::repeat);
	}

	/**
	 * Start the thread, unless an earlier call has succeeded.
	 */
	void start() {
		if (this.thread.getState() == Thread.State.NEW) {
			this.thread.start();
		}
	}

	private void repeat() {
		try {
			do {
				attempt();
				this.wakeUp.tryAcquire(this.pause.get().toNanos(), TimeUnit.NANOSECONDS);
			}
			while (!this.isStopping);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void attempt() {
		try {
			if (this.step.run()) {
				if (this.hasWarned) {
					logger.info("Archiving to {} works again", this.store);
				}
				this.hasWarned = false;
				this.problem = null;
			}
			if (this.unlogged != null && this.problem == null && this.silence.isOver()) {
				logger.warn("{} That has passed by now.", this.unlogged);
				this.silence = Deadline.within(LOG_INTERVAL);
				this.unlogged = null;
			}
		}
		catch (IOException | RuntimeException | OutOfMemoryError ex) {
			// the message of a file system is often just a path
			boolean explains = ex instanceof IOException && !(ex instanceof FileSystemException)
					&& ex.getMessage() != null;
			this.problem = ("Archiving to " + this.store + " fails: " + (explains ? ex.getMessage() : ex))
				.replaceFirst("\\.?$", ".");
			if (this.silence.isOver() && !this.isStopping) {
				logger.atWarn()
					.setCause((ex instanceof IOException) ? null : ex)
					.log("{} The node keeps trying.", this.problem);
				this.silence = Deadline.within(LOG_INTERVAL);
				this.hasWarned = true;
				this.unlogged = null;
			}
			else if (!this.hasWarned) {
				this.unlogged = this.problem;
			}
		}
	}

	@Nullable String problem() {
		if (this.thread.getState() == Thread.State.TERMINATED && !this.isStopping) {
			return "The thread " + this.thread.getName() + " has ended. Restart the node.";
		}
		return this.problem;
	}

	void endPause() {
		this.wakeUp.release();
	}

	/**
	 * Let the current step end, and begin no other.
	 * @param patience after which the step is interrupted
	 */
	void stop(Duration patience) {
		this.task.close();
		this.isStopping = true;
		endPause();
		try {
			TimeUnit.NANOSECONDS.timedJoin(this.thread, patience.toNanos());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		this.thread.interrupt();
	}

	@FunctionalInterface
	interface Step {

		/**
		 * Return {@code false} if nothing was tried.
		 */
		boolean run() throws IOException;

	}

}
