package io.github.dqlite4j.client.leader.internal;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a client knows of its cluster: the configured nodes, the identity and the last
 * members. Thread-safe.
 */
public final class KnownCluster {

	private static final Logger logger = LoggerFactory.getLogger(KnownCluster.class);

	private final List<NodeAddress> configured;

	private final AtomicReference<@Nullable ClusterIdentity> identity = new AtomicReference<>();

	private volatile Members members = Members.of(List.of());

	/**
	 * Create the knowledge of a client that has just started.
	 * @param configured the nodes that the user has named
	 */
	public KnownCluster(List<NodeAddress> configured) {
		this.configured = List.copyOf(configured);
	}

	/**
	 * Return the nodes that the user has named.
	 */
	public List<NodeAddress> configured() {
		return this.configured;
	}

	/**
	 * Return the identity, or {@code null} if none is known.
	 */
	public @Nullable ClusterIdentity identity() {
		return this.identity.get();
	}

	/**
	 * Return the last known members.
	 */
	public List<NodeInfo> members() {
		return this.members.all();
	}

	/**
	 * Return whether the client has yet to find out which cluster is meant.
	 */
	public boolean isUndecided() {
		return identity() == null && members().isEmpty();
	}

	/**
	 * Return the configured nodes and the members, without duplicates.
	 */
	public Set<NodeAddress> nodes() {
		Set<NodeAddress> nodes = new LinkedHashSet<>(this.configured);
		nodes.addAll(this.members.addresses());
		return nodes;
	}

	/**
	 * Return the addresses of the voters.
	 */
	public List<NodeAddress> voters() {
		return this.members.voters();
	}

	/**
	 * Replace the members with those that the leader lists.
	 */
	public void learn(List<NodeInfo> listed) {
		this.members = Members.of(listed);
	}

	/**
	 * Say which cluster is meant, whatever was known before.
	 * @param cluster its identity, or {@code null} if it has none yet
	 * @param listed its last known members
	 */
	public void expect(@Nullable ClusterIdentity cluster, List<NodeInfo> listed) {
		learn(listed);
		this.identity.set(cluster);
	}

	/**
	 * Keep to a cluster if it is the known one, was recovered from it, or is the first.
	 * @return {@code false} if it is another cluster
	 */
	public boolean accept(ClusterIdentity found) {
		while (true) {
			ClusterIdentity known = identity();
			if (known != null && !found.succeeds(known)) {
				return found.equals(known);
			}
			if (this.identity.compareAndSet(known, found)) {
				if (known != null) {
					logger.warn("The dqlite cluster {} of {} was recovered as the cluster {}, which is used from now"
							+ " on. It may lack the last transactions", known, this.configured, found);
				}
				return true;
			}
		}
	}

	/**
	 * Return the address of a member.
	 * @return the address, or {@code null} if it is not valid
	 */
	public static @Nullable NodeAddress addressOf(NodeInfo member) {
		try {
			return NodeAddress.parse(member.address());
		}
		catch (IllegalArgumentException ex) {
			logger.debug("Can't reach a member of the cluster: {}", ex.getMessage());
			return null;
		}
	}

	private record Members(List<NodeInfo> all, List<NodeAddress> addresses, List<NodeAddress> voters) {

		static Members of(List<NodeInfo> listed) {
			List<NodeAddress> addresses = new ArrayList<>();
			List<NodeAddress> voters = new ArrayList<>();
			for (NodeInfo member : listed) {
				NodeAddress address = addressOf(member);
				if (address != null) {
					addresses.add(address);
					if (member.role() == NodeRole.VOTER) {
						voters.add(address);
					}
				}
			}
			return new Members(List.copyOf(listed), List.copyOf(addresses), List.copyOf(voters));
		}

	}

}
