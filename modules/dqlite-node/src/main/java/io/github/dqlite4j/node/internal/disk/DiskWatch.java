package io.github.dqlite4j.node.internal.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.internal.BackgroundTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a node and its disk several times per second, and stops the node while it can't
 * use the disk. When the disk is nearly full, it deletes the reserve and lets the node
 * hand over first. After an error of the disk, the engine has already stopped
 * replicating. In both cases the node is restarted when the disk works and has enough
 * space.
 */
public final class DiskWatch implements AutoCloseable {

	/** The manual gives this name. */
	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.node.directory.DiskWatch");

	/**
	 * The engine allocates two segments of 8 MiB in advance. Even a fast disk takes
	 * longer than this interval to fill them.
	 */
	private static final Duration INTERVAL = Duration.ofMillis(100);

	/** Between attempts to write to a disk that fails. */
	private static final Duration SHORTEST_PAUSE = Duration.ofMillis(250);

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

	private final Path directory;

	private final @Nullable DiskReserve reserve;

	private final Guarded node;

	private final CountDownLatch closed = new CountDownLatch(1);

	private final BackgroundTask task = new BackgroundTask("dqlite-disk");

	private final Thread thread;

	/** Why the node is to stop. Stays set after a failed round. */
	private @Nullable String reason;

	private boolean suspended;

	/** The last entry that the node had stored when it stopped. */
	private long stored = -1;

	/** Doubles with each start after which the log gets no further. */
	private Duration pauseBeforeStart = SHORTEST_PAUSE;

	private @Nullable String loggedObstacle;

	private boolean failureLogged;

	/**
	 * Create the watch for a running node.
	 * @param directory the node's data directory
	 * @param reserve its reserve, or {@code null} for none
	 * @param node the node
	 */
	public DiskWatch(Path directory, @Nullable DiskReserve reserve, Guarded node) {
		this.directory = directory;
		this.reserve = reserve;
		this.node = node;
		this.thread = this.task.thread(this::run);
	}

	public void start() {
		this.thread.start();
	}

	private void run() {
		Duration pause = INTERVAL;
		try {
			while (!this.closed.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
				try {
					pause = this.suspended ? resume() : watch();
				}
				catch (RuntimeException ex) {
					logger.error("The disk of the {} could not be checked; trying again", this.node, ex);
					pause = LONGEST_PAUSE;
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Stop the node if it must stop, and return the pause before the next round.
	 */
	private Duration watch() {
		if (this.reason == null) {
			String fault = this.node.fault();
			this.reason = (fault != null) ? afterFault(fault) : ifNearlyFull();
		}
		if (this.reason == null) {
			RepeatedWrites.repeatIn(this.directory);
			return INTERVAL;
		}
		long before = this.stored;
		this.stored = this.node.suspend(this.reason);
		this.pauseBeforeStart = (this.stored >= 0 && this.stored == before) ? longerPause() : SHORTEST_PAUSE;
		this.suspended = true;
		return this.pauseBeforeStart;
	}

	private String afterFault(String fault) {
		logger.error("The {} stops until its disk works, and then restarts by itself. The other nodes continue as long"
				+ " as they have a quorum. Check the disk.", this.node);
		return "stopped because " + fault + "; restarts by itself when its disk works";
	}

	private @Nullable String ifNearlyFull() {
		if (this.reserve == null) {
			return null;
		}
		try {
			this.reserve.catchUp();
			long left = this.reserve.left();
			this.failureLogged = false;
			return (left < this.reserve.lowWater()) ? afterRelease(this.reserve, left) : null;
		}
		catch (IOException ex) {
			logFailure(ex);
			return null;
		}
	}

	private String afterRelease(DiskReserve held, long left) {
		String needed = DiskReserve.megabytes(held.highWater());
		// the deletion may free so much that no later round would stop the node
		this.reason = "stopped because only " + DiskReserve.megabytes(left)
				+ " were left on the disk of its data directory; restarts by itself when " + needed + " are free";
		logger.error(
				"The disk of the {} is nearly full: {} left. {} The node stops until {} are free, because it can't"
						+ " write to a full disk. The other nodes continue as long as they have a quorum. Free space"
						+ " now: old logs and backups first, never files in the data directory.",
				this.node, DiskReserve.megabytes(left),
				release(held) ? "The reserve " + held + " was deleted." : "The reserve could not be deleted.", needed);
		return this.reason;
	}

	private static boolean release(DiskReserve held) {
		try {
			held.release();
			return true;
		}
		catch (IOException ex) {
			logger.error("The reserve {} cannot be deleted", held, ex);
			return false;
		}
	}

	/**
	 * Start the node if its disk is fit, and return the pause before the next round.
	 */
	private Duration resume() {
		if (!isDiskFit()) {
			return SHORTEST_PAUSE;
		}
		try {
			if (this.reserve != null) {
				this.reserve.take();
			}
			this.node.resume();
		}
		catch (IOException ex) {
			this.pauseBeforeStart = longerPause();
			this.node.explain(this.reason + ". It can't be started again: " + ex.getMessage());
			logger.error("The {} can't be started again. {} The next attempt is made in {} ms.", this.node,
					ex.getMessage(), this.pauseBeforeStart.toMillis());
			return this.pauseBeforeStart;
		}
		this.suspended = false;
		this.reason = null;
		this.loggedObstacle = null;
		logger.info("The disk of the {} works and has enough space: the node has restarted", this.node);
		return INTERVAL;
	}

	private boolean isDiskFit() {
		try {
			this.node.findDirectory();
		}
		catch (IOException ex) {
			return awaitEndOf(String.valueOf(ex.getMessage()));
		}
		try {
			if (this.reserve != null && !this.reserve.canBeTaken()) {
				return false;
			}
			DiskProbe.run(this.directory);
			return true;
		}
		catch (IOException ex) {
			return awaitEndOf("Its disk still fails: " + ex + ".");
		}
	}

	private boolean awaitEndOf(String obstacle) {
		if (!obstacle.equals(this.loggedObstacle)) {
			this.loggedObstacle = obstacle;
			this.node.explain(this.reason + ". " + obstacle);
			logger.error("The {} is waiting. {}", this.node, obstacle);
		}
		return false;
	}

	private Duration longerPause() {
		Duration doubled = this.pauseBeforeStart.multipliedBy(2);
		return (doubled.compareTo(LONGEST_PAUSE) < 0) ? doubled : LONGEST_PAUSE;
	}

	/**
	 * Log the failure once. The node continues even if the free space is unknown.
	 */
	private void logFailure(IOException ex) {
		if (!this.failureLogged) {
			this.failureLogged = true;
			logger.warn(
					"The free space on the disk of the {} is unknown: the node will not stop before the disk is full",
					this.node, ex);
		}
	}

	/**
	 * Stop checking. Does not wait for a stop or start in progress.
	 */
	@Override
	public void close() {
		this.task.close();
		this.closed.countDown();
	}

	/**
	 * The node to stop and start. Its {@code toString()} is used in log messages.
	 */
	public interface Guarded {

		/**
		 * Return why the node has stopped replicating.
		 * @return a clause that continues "because", or {@code null} if it has not
		 */
		@Nullable String fault();

		/**
		 * Stop the node, unless it is stopped or closed.
		 * @param why a description of the problem and its remedy
		 * @return the last entry that it has stored if it has a fault, and otherwise -1
		 */
		long suspend(String why);

		/**
		 * Replace the description of the problem of a stopped node.
		 * @param why the new description
		 */
		void explain(String why);

		/**
		 * Make sure that the data directory of a stopped node exists and is locked.
		 * @throws IOException if the node must wait; the message says for what
		 */
		void findDirectory() throws IOException;

		/**
		 * Start the node again, unless it is closed.
		 * @throws IOException if it cannot be started
		 */
		void resume() throws IOException;

	}

}
