package io.github.dqlite4j.node.directory;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.node.failure.NodeStartException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a node's disk several times per second. When the disk is nearly full, deletes
 * the reserve and stops the node in an orderly way. Restarts the node when there is
 * enough space again.
 */
public final class DiskWatch implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(DiskWatch.class);

	/**
	 * The engine allocates two segments of 8 MiB in advance. Even a fast disk takes
	 * longer than this interval to fill them.
	 */
	private static final Duration INTERVAL = Duration.ofMillis(100);

	private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);

	private final DiskReserve reserve;

	private final Guarded node;

	private final CountDownLatch closed = new CountDownLatch(1);

	private final BackgroundTask task = new BackgroundTask("dqlite-disk");

	private final Thread thread;

	/** Stays set after a failed round, which may have freed the reserve already. */
	private boolean suspending;

	private boolean suspended;

	private boolean failureLogged;

	/**
	 * Create the watch for a running node.
	 * @param reserve the node's reserve
	 * @param node the node
	 */
	public DiskWatch(DiskReserve reserve, Guarded node) {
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
				pause = INTERVAL;
				try {
					check();
					this.failureLogged = false;
				}
				catch (NodeStartException ex) {
					logger.error("The {} can't be started again. {} The next attempt is made in {} s.", this.node,
							ex.getMessage(), PAUSE_AFTER_FAILURE.toSeconds(), ex);
					pause = PAUSE_AFTER_FAILURE;
				}
				catch (IOException ex) {
					logFailure(ex);
				}
				catch (RuntimeException ex) {
					logger.error("The disk of the {} could not be checked; trying again", this.node, ex);
					pause = PAUSE_AFTER_FAILURE;
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void check() throws IOException {
		if (this.suspended) {
			if (this.reserve.canBeTaken()) {
				resume();
			}
			return;
		}
		long left = this.reserve.left();
		if (this.suspending || left < this.reserve.lowWater()) {
			this.suspending = true;
			suspend(left);
			this.suspending = false;
			this.suspended = true;
		}
	}

	private void suspend(long left) {
		boolean released = release();
		String needed = DiskReserve.megabytes(this.reserve.highWater());
		logger.error(
				"The disk of the {} is nearly full: {} left. {} The node stops until {} are free, because a full disk"
						+ " can crash the engine. The other nodes continue as long as they have a quorum. Free space"
						+ " now: old logs and backups first, never files in the data directory.",
				this.node, DiskReserve.megabytes(left),
				released ? "The reserve " + this.reserve + " was deleted." : "The reserve could not be deleted.",
				needed);
		this.node.suspend("stopped because only " + DiskReserve.megabytes(left)
				+ " were left on the disk of its data directory; restarts by itself when " + needed + " are free");
	}

	private boolean release() {
		try {
			this.reserve.release();
			return true;
		}
		catch (IOException ex) {
			logger.error("The reserve {} cannot be deleted", this.reserve, ex);
			return false;
		}
	}

	private void resume() throws IOException {
		this.reserve.take();
		this.node.resume();
		this.suspended = false;
		logger.info("The disk of the {} has enough space again ({} besides the reserve): the node has restarted",
				this.node, DiskReserve.megabytes(this.reserve.left()));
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
		 * Stop the node in an orderly way, unless it is stopped or closed.
		 * @param why a description of the problem and its remedy
		 */
		void suspend(String why);

		/**
		 * Start the node again, unless it is closed.
		 * @throws NodeStartException if it cannot be started
		 */
		void resume() throws NodeStartException;

	}

}
