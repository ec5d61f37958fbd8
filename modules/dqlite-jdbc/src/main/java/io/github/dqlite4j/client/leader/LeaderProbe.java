package io.github.dqlite4j.client.leader;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.internal.KnownMembers;
import io.github.dqlite4j.client.leader.internal.KnownCluster;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.client.net.RefusedNodeException;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * Asks a node for the leader, and verifies the answer with the leader itself.
 * <p>
 * A node names the leader by identifier and advertised address, but does not identify
 * itself. It is the leader if the connection uses that address, or if that identifier was
 * found at the address before. If neither is known, the node must prove its leadership
 * once: only a leader processes SQL.
 */
public final class LeaderProbe {

	private static final int NO_DATABASE_OPENED = 12;

	private final Duration connectTimeout;

	private final NodeConnector connector;

	/**
	 * The identifiers of nodes by the address used to connect. It can differ from the
	 * advertised address because of DNS names, NAT or a TLS proxy.
	 */
	private final Map<NodeAddress, Long> identities = new ConcurrentHashMap<>();

	private final KnownCluster cluster;

	/**
	 * Create a probe.
	 * @param connectTimeout the timeout for a node, including the leader that it names
	 * @param connector connects to nodes
	 * @param cluster the cluster whose leaders are accepted
	 */
	public LeaderProbe(Duration connectTimeout, NodeConnector connector, KnownCluster cluster) {
		this.connectTimeout = connectTimeout;
		this.connector = connector;
		this.cluster = cluster;
	}

	KnownCluster cluster() {
		return this.cluster;
	}

	/**
	 * Record the members that the leader lists.
	 */
	public void learn(List<NodeInfo> members) {
		this.cluster.learn(members);
		for (NodeInfo member : members) {
			NodeAddress address = KnownCluster.addressOf(member);
			if (address != null) {
				this.identities.put(address, member.id());
			}
		}
	}

	/**
	 * Forget the node at an address, because the address may now belong to another one.
	 */
	public void forget(NodeAddress address) {
		this.identities.remove(address);
	}

	SearchConnections newConnections() {
		return new SearchConnections(this.connector::connect);
	}

	/**
	 * Connect to the leader that a node names, which may be the node itself.
	 * @param node the node to ask
	 * @param patience how long to wait for another node that it names, which may be a
	 * leader that has just failed
	 * @param deadline when to give up in any case
	 * @param connections those of the search
	 * @param witness hears what each node answers
	 * @return a connection to the leader, with its identity
	 * @throws LeaderUnknownException if the node knows no leader
	 * @throws OtherClusterException if the leader is not that of the expected cluster
	 * @throws IOException if the node can't be reached, or if the named leader does not
	 * confirm its leadership
	 */
	NodeConnection connectIfLeader(NodeAddress node, Duration patience, Deadline deadline,
			SearchConnections connections, BiConsumer<NodeAddress, Response.Leader> witness) throws IOException {
		Deadline attempt = deadline.earlier(Deadline.after(this.connectTimeout));
		Inquiry inquiry = new Inquiry(connections, attempt, witness);
		ConnectedNode introduction = connectAndAsk(node, attempt, inquiry);
		if (introduction.leads()) {
			return introduction.connection();
		}
		NodeAddress leader = advertised(introduction.leader());
		try {
			return connectToNamed(leader, node, attempt.earlier(Deadline.after(patience)), inquiry);
		}
		catch (IOException ex) {
			// the address may now belong to another node, possibly the leader: verify it
			// next time
			forget(node);
			throw ex;
		}
	}

	/**
	 * Ask a node for the leader, without connecting to the leader.
	 * @param node the node to ask
	 * @param deadline when to give up
	 * @return the leader that it names
	 * @throws IOException if it can't be reached or knows no leader
	 */
	public Response.Leader whoLeads(NodeAddress node, Deadline deadline) throws IOException {
		try (NodeConnection connection = this.connector.connect(node, deadline)) {
			Response.Leader leader = ask(connection, Request.leader(), Response.Leader.class, deadline);
			if (!leader.isKnown()) {
				throw new IOException("knows no leader");
			}
			return leader;
		}
	}

	private NodeConnection connectToNamed(NodeAddress leader, NodeAddress informant, Deadline attempt, Inquiry inquiry)
			throws IOException {
		ConnectedNode introduction;
		try {
			introduction = connectAndAsk(leader, attempt, inquiry);
		}
		catch (OtherClusterException ex) {
			throw ex;
		}
		catch (RefusedNodeException ex) {
			throw new RefusedNodeException("names a leader that is not allowed: " + ex.getMessage());
		}
		catch (TlsException ex) {
			throw new TlsException(unreachable(leader, ex), ex);
		}
		catch (IOException ex) {
			throw new IOException(unreachable(leader, ex), ex);
		}
		if (introduction.leads()) {
			return introduction.connection();
		}
		throw new IOException(informant + " names the leader " + leader + ", which does not confirm it");
	}

	private static String unreachable(NodeAddress leader, IOException ex) {
		return "names the leader " + leader + ", which can't be reached: " + ex.getMessage();
	}

	/**
	 * Connect to a node, ask it for the leader, and determine whether that is the node
	 * itself. The connection to any other node goes back to the search.
	 */
	private ConnectedNode connectAndAsk(NodeAddress node, Deadline attempt, Inquiry inquiry) throws IOException {
		NodeConnection connection = inquiry.connections().take(node, attempt, inquiry.deadline());
		boolean leads = false;
		try {
			Response.Leader leader = ask(connection, Request.leaderAndCluster(), Response.Leader.class, attempt);
			inquiry.witness().accept(node, leader);
			if (!leader.isKnown()) {
				throw new LeaderUnknownException(node, members(connection, attempt));
			}
			leads = leads(connection, leader, attempt);
			return new ConnectedNode(connection, leader, leads);
		}
		finally {
			if (!leads) {
				inquiry.connections().giveBack(connection);
			}
		}
	}

	private boolean leads(NodeConnection connection, Response.Leader leader, Deadline attempt) throws IOException {
		NodeAddress node = connection.address();
		Long known = this.identities.get(node);
		boolean leads = node.toString().equalsIgnoreCase(leader.address())
				|| ((known != null) ? known == leader.id() : provesLeadership(connection, attempt));
		if (leads) {
			requireExpectedCluster(connection, leader, attempt);
			this.identities.put(node, leader.id());
			connection.identify(leader);
		}
		return leads;
	}

	/**
	 * Compare the identities, or the members if one side has no identity. For a client
	 * that knows neither, the search decides.
	 */
	private void requireExpectedCluster(NodeConnection connection, Response.Leader leader, Deadline attempt)
			throws IOException {
		if (this.cluster.isUndecided()) {
			return;
		}
		ClusterIdentity found = ClusterIdentity.of(leader);
		KnownMembers known = new KnownMembers(this.cluster.members());
		if ((found == null || this.cluster.identity() == null) && !known.members().isEmpty()
				&& !known.contains(leader.id(), leader.address())) {
			List<NodeInfo> members = members(connection, attempt);
			if (known.isOtherCluster(members)) {
				throw new OtherClusterException(leader, members);
			}
		}
		if (found != null && !this.cluster.accept(found)) {
			throw new OtherClusterException(leader, members(connection, attempt));
		}
	}

	private static List<NodeInfo> members(NodeConnection connection, Deadline deadline) throws IOException {
		return ask(connection, Request.members(), Response.Members.class, deadline).nodes();
	}

	/**
	 * Send a query without an open database. A leader reports the missing database. Any
	 * other node reports that it is not the leader.
	 */
	private static boolean provesLeadership(NodeConnection connection, Deadline deadline) throws IOException {
		Response response = connection.exchange(Request.query("SELECT 1", Parameters.NONE), deadline);
		return response instanceof Response.Failure failure && failure.code() == NO_DATABASE_OPENED;
	}

	private static <T extends Response> T ask(NodeConnection connection, Request request, Class<T> type,
			Deadline deadline) throws IOException {
		try {
			return connection.exchange(request, type, deadline);
		}
		catch (EngineException ex) {
			// a refusal may be about this connection alone
			connection.close();
			if (ex.code() == FailureKind.NOT_AUTHORIZED_CODE) {
				throw new TlsException(String.valueOf(ex.getMessage()), ex);
			}
			throw new IOException("refuses to name the leader or the members: " + ex.getMessage(), ex);
		}
	}

	/**
	 * Return the advertised address of a leader.
	 * @throws IOException if the address is not valid
	 */
	public static NodeAddress advertised(Response.Leader leader) throws IOException {
		try {
			return NodeAddress.parse(leader.address());
		}
		catch (IllegalArgumentException ex) {
			throw new IOException("names a leader that can't be reached: " + ex.getMessage(), ex);
		}
	}

	/**
	 * The question to one node, and to the leader that it names.
	 *
	 * @param connections those of the search
	 * @param deadline when to give up a new connection
	 * @param witness hears what each node answers
	 */
	private record Inquiry(SearchConnections connections, Deadline deadline,
			BiConsumer<NodeAddress, Response.Leader> witness) {

	}

	/**
	 * A connected node and the leader that it names.
	 *
	 * @param connection the connection to the node
	 * @param leader the leader that it names
	 * @param leads whether the node itself is that leader
	 */
	private record ConnectedNode(NodeConnection connection, Response.Leader leader, boolean leads) {

	}

}
