package io.github.dqlite4j.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.internal.LeaderReport;
import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.internal.ReaderTable;
import io.github.dqlite4j.client.leader.LeaderProbe;
import io.github.dqlite4j.client.leader.NoLeaderException;
import io.github.dqlite4j.client.leader.internal.KeptConnections;
import io.github.dqlite4j.client.leader.internal.KeptConnections.Loan;
import io.github.dqlite4j.client.leader.internal.KnownCluster;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * Manages the members, databases and connections of a cluster. Each operation opens its
 * own connection, to the leader unless it takes a node. The timeout covers the whole
 * operation. If the leader is busy with another change, the request is repeated until the
 * timeout.
 */
public final class ClusterAdministration {

	private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

	private static final int MAX_MESSAGE_SIZE = 1024 * 1024;

	private static final long BUSY_PAUSE_MILLIS = 50;

	private static final int NO_SUCH_CONNECTION = 12;

	private static final int UNKNOWN_REQUEST = 1005;

	private final KnownCluster cluster;

	private final NodeConnector connector;

	private final LeaderFinder finder;

	private final Duration timeout;

	private final KeptConnections kept;

	/**
	 * Create an instance that connects without TLS.
	 * @param nodes the nodes to ask for the leader; not empty
	 * @param timeout the timeout of one operation
	 */
	public ClusterAdministration(List<NodeAddress> nodes, Duration timeout) {
		this(nodes, timeout, null);
	}

	/**
	 * Create an instance.
	 * @param nodes the nodes to ask for the leader; not empty
	 * @param timeout the timeout of one operation
	 * @param tls encrypts the connections, or {@code null} for plain text
	 */
	public ClusterAdministration(List<NodeAddress> nodes, Duration timeout, @Nullable ClientTls tls) {
		this.cluster = new KnownCluster(nodes);
		this.connector = new NodeConnector(MAX_MESSAGE_SIZE, tls, null);
		this.finder = new LeaderFinder();
		this.kept = new KeptConnections(Duration.ZERO);
		this.timeout = timeout;
	}

	/**
	 * Create an instance that shares the search and the TLS options of a cluster.
	 * @param cluster the cluster
	 * @param timeout the timeout of one operation
	 */
	public ClusterAdministration(Cluster cluster, Duration timeout) {
		this(cluster, timeout, new KeptConnections(Duration.ZERO));
	}

	/**
	 * Create an instance for a caller that polls.
	 * @param kept the connections for {@link #leader()}, {@link #members()},
	 * {@link #leaderReport()} and {@link #status(NodeAddress)}
	 */
	public ClusterAdministration(Cluster cluster, Duration timeout, KeptConnections kept) {
		this.kept = kept;
		this.cluster = cluster.known();
		this.connector = cluster.connector();
		this.finder = cluster.finder();
		this.timeout = timeout;
	}

	/**
	 * Return the leader.
	 * @return the address that the leader advertises
	 * @throws NoLeaderException if no leader is found in time
	 * @throws IOException if the leader can't be asked
	 */
	public NodeAddress leader() throws IOException {
		try (Loan leader = borrowLeader(Deadline.after(this.timeout))) {
			return LeaderProbe.advertised(leader.connection().identity());
		}
	}

	/**
	 * Return the identity of the cluster, which is new at each founding and recovery.
	 * @return 16 hexadecimal digits; empty while the leader runs an earlier release or
	 * has only just been upgraded, and for another engine
	 * @throws NoLeaderException if no leader is found in time
	 * @throws IOException if the leader can't be asked
	 */
	public Optional<String> identity() throws IOException {
		return identityAndOrigin().map(ClusterIdentity::toString);
	}

	/**
	 * Return the {@link #identity()}, with the one that the cluster was
	 * {@linkplain ClusterIdentity#recoveredFrom() recovered from}.
	 * @return the identity, if the leader has one
	 * @throws NoLeaderException if no leader is found in time
	 * @throws IOException if the leader can't be asked
	 */
	public Optional<ClusterIdentity> identityAndOrigin() throws IOException {
		try (NodeConnection connection = connect(Deadline.after(this.timeout))) {
			return Optional.ofNullable(ClusterIdentity.of(connection.identity()));
		}
	}

	/**
	 * Return the members of the cluster.
	 * @return the members
	 * @throws NoLeaderException if no leader is found in time
	 * @throws IOException if the leader can't be asked
	 * @throws EngineException if it rejects the request
	 */
	public List<NodeInfo> members() throws IOException, EngineException {
		Deadline deadline = Deadline.after(this.timeout);
		try (Loan leader = borrowLeader(deadline)) {
			List<NodeInfo> members = leader.connection()
				.exchange(Request.members(), Response.Members.class, deadline)
				.nodes();
			this.cluster.learn(members);
			return members;
		}
	}

	/**
	 * Add a node to the cluster as a spare.
	 * @param id the identity of the node
	 * @param address its address, which can't be changed later
	 * @throws IOException if the leader can't be asked; the node may have been added
	 * @throws EngineException if the leader rejects the request
	 */
	public void add(long id, NodeAddress address) throws IOException, EngineException {
		change(Request.add(id, address.toString(), LogFormat.BUNDLED));
	}

	/**
	 * Assign a role to a member. A new voter first receives all data, which can take
	 * long.
	 * @param id the identity of the node
	 * @param role its new role
	 * @throws IOException if the leader can't be asked; the role may have been assigned
	 * @throws EngineException if the leader rejects the request
	 */
	public void assign(long id, NodeRole role) throws IOException, EngineException {
		change(Request.assign(id, role));
	}

	/**
	 * Remove a member from the cluster. The node keeps running.
	 * @param id the identity of the node
	 * @throws IOException if the leader can't be asked; the node may have been removed
	 * @throws EngineException if the leader rejects the request
	 */
	public void remove(long id) throws IOException, EngineException {
		change(Request.remove(id));
	}

	/**
	 * Transfer leadership.
	 * @param id the identity of the voter that becomes the leader, or 0 to let the
	 * cluster choose
	 * @throws IOException if the leader can't be asked
	 * @throws EngineException if the leader rejects the request or the other node does
	 * not take over
	 */
	public void transferLeadership(long id) throws IOException, EngineException {
		change(Request.transfer(id));
	}

	/**
	 * Copy a database on all nodes. The copy has the content of all transactions that
	 * were committed before.
	 * @param source the database
	 * @param target the database to create or replace, which nobody may use
	 * @throws IOException if the leader can't be asked; the database may have been copied
	 * @throws EngineException if the leader rejects the request, or if a node does not
	 * run the bundled engine; nothing has happened then
	 */
	public void copy(DatabaseName source, DatabaseName target) throws IOException, EngineException {
		Request request = Request.copy(source, target);
		Deadline deadline = Deadline.after(this.timeout);
		try (NodeConnection leader = connect(deadline)) {
			for (NodeInfo member : leader.exchange(Request.members(), Response.Members.class, deadline).nodes()) {
				if (member.id() != leader.identity().id()) {
					requireSupport(NodeAddress.parse(member.address()), request);
				}
			}
			leader.exchange(request, Response.Empty.class, deadline);
		}
	}

	/**
	 * Check that a follower knows a request, which it rejects because it is not the
	 * leader. Otherwise it could not apply the change, and would stop following.
	 */
	private void requireSupport(NodeAddress follower, Request request) throws EngineException {
		try {
			request(follower, request, Response.Empty.class, Deadline.after(CONNECT_TIMEOUT));
		}
		catch (EngineException ex) {
			if (ex.kind() != FailureKind.NOT_LEADER) {
				throw ex;
			}
		}
		catch (IOException ex) {
			// a stopped node can't be asked
		}
	}

	/**
	 * Return the failure domain and weight of a node. The cluster uses them to place
	 * voters.
	 * @param node the node, which need not be the leader
	 * @return the settings
	 * @throws IOException if it can't be asked
	 * @throws EngineException if it rejects the request
	 */
	public Response.Metadata describe(NodeAddress node) throws IOException, EngineException {
		return request(node, Request.describe(), Response.Metadata.class, Deadline.after(this.timeout));
	}

	/**
	 * Set the weight of a node. It is lost when the node stops.
	 * @param node the node, which need not be the leader
	 * @param weight the weight, not negative; nodes with a lower weight are preferred
	 * @throws IOException if the node can't be asked; the weight may have been set
	 * @throws EngineException if it rejects the request
	 */
	public void setWeight(NodeAddress node, long weight) throws IOException, EngineException {
		request(node, Request.weight(weight), Response.Empty.class, Deadline.after(this.timeout));
	}

	/**
	 * Return the status of a node. An engine that has none counts as stopped if it is a
	 * voter and does not know the leader that the others have.
	 * @param node the node, which need not be the leader
	 * @return the status; empty if the node runs an engine that has none, and has not
	 * stopped
	 * @throws IOException if it can't be asked, or belongs to another cluster than the
	 * known one
	 * @throws EngineException if it rejects the request
	 */
	public Optional<NodeReport> status(NodeAddress node) throws IOException, EngineException {
		Deadline deadline = Deadline.after(this.timeout);
		try (Loan loan = this.kept.toNode(node, deadline, () -> connect(node, deadline))) {
			NodeConnection connection = loan.connection();
			requireOwnCluster(connection, deadline);
			Optional<NodeReport> status = status(connection, deadline);
			// the leader may have been elected while it was asked
			if (status.isEmpty() && knowsNoLeader(connection, deadline) && isVoterOfALeader(node, deadline)
					&& knowsNoLeader(connection, deadline)) {
				return Optional
					.of(new NodeReport(NodeReport.Raft.STOPPED, Duration.ZERO, NodeReport.LockUse.NONE, Map.of()));
			}
			return status;
		}
	}

	private void requireOwnCluster(NodeConnection node, Deadline deadline) throws IOException, EngineException {
		ClusterIdentity own = this.cluster.identity();
		if (own == null) {
			return;
		}
		ClusterIdentity told = ClusterIdentity
			.of(node.exchange(Request.leaderAndCluster(), Response.Leader.class, deadline));
		if (told != null && !told.equals(own) && !told.succeeds(own)) {
			throw new IOException("the node at this address belongs to another cluster (" + told + ", not " + own
					+ "): to make it a member, start it with an empty data directory and let it join");
		}
	}

	private static boolean knowsNoLeader(NodeConnection node, Deadline deadline) throws IOException, EngineException {
		return node.exchange(Request.leader(), Response.Leader.class, deadline).id() == 0;
	}

	/**
	 * Only voters name their leader. The search is short, because a node must be able to
	 * tell its status while there is none.
	 */
	private boolean isVoterOfALeader(NodeAddress node, Deadline deadline) {
		Duration search = Duration.ofMillis(Math.max(1, Math.min(deadline.remainingMillis() / 2, 1000)));
		try {
			return request(Request.members(), Response.Members.class, Deadline.after(search)).nodes()
				.stream()
				.anyMatch((member) -> member.role() == NodeRole.VOTER && member.address().equals(node.toString()));
		}
		catch (IOException | EngineException ex) {
			// without a leader, a node that knows none is right
			return false;
		}
	}

	/**
	 * Return the status and the connections of the leader.
	 * @return the report; empty if the leader runs an engine that has none
	 * @throws NoLeaderException if no leader is found in time
	 * @throws IOException if the leader can't be asked
	 * @throws EngineException if it rejects a request
	 */
	public Optional<LeaderReport> leaderReport() throws IOException, EngineException {
		Deadline deadline = Deadline.after(this.timeout);
		try (Loan loan = borrowLeader(deadline)) {
			NodeConnection leader = loan.connection();
			Optional<NodeReport> status = status(leader, deadline);
			if (status.isEmpty()) {
				return Optional.empty();
			}
			List<OpenConnection> connections = List.of();
			try {
				connections = connections(leader, deadline);
			}
			catch (EngineException ex) {
				// a reader does not see them
				if (ex.code() != FailureKind.NOT_AUTHORIZED_CODE) {
					throw ex;
				}
			}
			return Optional.of(new LeaderReport(leader.identity().id(), status.get(), connections));
		}
	}

	private static Optional<NodeReport> status(NodeConnection node, Deadline deadline)
			throws IOException, EngineException {
		try {
			return Optional.of(NodeReport.read(node.exchange(Request.status(), RowBatch.class, deadline)));
		}
		catch (EngineException ex) {
			if (ex.code() == UNKNOWN_REQUEST) {
				return Optional.empty();
			}
			throw ex;
		}
	}

	/**
	 * Return the connections of the leader, to all databases.
	 * @return the connections
	 * @throws NoLeaderException if no leader is found in time
	 * @throws IOException if the leader can't be asked
	 * @throws EngineException if it rejects the request, or its engine can't list them
	 */
	public List<OpenConnection> connections() throws IOException, EngineException {
		Deadline deadline = Deadline.after(this.timeout);
		try (NodeConnection leader = connect(deadline)) {
			return connections(leader, deadline);
		}
	}

	/**
	 * Return the connections of a node, to all databases.
	 * @param node the node; only a leader accepts connections
	 * @return the connections
	 * @throws IOException if the node can't be asked
	 * @throws EngineException if it rejects the request, or its engine can't list them
	 */
	public List<OpenConnection> connections(NodeAddress node) throws IOException, EngineException {
		Deadline deadline = Deadline.after(this.timeout);
		try (NodeConnection connection = connect(node, deadline)) {
			return connections(connection, deadline);
		}
	}

	/**
	 * Return the connections of the node of a session, without opening another one.
	 * @throws EngineException if the node rejects the request
	 */
	public static List<OpenConnection> connections(Session session, Deadline deadline)
			throws IOException, EngineException {
		return OpenConnection.read(session.node().toString(),
				session.expect(RowBatch.class, session.exchange(Request.connections(), deadline)));
	}

	/**
	 * Return whether a transaction of this process holds the write lock, and has sent
	 * nothing for a time. Only the bundled engine tells that.
	 */
	public static boolean isLockHolderIdleInThisProcess(Cluster cluster, Duration time, Deadline deadline)
			throws IOException, EngineException {
		try (Session session = cluster.openSession(deadline)) {
			return session.isBundledEngine() && LockHolders.isIdleInThisProcess(connections(session, deadline),
					cluster.options().database().toString(), time);
		}
	}

	/**
	 * Return the name under which a session is listed. The node may cut off its end.
	 */
	public static String clientName(Session session) {
		return session.introduction().client();
	}

	static List<OpenConnection> connections(NodeConnection node, Deadline deadline)
			throws IOException, EngineException {
		try {
			return OpenConnection.read(node.address().toString(),
					node.exchange(Request.connections(), RowBatch.class, deadline));
		}
		catch (EngineException ex) {
			throw explained(ex, node.address());
		}
	}

	/**
	 * End a connection: stop its statement, and roll back its transaction unless that is
	 * being committed.
	 * @param node the node that listed the connection; another one may have another
	 * connection with that ID
	 * @param id the ID of the connection
	 * @return whether the node had such a connection
	 * @throws IOException if the node can't be asked; the connection may have been ended
	 * @throws EngineException if it rejects the request, or its engine can't end one
	 */
	public boolean endConnection(NodeAddress node, long id) throws IOException, EngineException {
		try {
			request(node, Request.endConnection(id), Response.Empty.class, Deadline.after(this.timeout));
			return true;
		}
		catch (EngineException ex) {
			if (ex.code() == NO_SUCH_CONNECTION) {
				return false;
			}
			throw explained(ex, node);
		}
	}

	/**
	 * Return the readers whose tokens are valid.
	 * @param change requests of {@link ReaderTable} to run first, if any
	 * @return the readers, sorted by name
	 * @throws IOException if the leader can't be asked; the change may have been made
	 * @throws EngineException if it rejects a request
	 */
	public List<ReaderId> readersAfter(List<Request> change) throws IOException, EngineException {
		Deadline deadline = Deadline.after(this.timeout);
		while (true) {
			try (NodeConnection leader = connect(deadline)) {
				leader.exchange(Request.openClusterDatabase(), Response.Empty.class, deadline);
				for (Request request : change) {
					leader.exchange(request, Response.Result.class, deadline);
				}
				return ReaderTable.read((query) -> leader.exchange(query, RowBatch.class, deadline));
			}
			catch (EngineException ex) {
				boolean passes = ex.kind() == FailureKind.BUSY || ex.kind().isLossOfLeader();
				if (!passes || deadline.remainingMillis() <= BUSY_PAUSE_MILLIS) {
					throw ex;
				}
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(BUSY_PAUSE_MILLIS));
		}
	}

	private static EngineException explained(EngineException failure, NodeAddress node) {
		if (failure.code() != UNKNOWN_REQUEST) {
			return failure;
		}
		return new EngineException(new Response.Failure(UNKNOWN_REQUEST,
				node + " can't list or end connections, because it runs an earlier release or another build of"
						+ " dqlite. Run it with the engine of this release"));
	}

	private <T extends Response> T request(NodeAddress node, Request request, Class<T> type, Deadline deadline)
			throws IOException, EngineException {
		try (NodeConnection connection = connect(node, deadline)) {
			return connection.exchange(request, type, deadline);
		}
	}

	/**
	 * Request a change, and repeat the request while the leader is busy with another one.
	 * Nodes also make changes automatically.
	 */
	private void change(Request request) throws IOException, EngineException {
		Deadline deadline = Deadline.after(this.timeout);
		while (true) {
			try {
				request(request, Response.Empty.class, deadline);
				return;
			}
			catch (EngineException ex) {
				if (ex.kind() != FailureKind.BUSY || deadline.remainingMillis() <= BUSY_PAUSE_MILLIS) {
					throw ex;
				}
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(BUSY_PAUSE_MILLIS));
			if (Thread.currentThread().isInterrupted()) {
				throw new InterruptedIOException(
						"the thread was interrupted while it waited for another membership change");
			}
		}
	}

	private <T extends Response> T request(Request request, Class<T> type, Deadline deadline)
			throws IOException, EngineException {
		try (NodeConnection connection = connect(deadline)) {
			return connection.exchange(request, type, deadline);
		}
	}

	private Loan borrowLeader(Deadline deadline) throws IOException {
		return this.kept.toLeader(deadline, () -> connect(deadline));
	}

	private NodeConnection connect(NodeAddress node, Deadline deadline) throws IOException {
		this.connector.prepare();
		return this.connector.connect(node, deadline);
	}

	private NodeConnection connect(Deadline deadline) throws IOException {
		this.connector.prepare();
		return this.finder.connect(new LeaderProbe(CONNECT_TIMEOUT, this.connector, this.cluster), false, deadline);
	}

}
