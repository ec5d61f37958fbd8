package io.github.dqlite4j.spring.internal.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.internal.LeaderReport;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.leader.internal.KeptConnections;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.spring.internal.node.LocalNode;

/**
 * Asks a cluster for its leader, its members and their state. Uses its own connections,
 * because the pool may be exhausted when this information is needed.
 */
public final class ClusterObserver {

	private static final Duration LEAST_PATIENCE = Duration.ofSeconds(3);

	/**
	 * Two elections, each of which begins after up to 30 network latencies.
	 */
	private static final int PATIENCE_IN_LATENCIES = 60;

	private final Cluster cluster;

	private final KeptConnections kept;

	private final Duration patience;

	/**
	 * Create an observer.
	 * @param options the connection options of the cluster
	 */
	public ClusterObserver(ConnectionOptions options) {
		this(options, Duration.ZERO);
	}

	/**
	 * Create an observer.
	 * @param networkLatency that of the nodes, on which the length of an election depends
	 */
	public ClusterObserver(ConnectionOptions options, Duration networkLatency) {
		this(Cluster.shared(options), new KeptConnections(Duration.ZERO),
				Collections.max(List.of(LEAST_PATIENCE, networkLatency.multipliedBy(PATIENCE_IN_LATENCIES))));
	}

	private ClusterObserver(Cluster cluster, KeptConnections kept, Duration patience) {
		this.cluster = cluster;
		this.kept = kept;
		this.patience = patience;
	}

	/**
	 * Return an observer that keeps its connections between two questions.
	 */
	ClusterObserver keeping(KeptConnections connections) {
		return new ClusterObserver(this.cluster, connections, this.patience);
	}

	private ClusterAdministration administration(Duration timeout) {
		return new ClusterAdministration(this.cluster, timeout, this.kept);
	}

	/**
	 * Return the connection options of the cluster.
	 * @return the options
	 */
	public ConnectionOptions options() {
		return this.cluster.options();
	}

	/**
	 * Return how long a leader or member may be silent before it counts as missing. Each
	 * question without a timeout of its own waits that long.
	 * @return three seconds, or more if an election may take longer
	 */
	public Duration patience() {
		return this.patience;
	}

	/**
	 * Return the leader and the members.
	 * @return the state
	 * @throws IOException if no leader is found in time, or it does not respond
	 * @throws EngineException if the leader rejects the request
	 */
	public ClusterState observe() throws IOException, EngineException {
		ClusterAdministration administration = administration(this.patience);
		return new ClusterState(administration.leader(), administration.members());
	}

	/**
	 * Ask the leader for the members and its status, on one connection and within one
	 * {@link #patience()}.
	 * @return its answers
	 * @throws IOException if no leader is found in time, or it does not respond
	 * @throws EngineException if the leader rejects a request
	 */
	public Inspection inspect() throws IOException, EngineException {
		Deadline deadline = Deadline.after(this.patience);
		try (KeptConnections connection = new KeptConnections(this.patience)) {
			ClusterObserver observer = keeping(connection);
			NodeAddress leader = observer.leader(this.patience);
			List<NodeInfo> members = observer.administration(rest(deadline)).members();
			return new Inspection(new ClusterState(leader, members), observer.leaderReport(rest(deadline)));
		}
	}

	private static Duration rest(Deadline deadline) {
		// a timeout of zero would never end
		return Duration.ofMillis(Math.max(1, deadline.remainingMillis()));
	}

	/**
	 * Find the leader.
	 * @param timeout the maximum time
	 * @return the address of the leader
	 * @throws IOException if no leader is found in time
	 */
	public NodeAddress leader(Duration timeout) throws IOException {
		return administration(timeout).leader();
	}

	/**
	 * Return whether a node is the leader. Waits for the end of an election.
	 * @param node the node of this instance
	 * @return whether it is the leader
	 * @throws IOException if no leader is found in time
	 */
	public boolean isLeader(LocalNode node) throws IOException {
		return node.address().equals(leader(this.patience));
	}

	/**
	 * Return the members as reported by the leader.
	 * @return the members
	 * @throws IOException if no leader is found in time, or it does not respond
	 * @throws EngineException if the leader rejects the request
	 */
	public List<NodeInfo> members() throws IOException, EngineException {
		return administration(this.patience).members();
	}

	/**
	 * Return the connections of the leader.
	 * @return the connections to all databases
	 * @throws IOException if no leader is found in time, or it does not respond
	 * @throws EngineException if the leader rejects the request or can't list them
	 */
	public List<OpenConnection> connections() throws IOException, EngineException {
		return administration(this.patience).connections();
	}

	/**
	 * Return the status and the connections of the leader.
	 * @param timeout the maximum time
	 * @return the report; empty if the engine of the leader has none
	 * @throws IOException if no leader is found in time, or it does not respond
	 * @throws EngineException if the leader rejects the request
	 */
	public Optional<LeaderReport> leaderReport(Duration timeout) throws IOException, EngineException {
		return administration(timeout).leaderReport();
	}

	/**
	 * Ask a node for its status, which it reports also without a leader.
	 * @param node the node
	 * @param timeout the maximum time
	 * @return the status; empty if the node responds without one
	 * @throws IOException if it does not respond in time
	 */
	public Optional<NodeReport> status(NodeAddress node, Duration timeout) throws IOException {
		try {
			return administration(timeout).status(node);
		}
		catch (EngineException ex) {
			// a refusal is a response too
			return Optional.empty();
		}
	}

	/**
	 * Register a listener for new leaders that connections of this application find.
	 * @param listener called with the address of the leader by the thread that found it;
	 * must not block
	 */
	void addLeaderListener(Consumer<NodeAddress> listener) {
		this.cluster.addLeaderListener(listener);
	}

	void removeLeaderListener(Consumer<NodeAddress> listener) {
		this.cluster.removeLeaderListener(listener);
	}

	/**
	 * What the leader has told a health check.
	 *
	 * @param state the leader and the members
	 * @param report its status and connections; empty if its engine has none
	 */
	public record Inspection(ClusterState state, Optional<LeaderReport> report) {
	}

}
