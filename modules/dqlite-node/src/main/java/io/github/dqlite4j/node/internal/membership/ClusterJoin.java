package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.Parallel;
import io.github.dqlite4j.node.internal.transport.Parallel.Answer;
import io.github.dqlite4j.node.internal.transport.RestoreNotice;
import io.github.dqlite4j.node.internal.transport.Transport;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a running node a member of a cluster. The node is added as a spare, and the
 * leader gives it a role. The join can be repeated after a failure, also by a later
 * start.
 * <p>
 * A member that has the address of the node has lost its disk, and is removed first. The
 * node has another id, so nothing that it answers counts for that member. The removal is
 * only committed by a majority of the others, which then has all data.
 */
public final class ClusterJoin {

	private static final Logger logger = LoggerFactory.getLogger(ClusterJoin.class);

	private static final Duration PAUSE = Duration.ofMillis(100);

	private static final Duration ROLE_TIMEOUT = Duration.ofSeconds(10);

	private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

	private final NodeIdentity identity;

	private final NodeClient node;

	private final OwnCluster cluster;

	private final NodeAddress address;

	private final List<NodeAddress> peers;

	private final RolePolicy policy;

	private final Transport transport;

	/** The peers that have not answered in the last attempt. */
	private final List<NodeAddress> silent = new ArrayList<>();

	private boolean added;

	/** What to do if the join fails, once a cluster has been seen. */
	private @Nullable String remedy;

	/**
	 * Create the join.
	 * @param identity the identity of the running node
	 * @param node where it listens
	 * @param cluster its cluster, which it learns here unless it has had one before
	 * @param peers the nodes to ask for the cluster; not empty
	 * @param policy the expected role policy of the leader
	 * @param transport how the nodes are reached
	 */
	public ClusterJoin(NodeIdentity identity, NodeEndpoint node, OwnCluster cluster, List<NodeAddress> peers,
			RolePolicy policy, Transport transport) {
		this.identity = identity;
		this.node = new NodeClient(node, ANSWER_TIMEOUT);
		this.cluster = cluster;
		this.address = NodeAddress.parse(identity.address());
		this.peers = peers;
		this.policy = policy;
		this.transport = transport;
	}

	/**
	 * Join the cluster. Repeats attempts until one succeeds or the deadline is reached.
	 * @param first when to give up, unless a founder is restoring the data
	 * @param timeout the configured timeout, which starts again after a restore
	 * @return the members of the cluster
	 * @throws NodeStartException if the node can't join, or not in time
	 */
	public List<NodeInfo> run(Deadline first, Duration timeout) throws NodeStartException {
		Deadline deadline = first;
		long start = System.nanoTime();
		Exception failure = null;
		long loggedAt = System.nanoTime();
		while (failure == null || !deadline.isOver() && !Thread.currentThread().isInterrupted()) {
			try {
				requireOneCluster();
				Duration remaining = Duration.ofMillis(deadline.remainingMillis() + 1);
				Duration attempt = (remaining.compareTo(LOG_INTERVAL) < 0) ? remaining : LOG_INTERVAL;
				ClusterAdministration administration = this.transport.administration(this.peers, attempt);
				add(administration);
				return awaitRole(administration, deadline.earlier(Deadline.within(ROLE_TIMEOUT)));
			}
			catch (NodeStartException ex) {
				throw ex;
			}
			catch (IOException | EngineException ex) {
				// there is no leader, or another change of the membership is in progress
				logger.debug("The dqlite node at {} has not joined {} yet", this.address, this.peers, ex);
				// an attempt that was cut short by the deadline has a less useful message
				failure = (failure == null || !deadline.isOver()) ? ex : failure;
			}
			NodeAddress founder = restoringPeer();
			if (founder != null) {
				// its engine must still load the data, which may take as long again
				deadline = Deadline.within(timeout.plusNanos(System.nanoTime() - start));
			}
			if (System.nanoTime() - loggedAt >= LOG_INTERVAL.toNanos()) {
				loggedAt = System.nanoTime();
				logger.info("The dqlite node at {} is waiting for a cluster to join: {}", this.address,
						(founder != null) ? founder + " is restoring the data" : failure.getMessage());
			}
			LockSupport.parkNanos(PAUSE.toNanos());
		}
		if (failure instanceof AddressTakenException) {
			this.remedy = "Give this node an address of its own. If it replaces that member and can't reach itself at"
					+ " its address, run 'dqlite remove " + this.address + "' first.";
		}
		throw new NodeStartException(Reason.JOIN_FAILED,
				"The dqlite node at " + this.address + " could not join the cluster of " + this.peers + " within "
						+ timeout.toSeconds() + " s: " + failure.getMessage(),
				(this.remedy != null) ? this.remedy
						: "Start the nodes to join. If there is no cluster yet and each node is configured with the addresses of"
								+ " all others, the node with the lowest address (here "
								+ Formation.founder(this.address, this.peers)
								+ ") founds the cluster once all of them are running. If that node has failed, its log says why.",
				failure);
	}

	private @Nullable NodeAddress restoringPeer() {
		return Parallel.ask(this.silent, RestoreNotice::isAt, ANSWER_TIMEOUT)
			.entrySet()
			.stream()
			.filter((answer) -> Boolean.TRUE.equals(answer.getValue().value()))
			.map(Map.Entry::getKey)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Make sure that the configured nodes belong to the same cluster.
	 */
	private void requireOneCluster() throws NodeStartException {
		NodeAddress first = null;
		this.silent.clear();
		List<NodeInfo> members = List.of();
		for (Map.Entry<NodeAddress, Answer<List<NodeInfo>>> entry : Formation.ask(this.peers, this.transport)
			.entrySet()) {
			List<NodeInfo> named = entry.getValue().value();
			if (named == null) {
				this.silent.add(entry.getKey());
			}
			if (named == null || named.isEmpty()) {
				continue;
			}
			if (first != null && members.stream().noneMatch((member) -> isAmong(named, member))) {
				throw new NodeStartException(Reason.JOIN_FAILED,
						"The dqlite node at " + this.address + " is configured to join " + this.peers + ", but " + first
								+ " and " + entry.getKey() + " belong to different clusters: " + addresses(members)
								+ " and " + addresses(named) + ".",
						"Configure members of one cluster only. If both were founded by mistake, stop the nodes of the"
								+ " one without important data and empty their data directories.");
			}
			if (first == null) {
				first = entry.getKey();
				members = named;
				this.remedy = "Start the other members of " + addresses(named)
						+ ", with their data directories. If half of the"
						+ " voters or more have lost their data, stop all nodes and run 'dqlite recover' with the remaining directories.";
			}
		}
	}

	private static boolean isAmong(List<NodeInfo> members, NodeInfo member) {
		return members.stream()
			.anyMatch((other) -> other.id() == member.id() && other.address().equals(member.address()));
	}

	private static List<String> addresses(List<NodeInfo> members) {
		return members.stream().map(NodeInfo::address).toList();
	}

	private void add(ClusterAdministration administration) throws IOException, EngineException {
		ClusterIdentity joined = administration.identityAndOrigin().orElse(null);
		ClusterIdentity own = this.cluster.identity();
		List<NodeInfo> members = administration.members();
		if (own != null && joined != null && !own.equals(joined)) {
			throw Membership.otherCluster(this.identity, own, joined, members);
		}
		Optional<NodeInfo> self = self(members);
		if (self.isPresent() && !self.get().address().equals(this.identity.address())) {
			// left over from an interrupted join with another port
			administration.remove(this.identity.id());
			self = Optional.empty();
		}
		if (self.isEmpty()) {
			freeAddress(administration, members);
		}
		this.cluster.learn(joined);
		if (self.isEmpty()) {
			this.added = true;
			administration.add(this.identity.id(), this.address);
		}
	}

	/**
	 * Wait until the leader has given the node its role, and the data for it. The node
	 * also starts without them.
	 */
	private List<NodeInfo> awaitRole(ClusterAdministration administration, Deadline deadline)
			throws IOException, EngineException {
		while (true) {
			List<NodeInfo> members = administration.members();
			if (members.size() == 1 && self(members).isEmpty()) {
				this.added = false;
				throw turnedAway(members.get(0));
			}
			NodeRole role = self(members).map(NodeInfo::role).orElse(NodeRole.SPARE);
			boolean settled = switch (role) {
				case VOTER -> true;
				case STANDBY -> this.policy.hasEnoughVoters(members) && self(this.node.members()).isPresent();
				case SPARE -> this.policy.isFull(members);
			};
			if (settled || deadline.isOver()) {
				logger.info("The dqlite node {} at {} joined a cluster of {} others as {}{}", this.identity.displayId(),
						this.address, members.size() - 1, role, settled ? "" : "; the leader at "
								+ administration.leader() + " has not given it its role and the data yet");
				return members;
			}
			LockSupport.parkNanos(PAUSE.toNanos());
		}
	}

	private NodeStartException turnedAway(NodeInfo leader) {
		return new NodeStartException(Reason.JOIN_FAILED,
				"The dqlite node at " + leader.address() + " does not let " + this.address + " join. A node with no"
						+ " other node in 'join' stays alone, because it could found a second cluster if it lost its"
						+ " disk.",
				"Restart " + leader.address() + " with the addresses of all nodes in 'join'. It keeps its data. Then"
						+ " start this node again.");
	}

	private Optional<NodeInfo> self(List<NodeInfo> members) {
		return members.stream().filter((member) -> member.id() == this.identity.id()).findFirst();
	}

	private void freeAddress(ClusterAdministration administration, List<NodeInfo> members)
			throws IOException, EngineException {
		for (NodeInfo member : members) {
			if (!member.address().equals(this.identity.address())) {
				continue;
			}
			String id = Long.toUnsignedString(member.id());
			// worth another attempt: a name may still resolve to the lost machine
			if (!this.node.isAlsoAt(this.transport.endpointOf(this.address))) {
				throw new AddressTakenException(
						"The member " + id + " has that address, which does not lead to this node.");
			}
			administration.remove(member.id());
			logger.warn("The dqlite node at {} lacks the data of the member {} that had its address. That member was"
					+ " removed, and the node joins as member {}. If the disk was not replaced, check that its"
					+ " volume is mounted.", this.address, id, this.identity.displayId());
		}
	}

	/**
	 * Return whether this join has, or may have, added the node to the cluster.
	 */
	public boolean mayHaveAdded() {
		return this.added;
	}

	/**
	 * A member has the address of the node, and may still exist.
	 */
	private static final class AddressTakenException extends IOException {

		private static final long serialVersionUID = 1L;

		AddressTakenException(String message) {
			super(message);
		}

	}

}
