package io.github.dqlite4j.client;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.internal.FailoverCounts;
import io.github.dqlite4j.client.leader.LeaderProbe;
import io.github.dqlite4j.client.leader.NoLeaderException;
import io.github.dqlite4j.client.leader.internal.KnownCluster;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state that the connections of one data source share: the known nodes, the last
 * leader, the search for a new leader and the write queue. It has no thread or socket of
 * its own and need not be closed.
 */
public final class Cluster {

	private static final Logger logger = LoggerFactory.getLogger(Cluster.class);

	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	/**
	 * The minimum time for another search. With less time left, the last failure is
	 * reported.
	 */
	private static final long MIN_SEARCH_MILLIS = 100;

	private static final Map<ConnectionOptions, WeakReference<Cluster>> shared = new ConcurrentHashMap<>();

	private final ConnectionOptions options;

	private final NodeConnector connector;

	private final KnownCluster known;

	private final LeaderProbe probe;

	private final LeaderWatch leaderWatch;

	private final LockWatch lockWatch;

	private final WriteQueue writeQueue = new WriteQueue();

	private final FailoverCounts failovers = new FailoverCounts();

	private final LeaderFinder finder;

	private final SpareConnections spares = new SpareConnections();

	private final List<Consumer<NodeAddress>> leaderListeners = new CopyOnWriteArrayList<>();

	private volatile @Nullable NodeAddress leader;

	/**
	 * The identity of the last leader; 0 if none was found yet.
	 */
	private volatile long leaderId;

	private volatile long suspectedAt = System.nanoTime();

	private final AtomicInteger openings = new AtomicInteger();

	/**
	 * Create a cluster that is not shared.
	 * @param options the connection options
	 */
	public Cluster(ConnectionOptions options) {
		this(options, new KnownCluster(options.nodes()), new LeaderFinder());
	}

	private Cluster(ConnectionOptions options, KnownCluster known, LeaderFinder finder) {
		this.options = options;
		this.finder = finder;
		this.known = known;
		this.connector = createConnector(options, options.tls());
		this.probe = new LeaderProbe(options.connectTimeout(), this.connector, known);
		this.lockWatch = new LockWatch(this, options.slowQueryThreshold());
		this.leaderWatch = new LeaderWatch(this, this.probe);
	}

	private static NodeConnector createConnector(ConnectionOptions options, @Nullable TlsOptions tlsOptions) {
		ClientTls tls = (tlsOptions != null) ? new ClientTls(tlsOptions) : null;
		AllowedNodes allowed = options.allowList();
		return (allowed != null)
				? new NodeConnector(options.maxMessageSize(), tls, Set.copyOf(options.nodes()), allowed::resolve)
				: new NodeConnector(options.maxMessageSize(), tls, null);
	}

	/**
	 * Return the cluster for the given options. All users of equal options in this
	 * process share it as long as one of them references it.
	 * @param options the connection options
	 * @return the cluster
	 */
	public static Cluster shared(ConnectionOptions options) {
		ConnectionOptions plain = options.withoutDataVersion();
		shared.values().removeIf((reference) -> reference.get() == null);
		while (true) {
			WeakReference<Cluster> reference = shared.computeIfAbsent(plain,
					(key) -> new WeakReference<>(besideOthers(key)));
			Cluster cluster = reference.get();
			if (cluster != null) {
				return cluster;
			}
			shared.remove(plain, reference);
		}
	}

	/**
	 * Create a cluster that shares what is known from other databases of the same nodes,
	 * and begins with their leader. It shares their search if it connects as they do.
	 */
	private static Cluster besideOthers(ConnectionOptions options) {
		KnownCluster known = null;
		LeaderFinder finder = null;
		NodeAddress leader = null;
		long leaderId = 0;
		for (WeakReference<Cluster> reference : shared.values()) {
			Cluster other = reference.get();
			if (other != null && other.options.nodes().equals(options.nodes())) {
				known = (known != null) ? known : other.known;
				finder = (other.known == known && connectAlike(other.options, options)) ? other.finder : finder;
				leaderId = (other.leader != null) ? other.leaderId : leaderId;
				leader = (other.leader != null) ? other.leader : leader;
			}
		}
		Cluster created = new Cluster(options, (known != null) ? known : new KnownCluster(options.nodes()),
				(finder != null) ? finder : new LeaderFinder());
		created.leader = leader;
		if (finder == null && leader != null) {
			created.finder.note(leader, leaderId);
		}
		return created;
	}

	private static boolean connectAlike(ConnectionOptions one, ConnectionOptions other) {
		return Objects.equals(one.tls(), other.tls()) && Objects.equals(one.allowList(), other.allowList())
				&& one.connectTimeout().equals(other.connectTimeout());
	}

	/**
	 * Say which cluster is meant, in case a node now belongs to another one.
	 * @param identity its identity, or {@code null} if it has none yet
	 * @param members its last known members
	 */
	public void expect(@Nullable ClusterIdentity identity, List<NodeInfo> members) {
		this.known.expect(identity, members);
	}

	KnownCluster known() {
		return this.known;
	}

	LeaderFinder finder() {
		return this.finder;
	}

	SpareConnections spares() {
		return this.spares;
	}

	/**
	 * Return the options of this cluster.
	 * @return the options
	 */
	public ConnectionOptions options() {
		return this.options;
	}

	/**
	 * Return the write queue of the database.
	 * @return the queue
	 */
	public WriteQueue writeQueue() {
		return this.writeQueue;
	}

	/**
	 * Return what became of commits and transactions that lost their leader.
	 * @return the counts
	 */
	public FailoverCounts failovers() {
		return this.failovers;
	}

	LeaderWatch leaderWatch() {
		return this.leaderWatch;
	}

	LockWatch lockWatch() {
		return this.lockWatch;
	}

	/**
	 * Return the nanoseconds that a session was seen waiting for the write lock on its
	 * node since the last call. Only slow requests are watched, and only with a
	 * {@code slowQueryThreshold}.
	 */
	public long takeLockWait(Session session) {
		return this.lockWatch.take(session.connection());
	}

	NodeConnector connector() {
		return this.connector;
	}

	/**
	 * Return the last known leader.
	 * @return its address, or {@code null} if none was found yet
	 */
	public @Nullable NodeAddress lastLeader() {
		return this.leader;
	}

	/**
	 * Return the configured nodes and the last known members of the cluster.
	 * @return the addresses, without duplicates
	 */
	public Set<NodeAddress> knownNodes() {
		return this.known.nodes();
	}

	/**
	 * Return the known voters.
	 */
	List<NodeAddress> voters() {
		return this.known.voters();
	}

	/**
	 * Add a listener for new leaders.
	 * @param listener called with the address of each new leader by the thread that found
	 * it; must not block
	 */
	public void addLeaderListener(Consumer<NodeAddress> listener) {
		this.leaderListeners.add(listener);
	}

	/**
	 * Remove a listener for new leaders.
	 * @param listener the listener; ignored if it was not added
	 */
	public void removeLeaderListener(Consumer<NodeAddress> listener) {
		this.leaderListeners.remove(listener);
	}

	/**
	 * Open a session with the leader. Waits for an election to end.
	 * @param deadline when to give up; the leader timeout of the options also applies
	 * @return the session
	 * @throws NoLeaderException if no leader was found in time
	 * @throws TlsException if the files of the TLS options can't be used
	 * @throws IOException if the leader could not be used
	 */
	public Session openSession(Deadline deadline) throws IOException {
		return awaitLeader(deadline, (connection, end) -> SessionOpening.openSession(this, connection, end));
	}

	/**
	 * Like {@link #openAtLeader}, for a caller that counts as
	 * {@linkplain #isLookingForLeader looking for the leader}.
	 */
	<T> T awaitLeader(Deadline deadline, Opening<T> opening) throws IOException {
		this.openings.incrementAndGet();
		try {
			return openAtLeader(deadline, opening);
		}
		finally {
			this.openings.decrementAndGet();
		}
	}

	/**
	 * Return whether the connections have a reader's token. Without writes, a snapshot is
	 * serializable, so they need no lock for that.
	 * @return whether the node refuses them the write lock
	 */
	public boolean isReader() {
		return ClientTls.hasToken(this.options.tls());
	}

	/**
	 * Return whether a thread of this process is connecting to the leader, which may
	 * include waiting for an election.
	 * @return whether a search is in progress
	 */
	public boolean isLookingForLeader() {
		return this.openings.get() > 0;
	}

	/**
	 * Open a resource on the leader. If the leader is lost meanwhile, try again on the
	 * next one.
	 * @param deadline when to give up; the leader timeout of the options also applies
	 * @param opening opens the resource
	 * @return the result of {@code opening}
	 * @throws NoLeaderException if no leader was found in time
	 * @throws IOException if the leader could not be used
	 */
	<T> T openAtLeader(Deadline deadline, Opening<T> opening) throws IOException {
		this.connector.prepare();
		Deadline end = deadline.earlier(Deadline.after(this.options.leaderTimeout()));
		while (true) {
			NodeConnection connection = connectToLeader(end);
			boolean opened = false;
			try {
				T result = opening.open(connection, end);
				opened = true;
				return result;
			}
			catch (EngineException ex) {
				// opening a database changes nothing: an unknown outcome only means that
				// the leader was lost. A database is busy while its WAL index is built.
				boolean passes = ex.kind().isLossOfLeader() || ex.kind() == FailureKind.BUSY;
				if (!passes || end.remainingMillis() < MIN_SEARCH_MILLIS) {
					throw new IOException("The database " + this.options.database() + " can't be opened at the node "
							+ connection.address() + ": " + ex.getMessage() + " (" + ex.code() + ")", ex);
				}
				this.probe.forget(connection.address());
				suspect(connection.address());
			}
			catch (IOException ex) {
				suspect(connection.address());
				if (end.remainingMillis() < MIN_SEARCH_MILLIS) {
					throw ex;
				}
			}
			finally {
				if (!opened) {
					connection.close();
				}
			}
			LockSupport.parkNanos(PAUSE_NANOS);
			if (Thread.currentThread().isInterrupted()) {
				throw LeaderFinder.interrupted();
			}
		}
	}

	NodeConnection connectToLeader(Deadline deadline) throws IOException {
		NodeConnection spare = this.spares.poll(this.leaderId);
		NodeConnection connection = (spare != null) ? spare : this.finder.connect(this.probe, true, deadline);
		found(connection.address(), connection.identity().id());
		return connection;
	}

	/**
	 * Record the leader that the voters reported, even if this process has not connected
	 * to it yet.
	 */
	void leaderNamed(Response.Leader named) {
		try {
			if (named.id() != this.leaderId) {
				NodeAddress address = LeaderProbe.advertised(named);
				this.finder.note(address, named.id());
				found(address, named.id());
			}
		}
		catch (IOException ex) {
			logger.debug("Can't reach the leader at its advertised address: {}", ex.getMessage());
		}
	}

	/**
	 * Return whether another node is known to be the leader.
	 * @param id the identity of a former leader
	 */
	boolean isSuperseded(long id) {
		long current = this.leaderId;
		return current != 0 && current != id;
	}

	private void found(NodeAddress address, long id) {
		this.leaderId = id;
		NodeAddress previous = this.leader;
		if (!address.equals(previous)) {
			this.leader = address;
			if (previous == null) {
				logger.debug("The leader of the dqlite cluster is {}", address);
			}
			else {
				logger.info("The leader of the dqlite cluster is now {} (previously {})", address, previous);
			}
			this.leaderListeners.forEach((listener) -> listener.accept(address));
		}
	}

	/**
	 * Record that a node may have failed. Sessions then check it before they send the
	 * next write.
	 * @param address the node
	 */
	void suspect(NodeAddress address) {
		logger.debug("Node {} may have failed or lost leadership", address);
		this.suspectedAt = System.nanoTime();
	}

	/**
	 * Return whether a node answers on a new connection. A node that is silent for a
	 * second but still accepts connections is only slow, and counts as answering.
	 * @param node the node
	 */
	public boolean answers(NodeAddress node) {
		Deadline deadline = Deadline.after(Duration.ofSeconds(1));
		try (NodeConnection connection = this.connector.connect(node, deadline)) {
			connection.exchange(Request.leader(), deadline);
			return true;
		}
		catch (IOException ex) {
			logger.debug("Node {} does not answer: {}", node, ex.getMessage());
			return (ex instanceof SocketTimeoutException || deadline.isOver()) && acceptsConnections(node);
		}
	}

	/**
	 * Connect without a TLS handshake, which needs no CPU time of the node's process.
	 */
	private boolean acceptsConnections(NodeAddress node) {
		try {
			createConnector(this.options, null).connect(node, Deadline.after(Duration.ofSeconds(1))).close();
			return true;
		}
		catch (IOException ex) {
			logger.debug("Node {} accepts no connection: {}", node, ex.getMessage());
			return false;
		}
	}

	/**
	 * Return whether a node may have failed or lost leadership since a given time.
	 * @param nanoTime the time, as {@link System#nanoTime()}
	 */
	public boolean isSuspectedSince(long nanoTime) {
		return this.suspectedAt - nanoTime > 0;
	}

	void learn(List<NodeInfo> nodes) {
		this.probe.learn(nodes);
	}

	/**
	 * Opens a resource on a connection to the leader. If that fails, the connection is
	 * closed.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	interface Opening<T> {

		T open(NodeConnection connection, Deadline deadline) throws IOException, EngineException;

	}

}
