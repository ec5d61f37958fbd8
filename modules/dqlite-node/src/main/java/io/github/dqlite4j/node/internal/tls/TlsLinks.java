package io.github.dqlite4j.node.internal.tls;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.net.Deadline;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The encrypted connections of a node and their threads. Closing this object closes all
 * of them.
 */
final class TlsLinks implements Closeable {

	private static final Logger logger = LoggerFactory.getLogger(TlsLinks.class);

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

	private static final int MAX_LINGERING = 16;

	private final TlsFailureLog failures = new TlsFailureLog();

	private final Set<Closeable> connections = ConcurrentHashMap.newKeySet();

	private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

	private final Queue<TlsLink> lingering = new ConcurrentLinkedQueue<>();

	private final Queue<BackgroundTask> tasks = new ConcurrentLinkedQueue<>();

	private final Consumer<Thread> starter;

	private final ScheduledThreadPoolExecutor timer;

	private volatile boolean closed;

	TlsLinks() {
		this(Thread::start);
	}

	TlsLinks(Consumer<Thread> starter) {
		this.starter = starter;
		// one thread may wait for the list of readers
		this.timer = new ScheduledThreadPoolExecutor(2, (task) -> daemon(task, "dqlite-tls-timer"));
		this.timer.setRemoveOnCancelPolicy(true);
	}

	static Thread daemon(Runnable task, String name) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		return thread;
	}

	boolean isClosed() {
		return this.closed;
	}

	TlsFailureLog failures() {
		return this.failures;
	}

	/**
	 * Register a connection, which is then closed together with this object.
	 * @param connection the connection
	 * @throws IOException if this object is already closed; the connection is then
	 * closed, too
	 */
	void remember(Closeable connection) throws IOException {
		this.connections.add(connection);
		if (this.closed) {
			forget(connection);
			connection.close();
			throw new IOException("The node is stopping");
		}
	}

	void forget(Closeable connection) {
		this.connections.remove(connection);
		this.lingering.remove(connection);
	}

	void discard(Closeable connection) {
		forget(connection);
		closeQuietly(connection);
	}

	/**
	 * Record a link that the engine has closed, and no longer counts. If too many of them
	 * wait for their peers, the oldest is closed.
	 */
	void linger(TlsLink link) {
		this.lingering.add(link);
		TlsLink oldest = (this.lingering.size() > MAX_LINGERING) ? this.lingering.poll() : null;
		if (oldest != null) {
			oldest.close();
		}
	}

	void checkEngine() {
		for (Closeable connection : this.connections) {
			if (connection instanceof TlsLink link) {
				link.checkEngine();
			}
		}
	}

	/**
	 * Start a thread for a loop that must go on until this object is closed.
	 */
	void startLoop(Runnable loop, String name) {
		BackgroundTask task = background(name);
		start(() -> task.run(loop), name);
	}

	private BackgroundTask background(String name) {
		BackgroundTask task = new BackgroundTask(name);
		this.tasks.add(task);
		return task;
	}

	/**
	 * Start a thread.
	 * @param task the task
	 * @param name the name of the thread
	 */
	void start(Runnable task, String name) {
		Thread thread = daemon(() -> {
			try {
				task.run();
			}
			catch (OutOfMemoryError ex) {
				this.failures.report("a client or node", new IOException("this process lacks memory or threads: "
						+ ex.getMessage() + ". Raise its limits, or lower the node's max-connections", ex));
			}
			finally {
				this.threads.remove(Thread.currentThread());
			}
		}, name);
		this.threads.add(thread);
		boolean started = false;
		try {
			this.starter.accept(thread);
			started = true;
		}
		finally {
			if (!started) {
				this.threads.remove(thread);
			}
		}
	}

	/**
	 * Close a connection after a delay.
	 * @param connection the connection
	 * @param delay the delay
	 * @return the scheduled task, which can be cancelled; {@code null} if this object is
	 * closed
	 */
	@Nullable ScheduledFuture<?> closeAfter(Closeable connection, Duration delay) {
		try {
			return this.timer.schedule(() -> closeQuietly(connection), delay.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (RejectedExecutionException ex) {
			closeQuietly(connection);
			return null;
		}
	}

	/**
	 * Run a task on another thread, unless this object is closed.
	 */
	void runSoon(Runnable task) {
		try {
			this.timer.execute(task);
		}
		catch (RejectedExecutionException ex) {
			// the node is stopping
		}
	}

	/**
	 * Run a task now, and at an interval until this object is closed.
	 */
	void every(Duration interval, String name, Runnable task) {
		task.run();
		this.timer.scheduleWithFixedDelay(background(name).scheduled(task), interval.toMillis(), interval.toMillis(),
				TimeUnit.MILLISECONDS);
	}

	static void closeQuietly(Closeable connection) {
		try {
			connection.close();
		}
		catch (IOException ex) {
			logger.debug("A connection can't be closed", ex);
		}
	}

	/**
	 * Close all connections and wait a few seconds for their threads.
	 */
	@Override
	public void close() {
		this.closed = true;
		this.tasks.forEach(BackgroundTask::close);
		this.timer.shutdownNow();
		this.connections.forEach(TlsLinks::closeQuietly);
		this.connections.clear();
		Deadline deadline = Deadline.within(STOP_TIMEOUT);
		try {
			for (Thread thread : this.threads) {
				thread.join(Math.max(1, deadline.remainingMillis()));
			}
			this.timer.awaitTermination(Math.max(1, deadline.remainingMillis()), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (!this.threads.isEmpty()) {
			logger.warn("Some threads of TLS connections have not ended yet: {}", this.threads);
		}
	}

}
