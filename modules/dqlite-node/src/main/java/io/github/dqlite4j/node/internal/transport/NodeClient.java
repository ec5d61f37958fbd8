package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * Sends requests to a specific node, with a new connection for each. Unlike the driver's
 * {@code ClusterAdministration}, it never looks for the leader: a node that is leaving
 * can't wait for one, and a node that is no longer the leader rejects changes of the
 * membership.
 */
public final class NodeClient {

	private final NodeEndpoint node;

	private final Duration timeout;

	/**
	 * Create a client for a node.
	 * @param node the node
	 * @param timeout how long to wait for the connection, and then for the response
	 */
	public NodeClient(NodeEndpoint node, Duration timeout) {
		this.node = node;
		this.timeout = timeout;
	}

	/**
	 * Return the members according to the node's own log.
	 * @return the members; empty if no cluster has contacted the node yet
	 * @throws IOException if there is no valid answer in time
	 */
	public List<NodeInfo> members() throws IOException {
		return ask(Request.members(), Response.Members.class).nodes();
	}

	/**
	 * Return the leader.
	 * @return the leader as known to the node; only voters know it
	 * @throws IOException if there is no valid answer in time
	 */
	public Response.Leader leader() throws IOException {
		return ask(Request.leader(), Response.Leader.class);
	}

	/**
	 * Return the failure domain and the weight.
	 * @return both
	 * @throws IOException if there is no valid answer in time
	 */
	public Response.Metadata describe() throws IOException {
		return ask(Request.describe(), Response.Metadata.class);
	}

	/**
	 * Return the format of the log.
	 * @throws IOException if there is no definite answer in time
	 */
	public LogFormat logFormat() throws IOException {
		try (NodeSession session = new NodeSession(this.node, this.timeout)) {
			return session.logFormat();
		}
	}

	/**
	 * Set the weight. The engine does not store it permanently.
	 * @param weight the weight
	 * @throws IOException if there is no valid answer in time
	 */
	public void setWeight(long weight) throws IOException {
		ask(Request.weight(weight), Response.Empty.class);
	}

	/**
	 * Assign a role to a member. Only the leader accepts this request. It brings the
	 * member up to date first, which can take a long time.
	 * @param id the member
	 * @param role its new role
	 * @throws IOException if the node rejects the request, or there is no valid answer in
	 * time
	 */
	public void assign(long id, NodeRole role) throws IOException {
		ask(Request.assign(id, role), Response.Empty.class);
	}

	/**
	 * Transfer leadership to a voter. Only the leader accepts this request.
	 * @param id the voter
	 * @throws IOException if the node rejects the request, or there is no valid answer in
	 * time
	 */
	public void transferLeadership(long id) throws IOException {
		ask(Request.transfer(id), Response.Empty.class);
	}

	/**
	 * Return whether another endpoint leads to this node too. No request tells the id of
	 * a node, so the node has a random weight for a moment.
	 * @param other the endpoint
	 * @return {@code false} if another node answers there, or none
	 * @throws IOException if this node does not answer
	 */
	public boolean isAlsoAt(NodeEndpoint other) throws IOException {
		long weight = describe().weight();
		long mark = ThreadLocalRandom.current().nextLong(Integer.MAX_VALUE, Long.MAX_VALUE);
		setWeight(mark);
		try {
			return new NodeClient(other, this.timeout).describe().weight() == mark;
		}
		catch (IOException ex) {
			return false;
		}
		finally {
			setWeight(weight);
		}
	}

	public <T extends Response> T ask(Request request, Class<T> type) throws IOException {
		try (NodeSession session = new NodeSession(this.node, this.timeout)) {
			return session.ask(request, type);
		}
	}

}
