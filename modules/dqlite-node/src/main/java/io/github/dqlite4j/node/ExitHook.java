package io.github.dqlite4j.node;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a running node when the JVM shuts down. Otherwise the process might never end:
 * libuv waits for its threads, and a thread in {@code PeerDialer} would wait for the JVM,
 * which no longer runs Java code.
 */
final class ExitHook {

	private static final Logger logger = LoggerFactory.getLogger(ExitHook.class);

	private final Thread thread;

	/**
	 * Create the hook for a node.
	 * @param node the description of the node
	 * @param stop stops it
	 */
	ExitHook(String node, Runnable stop) {
		this.thread = new Thread(() -> {
			logger.info("The JVM is shutting down: stopping the {}", node);
			stop.run();
		}, "dqlite-node-exit");
	}

	void register() {
		try {
			Runtime.getRuntime().addShutdownHook(this.thread);
		}
		catch (IllegalStateException ex) {
			logger.warn("A dqlite node was started while the JVM is shutting down, and can't be stopped automatically",
					ex);
		}
	}

	/**
	 * Remove the hook of a stopped node.
	 */
	void cancel() {
		try {
			Runtime.getRuntime().removeShutdownHook(this.thread);
		}
		catch (IllegalStateException ex) {
			// the JVM is shutting down, and the hook finds nothing to stop
			logger.debug("The JVM is shutting down while a dqlite node stops: {}", ex.getMessage());
		}
	}

}
