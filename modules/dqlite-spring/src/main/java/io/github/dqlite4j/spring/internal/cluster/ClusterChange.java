package io.github.dqlite4j.spring.internal.cluster;

import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;

/**
 * A change that the {@link ClusterMonitor} has noticed. The auto-configuration publishes
 * each as the {@code ClusterEvent} of the same name, which describes its components.
 */
public sealed interface ClusterChange {

	/**
	 * Another node leads.
	 */
	record LeaderChanged(String database, NodeAddress leader, NodeAddress previous) implements ClusterChange {
	}

	/**
	 * Members were added, removed, or changed their role or address.
	 */
	record MembershipChanged(String database, List<NodeInfo> members, List<NodeInfo> added, List<NodeInfo> removed,
			List<NodeInfo> reassigned) implements ClusterChange {
	}

	/**
	 * No leader was found for longer than an election takes.
	 */
	record QuorumLost(String database, String reason) implements ClusterChange {
	}

	/**
	 * There is a leader again.
	 */
	record QuorumRegained(String database, NodeAddress leader, Duration outage) implements ClusterChange {
	}

}
