package io.github.dqlite4j.node.internal.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.client.internal.BackgroundTask;

/**
 * Fetches the messages of a node of the engine, and logs them.
 */
final class EngineNotices implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(EngineNotices.class);

	private static final int LONGEST = 1024;

	private static final long INTERVAL_MILLIS = 250;

	private final EngineLibrary engine;

	private final Pointer node;

	private final ReentrantLock lock = new ReentrantLock();

	private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor((task) -> {
		Thread thread = new Thread(task, "dqlite-notices");
		thread.setDaemon(true);
		return thread;
	});

	private final BackgroundTask task = new BackgroundTask("dqlite-notices");

	private boolean closed;

	EngineNotices(EngineLibrary engine, Pointer node) {
		this.engine = engine;
		this.node = node;
	}

	/**
	 * Log the notices as they come, until this is closed.
	 */
	void follow() {
		this.executor.scheduleWithFixedDelay(this.task.scheduled(this::log), 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
	}

	/**
	 * Log the waiting notices.
	 * @return those that are errors
	 */
	List<String> log() {
		List<String> errors = new ArrayList<>();
		byte[] bytes = new byte[LONGEST];
		this.lock.lock();
		try {
			while (!this.closed) {
				int level = this.engine.dqlite_node_take_notice(this.node, bytes, bytes.length);
				if (level == EngineLibrary.NO_NOTICE) {
					break;
				}
				String text = Native.toString(bytes, "UTF-8");
				if (level == EngineLibrary.ERROR) {
					logger.error("{}", text);
					errors.add(text);
				}
				else if (level == EngineLibrary.INFO) {
					logger.info("{}", text);
				}
				else {
					logger.warn("{}", text);
				}
			}
			return errors;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Log the last notices. Afterwards the node may be destroyed.
	 */
	@Override
	public void close() {
		this.task.close();
		this.executor.shutdown();
		this.lock.lock();
		try {
			log();
			this.closed = true;
		}
		finally {
			this.lock.unlock();
		}
	}

}
