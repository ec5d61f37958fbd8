package io.github.dqlite4j.node.internal.supervisor;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.tls.KeyMaterial;
import io.github.dqlite4j.client.tls.RenewableSslContext;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.node.archive.ArchiveStatus;
import io.github.dqlite4j.node.failure.NodeStartException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A dqlite node in a separate process. If this process dies, the application continues
 * and the node is restarted with the same data and address, with increasing delays
 * between attempts. The process never outlives the application. Thread-safe.
 */
public final class SupervisedNode implements RunningNode {

	private static final Logger logger = LoggerFactory.getLogger(SupervisedNode.class);

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

	private final ChildLauncher launcher;

	/** Changes if a restart finds damaged files. */
	private volatile String id;

	private final String address;

	private final Path dataDirectory;

	private final String engineVersion;

	private final Set<String> databases = ConcurrentHashMap.newKeySet();

	private final CountDownLatch closing = new CountDownLatch(1);

	private final AtomicInteger restarts = new AtomicInteger();

	private final ReentrantLock lock = new ReentrantLock();

	private final Backoff backoff = new Backoff();

	private final BackgroundTask task = new BackgroundTask("dqlite-node-supervisor");

	private final Thread watch;

	private final RenewableSslContext.Renewal renewal = this::renew;

	private volatile ChildProcess child;

	private volatile boolean serves = true;

	private volatile @Nullable String problem;

	private boolean closed;

	SupervisedNode(ChildLauncher launcher, ChildProcess child, Message ready) {
		this.launcher = launcher;
		this.child = child;
		this.id = ready.field(0);
		this.address = ready.field(1);
		this.dataDirectory = Path.of(ready.field(2));
		this.engineVersion = ready.field(3);
		this.watch = this.task.thread(this::watch);
		RenewableSslContext tls = launcher.tls();
		if (tls != null) {
			tls.addListener(this.renewal);
		}
		this.watch.start();
	}

	/**
	 * @param dataDirectory the directory for the node's data; created if necessary, never
	 * shared between nodes
	 * @return a builder with the same defaults as
	 * {@link io.github.dqlite4j.node.DqliteNode}
	 */
	public static SupervisedNodeBuilder builder(Path dataDirectory) {
		return new SupervisedNodeBuilder(dataDirectory);
	}

	/**
	 * Create a builder with existing options.
	 * @param options the options
	 * @return a builder with these options
	 * @throws IllegalArgumentException if one of them is out of range
	 */
	public static SupervisedNodeBuilder builder(NodeOptions options) {
		return new SupervisedNodeBuilder(options);
	}

	@Override
	public long id() {
		return Long.parseUnsignedLong(this.id);
	}

	@Override
	public String address() {
		return this.address;
	}

	@Override
	public Path dataDirectory() {
		return this.dataDirectory;
	}

	@Override
	public String engineVersion() {
		return this.engineVersion;
	}

	@Override
	public void holdBackWritersOf(String database) {
		Objects.requireNonNull(database, "database");
		this.databases.add(database);
		this.child.send(Message.of(Message.Kind.DATABASE, database));
	}

	@Override
	public @Nullable ArchiveStatus archiveStatus() {
		return this.child.archiveStatus();
	}

	@Override
	public @Nullable String diskWarning() {
		return this.child.diskWarning();
	}

	private void renew(KeyMaterial material) throws TlsException {
		this.child.send(Message.of(Message.Kind.CERTIFICATES, KeyMaterialText.encode(material)));
	}

	/**
	 * Return the state of the process.
	 * @return the current state
	 */
	public SupervisedState state() {
		ChildProcess current = this.child;
		String stopped = current.isAlive() ? current.problem() : null;
		return new SupervisedState(this.serves && current.isAlive() && stopped == null, current.pid(),
				this.restarts.get(), (stopped != null) ? stopped : this.problem);
	}

	private void watch() {
		try {
			while (true) {
				ChildProcess ended = this.child;
				ended.awaitEnd();
				if (this.closing.getCount() == 0) {
					return;
				}
				this.serves = false;
				Duration wait = this.backoff.after(ended.age());
				this.problem = "The process " + ended.pid() + " of the dqlite node at " + this.address + " ended "
						+ ended.end();
				logger.error("{}{}The application continues, and the node is restarted in {} ms. If this happens"
						+ " repeatedly, look for the cause in its output. Signal 6 or 11 means that the"
						+ " engine has crashed.", this.problem, System.lineSeparator(), wait.toMillis());
				if (!restart(wait)) {
					return;
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Restart the node. Repeats attempts until one succeeds.
	 * @param first how long to wait before the first attempt
	 * @return {@code false} if the node was closed instead
	 */
	private boolean restart(Duration first) throws InterruptedException {
		Duration wait = first;
		while (!this.closing.await(wait.toMillis(), TimeUnit.MILLISECONDS)) {
			try {
				ChildProcess next = this.launcher.launch(this.address);
				next.awaitAnswer(Duration.ZERO).ifPresent((ready) -> this.id = ready.field(0));
				adopt(next);
				return true;
			}
			catch (NodeStartException ex) {
				wait = this.backoff.after(Duration.ZERO);
				this.problem = ex.getMessage();
				logger.error("The dqlite node at {} can't be restarted. {} The next attempt is in {} ms.", this.address,
						ex.getMessage(), wait.toMillis(), ex);
			}
		}
		return false;
	}

	private void adopt(ChildProcess next) {
		this.lock.lock();
		try {
			this.child = next;
			this.serves = true;
			this.databases.forEach((database) -> next.send(Message.of(Message.Kind.DATABASE, database)));
			sendCertificates(next);
			logger.info("The dqlite node at {} was restarted in process {}. Number of restarts so far: {}",
					this.address, next.pid(), this.restarts.incrementAndGet());
			if (this.closed) {
				next.send(Message.of(Message.Kind.STOP));
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Send the current certificates, which may have been renewed while the process
	 * started.
	 */
	private void sendCertificates(ChildProcess next) {
		RenewableSslContext tls = this.launcher.tls();
		if (tls != null) {
			try {
				next.send(Message.of(Message.Kind.CERTIFICATES, KeyMaterialText.encode(tls.material())));
			}
			catch (TlsException ex) {
				logger.warn("The dqlite node at {} keeps its previous certificates: {}", this.address, ex.getMessage());
			}
		}
	}

	/**
	 * Hand over, stop the node and wait until its process has ended. Kills the process if
	 * this takes more than 30 seconds. Does nothing if the node is already closed.
	 */
	@Override
	public void close() {
		this.lock.lock();
		try {
			if (this.closed) {
				return;
			}
			this.closed = true;
			this.task.close();
			RenewableSslContext tls = this.launcher.tls();
			if (tls != null) {
				tls.removeListener(this.renewal);
			}
			this.closing.countDown();
			this.child.send(Message.of(Message.Kind.STOP));
		}
		finally {
			this.lock.unlock();
		}
		try {
			Deadline deadline = Deadline.within(STOP_TIMEOUT);
			this.watch.join(STOP_TIMEOUT.toMillis());
			// the watch may have died before the process
			if (!this.child.awaitEnd(Duration.ofMillis(deadline.remainingMillis() + 1))) {
				logger.warn("{} has not stopped within {} s and is killed. This does not damage its data", this,
						STOP_TIMEOUT.toSeconds());
			}
		}
		catch (InterruptedException ex) {
			logger.warn("{} is killed: the thread that waited for it to stop was interrupted", this);
			Thread.currentThread().interrupt();
		}
		this.child.kill();
		this.serves = false;
		try {
			this.launcher.close();
		}
		catch (IOException ex) {
			logger.warn("Copied libraries could not be removed from the temporary directory", ex);
		}
	}

	@Override
	public String toString() {
		return "dqlite node " + this.id + " at " + this.address + " in process " + this.child.pid();
	}

}
