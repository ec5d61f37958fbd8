package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.internal.SuspectStatements;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.archive.ArchiveStatus;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.archive.Archiver;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.disk.DiskReserve;
import io.github.dqlite4j.node.internal.disk.DiskSpace;
import io.github.dqlite4j.node.internal.disk.DiskWatch;
import io.github.dqlite4j.node.internal.disk.RepeatedWrites;
import io.github.dqlite4j.node.internal.engine.Engine;
import io.github.dqlite4j.node.internal.membership.Handover;
import io.github.dqlite4j.node.internal.repair.DirectoryRescue;
import io.github.dqlite4j.node.internal.store.NodeStore;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.NodeInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A dqlite node that runs in this process, from {@link Builder#start()} to
 * {@link #close()}. It is suspended while its disk fails or is
 * {@linkplain Builder#diskReserve(long) nearly full}, and while it waits for the other
 * members to replace its damaged data. A process can run several nodes. Thread-safe.
 */
public final class DqliteNode implements RunningNode {

	private static final Logger logger = LoggerFactory.getLogger(DqliteNode.class);

	private static final Duration REJOIN_PAUSE = Duration.ofMillis(500);

	private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);

	private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

	private volatile NodeIdentity identity;

	private final DataDirectory directory;

	private final Engine engine;

	private final NodeStartup restart;

	private final ReentrantLock lock = new ReentrantLock();

	private final Set<DatabaseName> databases = ConcurrentHashMap.newKeySet();

	private final ExitHook exitHook;

	private final DiskWatch diskWatch;

	private final BackgroundTask rejoining = new BackgroundTask("dqlite-rejoin");

	private final CountDownLatch closing = new CountDownLatch(1);

	/**
	 * The running service, or the last one if the node is suspended. A node that has
	 * waited for its data since its start has none.
	 */
	private volatile @Nullable NodeService service;

	/** Belongs to that service. Guarded by the lock. */
	private @Nullable DirectoryRescue rescue;

	/** Why the node is suspended, or {@code null}. */
	private volatile @Nullable String problem;

	/** Why the file system will lose the data, or {@code null}. */
	private volatile @Nullable String storageWarning;

	private volatile boolean closed;

	private volatile boolean isOutdated;

	private volatile NodeStore store = new NodeStore(null, false);

	private DqliteNode(DataDirectory directory, Engine engine, NodeIdentity identity, @Nullable DiskReserve reserve,
			NodeStartup restart) {
		this.identity = identity;
		this.directory = directory;
		this.engine = engine;
		this.restart = restart;
		SuspectStatements.SHARED.keepIn(directory.path());
		this.exitHook = new ExitHook(toString(), this::close);
		this.diskWatch = new DiskWatch(directory.path(), reserve, new DiskGuarded());
	}

	/**
	 * Create a running node and start to watch its disk.
	 * @param directory its directory
	 * @param engine its engine
	 * @param service the running service
	 * @param reserve the reserved disk space, or {@code null} for none
	 * @param restart starts the node again
	 * @return the node
	 */
	static DqliteNode running(DataDirectory directory, Engine engine, NodeService service,
			@Nullable DiskReserve reserve, NodeStartup restart) {
		DqliteNode node = new DqliteNode(directory, engine, service.identity(), reserve, restart);
		node.adopt(service);
		node.diskWatch.start();
		return node;
	}

	/**
	 * Create a damaged member, which runs as soon as the others have a leader.
	 * @param directory its directory
	 * @param engine its engine
	 * @param identity the identity with which it will join
	 * @param failure why it has not joined yet
	 * @param reserve the reserved disk space, or {@code null} for none
	 * @param restart starts the node
	 * @return the node
	 */
	static DqliteNode waiting(DataDirectory directory, Engine engine, NodeIdentity identity, NodeStartException failure,
			@Nullable DiskReserve reserve, NodeStartup restart) {
		DqliteNode node = new DqliteNode(directory, engine, identity, reserve, restart);
		node.waitBecause(failure.getMessage());
		node.rejoining.thread(node::rejoin).start();
		return node;
	}

	private void adopt(NodeService started) {
		this.identity = started.identity();
		this.service = started;
		this.rescue = new DirectoryRescue(this.directory, started.identity(), started.engine(), started.membership());
		this.problem = null;
	}

	private void waitBecause(@Nullable String why) {
		this.problem = "waiting to get its data from the other members. " + why;
	}

	private void rejoin() {
		Deadline silence = Deadline.within(Duration.ZERO);
		Duration pause = REJOIN_PAUSE;
		try {
			while (this.service == null && mayStart()) {
				if (silence.isOver()) {
					logger.error("The {} is {} It keeps trying.", this, this.problem);
					silence = Deadline.within(LOG_INTERVAL);
				}
				if (!this.closing.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
					pause = tryToRejoin();
				}
			}
			this.diskWatch.start();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Start the node, and return how long to wait if that has failed.
	 */
	private Duration tryToRejoin() {
		this.lock.lock();
		try {
			if (mayStart()) {
				adopt(this.restart.start());
			}
			return REJOIN_PAUSE;
		}
		catch (NodeStartException ex) {
			waitBecause(ex.getMessage());
			return (ex.reason() == NodeStartException.Reason.JOIN_FAILED) ? REJOIN_PAUSE : PAUSE_AFTER_FAILURE;
		}
		catch (RuntimeException ex) {
			logger.error("The {} could not join its cluster again", this, ex);
			return PAUSE_AFTER_FAILURE;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Stop serving until the node is closed, because the archive has newer data.
	 * @param why the problem and its remedy
	 */
	void stopAsOutdated(String why) {
		this.lock.lock();
		try {
			NodeService running = isRunning() ? this.service : null;
			this.isOutdated = true;
			this.diskWatch.close();
			this.problem = "stopped, now that its archive has answered. " + why
					+ " What it has committed since its start is only in its data directory.";
			logger.error("The {} is {}", this, this.problem);
			if (running != null) {
				running.stop(this.databases, () -> {
				});
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private boolean mayStart() {
		return !this.closed && !this.isOutdated;
	}

	private boolean isAbandoned() {
		NodeService last = this.service;
		return last != null && last.isAbandoned();
	}

	/**
	 * Create a builder for a node.
	 * @param dataDirectory the directory for the node's data; created if necessary, never
	 * shared between nodes
	 * @return a builder that, by default, uses a free port on the loopback interface and
	 * founds a new cluster
	 */
	public static Builder builder(Path dataDirectory) {
		return new Builder(dataDirectory);
	}

	/**
	 * Create a builder with existing options.
	 * @param options the options
	 * @return a builder with these options
	 * @throws IllegalArgumentException if one of them is out of range
	 */
	public static Builder builder(NodeOptions options) {
		return new Builder(options.dataDirectory()).apply(options);
	}

	@Override
	public long id() {
		return this.identity.id();
	}

	@Override
	public String address() {
		return this.identity.address();
	}

	@Override
	public Path dataDirectory() {
		return this.directory.path();
	}

	/**
	 * Return whether the node is running.
	 * @return {@code false} after {@link #close()}, or while a {@linkplain #problem()
	 * problem} suspends the node
	 */
	public boolean isRunning() {
		return !this.closed && this.problem == null;
	}

	/**
	 * Return why the node is suspended: its disk fails or is nearly full, its directory
	 * is gone, or its files are damaged and the other members have no leader. The node
	 * starts by itself when that is over. It stays stopped if its archive shows that its
	 * data is out of date.
	 * @return a description of the problem and its remedy, or {@code null} if there is
	 * none
	 */
	public @Nullable String problem() {
		return this.problem;
	}

	@Override
	public @Nullable String diskWarning() {
		NodeService last = this.service;
		String warning = (last != null) ? last.engine().warning() : null;
		warning = (warning != null) ? warning : RepeatedWrites.warningFor(dataDirectory());
		warning = (warning != null) ? warning : this.storageWarning;
		return (warning != null || last == null) ? warning : last.membership().joinWarning();
	}

	void warnOfStorage(@Nullable String warning) {
		this.storageWarning = warning;
	}

	@Override
	public @Nullable ArchiveStatus archiveStatus() {
		NodeService last = this.service;
		Archiver archiver = (last != null) ? last.archiver() : null;
		return (archiver != null) ? archiver.status() : null;
	}

	@Override
	public String engineVersion() {
		return this.engine.version();
	}

	/**
	 * Return the members of the cluster as last reported by a leader. The list is
	 * refreshed about every {@link Builder#rolesInterval(Duration)}.
	 * @return the members; empty if no leader has reported them yet
	 */
	public List<NodeInfo> members() {
		NodeService last = this.service;
		return (last != null) ? last.membership().members() : this.directory.membersFile().read();
	}

	@Override
	public void holdBackWritersOf(String name) {
		DatabaseName database = new DatabaseName(name);
		this.databases.add(database);
		this.databases.add(database.ofSequences());
	}

	/**
	 * Stop the node and release its data directory. The node first tries, for up to 10
	 * seconds, to hand over: its leadership to another voter, and its vote to an
	 * available member without one. If there is no such member, the node keeps its vote,
	 * unless the others have a quorum only without it. It then sends the last commits to
	 * its archive, for up to 15 seconds. Does nothing if the node is already closed.
	 */
	@Override
	public void close() {
		this.lock.lock();
		try {
			if (!this.closed) {
				stopForGood(Handover::run);
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Remove the node from its cluster permanently and stop it. Its data directory can't
	 * be used afterwards.
	 * @param timeout how long the cluster may take to agree
	 * @throws IOException if the cluster does not agree in time, or would lose its
	 * quorum; the node is then stopped as by {@link #close()} and can be started again
	 * @throws IllegalStateException if the node is already closed
	 */
	public void leave(Duration timeout) throws IOException {
		this.lock.lock();
		try {
			if (this.closed) {
				throw new IllegalStateException(this + " is already closed");
			}
			String why = this.problem;
			stopForGood((handover) -> leaveCluster(handover, timeout));
			if (why != null) {
				throw new IOException("The " + this + " could not leave its cluster: it was " + why);
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private void leaveCluster(Handover handover, Duration timeout) throws IOException {
		try {
			handover.leave(timeout);
			this.directory.writeIdentity(this.identity.in(NodeIdentity.State.LEFT));
			logger.info("The dqlite node {} at {} has left its cluster", this.identity.displayId(), address());
		}
		catch (IOException ex) {
			throw new IOException("The dqlite node " + this.identity.displayId() + " at " + address()
					+ " could not leave its cluster: " + ex.getMessage(), ex);
		}
	}

	private <E extends Exception> void stopForGood(LastAct<E> before) throws E {
		this.closed = true;
		this.rejoining.close();
		this.closing.countDown();
		this.diskWatch.close();
		try {
			NodeService running = this.service;
			if (running != null && this.problem == null) {
				running.stop(this.databases, () -> before.run(running.handover()));
			}
		}
		finally {
			release();
		}
	}

	private void release() {
		if (this.rescue != null) {
			this.rescue.runForTheLastTime();
		}
		RepeatedWrites.dropIn(dataDirectory());
		SuspectStatements.SHARED.leave(dataDirectory());
		if (!isAbandoned()) {
			this.directory.close();
		}
		this.store.close();
		this.exitHook.cancel();
		logger.info("Stopped dqlite node {} at {}", this.identity.displayId(), address());
	}

	@Override
	public String toString() {
		return "dqlite node " + this.identity.displayId() + " at " + address() + " in " + dataDirectory();
	}

	/**
	 * What a running node does before it stops.
	 *
	 * @param <E> the exception that it may throw
	 */
	@FunctionalInterface
	private interface LastAct<E extends Exception> {

		void run(Handover handover) throws E;

	}

	/**
	 * Lets the disk watch suspend and resume the node.
	 */
	private final class DiskGuarded implements DiskWatch.Guarded {

		@Override
		public @Nullable String fault() {
			NodeService running = DqliteNode.this.service;
			return (running != null) ? running.fault() : null;
		}

		@Override
		public long suspend(String why) {
			DqliteNode.this.lock.lock();
			try {
				NodeService running = DqliteNode.this.service;
				if (running != null && isRunning()) {
					DqliteNode.this.problem = why;
					if (running.engine().hasDiverged()) {
						DqliteNode.this.restart.noteDivergence();
					}
					running.suspend(DqliteNode.this.databases);
					RepeatedWrites.dropIn(dataDirectory());
				}
				return (running != null) ? running.engine().storedIndex() : -1;
			}
			finally {
				DqliteNode.this.lock.unlock();
			}
		}

		@Override
		public void explain(String why) {
			if (mayStart()) {
				DqliteNode.this.problem = why;
			}
		}

		@Override
		public void findDirectory() throws IOException {
			unlessClosed(DirectoryRescue::findDirectory);
		}

		@Override
		public void resume() throws IOException {
			unlessClosed((files) -> {
				if (isAbandoned()) {
					throw new IOException("The engine did not stop. Restart this process.");
				}
				files.run();
				adopt(DqliteNode.this.restart.start());
			});
		}

		private void unlessClosed(DirectoryRescue.Step step) throws IOException {
			DqliteNode.this.lock.lock();
			try {
				if (mayStart() && DqliteNode.this.rescue != null) {
					step.run(DqliteNode.this.rescue);
				}
			}
			finally {
				DqliteNode.this.lock.unlock();
			}
		}

		@Override
		public String toString() {
			return DqliteNode.this.toString();
		}

	}

	/**
	 * Builds and starts a {@link DqliteNode}. Can be used for several starts, by one
	 * thread at a time.
	 */
	public static final class Builder extends NodeBuilder<Builder> {

		private @Nullable TlsOptions tls;

		private boolean stopAtExit = true;

		private Builder(Path dataDirectory) {
			super(dataDirectory);
		}

		@Override
		protected Builder self() {
			return this;
		}

		/**
		 * Set the TLS options for all connections of this node: from other nodes and
		 * clients, which must present a certificate of a trusted authority, and to other
		 * nodes, whose certificates must match their host names. All nodes of a cluster
		 * must use TLS, or none.
		 * @param options the trusted authorities and the certificate of this node, which
		 * must name the host of its address; files are read again when they change.
		 * {@code ClusterSecret.forNode} gives the options for a secret, also for
		 * {@code plain}. With {@code null}, the node can only listen on loopback
		 * @return this builder
		 */
		public Builder tls(@Nullable TlsOptions options) {
			this.tls = options;
			return this;
		}

		/**
		 * Set whether the JVM's shutdown stops the node as {@link DqliteNode#close()}
		 * does.
		 * @param stopAtExit {@code true} by default. With {@code false}, the caller must
		 * close the node: a process with a running node may never end
		 * @return this builder
		 */
		public Builder stopAtExit(boolean stopAtExit) {
			this.stopAtExit = stopAtExit;
			return this;
		}

		/**
		 * Start the node and wait until it accepts requests. A member with damaged files
		 * that finds no leader is returned with a {@linkplain DqliteNode#problem()
		 * problem}, and keeps trying.
		 * @return the node
		 * @throws NodeStartException if it cannot be started; nothing is left behind
		 */
		public DqliteNode start() throws NodeStartException {
			return start(DiskSpace::of);
		}

		/**
		 * Start the node with another source for the free disk space.
		 * @param disks finds the disk of a directory
		 * @return the running node
		 * @throws NodeStartException if it cannot be started
		 */
		DqliteNode start(DiskSpace.Finder disks) throws NodeStartException {
			NodeStore store = NodeStore.of(archiveStore(), options().get(NodeKey.ARCHIVE));
			DqliteNode node;
			try {
				node = NodeStartup.run(options(), this.tls, store.store(), disks);
			}
			catch (NodeStartException | RuntimeException ex) {
				store.close();
				throw ex;
			}
			node.store = store;
			if (this.stopAtExit) {
				node.exitHook.register();
			}
			return node;
		}

	}

}
