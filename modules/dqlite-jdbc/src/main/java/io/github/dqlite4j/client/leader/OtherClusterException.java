package io.github.dqlite4j.client.leader;

import java.io.IOException;
import java.util.List;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a node leads to another cluster than the known one, for example because it
 * was removed and has started on its own with an empty directory.
 */
final class OtherClusterException extends IOException {

	private static final long serialVersionUID = 1L;

	private final transient Response.Leader leader;

	private final transient List<NodeInfo> members;

	OtherClusterException(Response.Leader leader, List<NodeInfo> members) {
		super("belongs to another cluster" + ((leader.cluster() != 0) ? " (" + ClusterIdentity.of(leader) + ")" : "")
				+ ", with the members " + members.stream().map(NodeInfo::address).toList()
				+ ": if that one replaces the previous cluster, start its other nodes or restart this application");
		this.leader = leader;
		this.members = List.copyOf(members);
	}

	@Nullable ClusterIdentity identity() {
		return ClusterIdentity.of(this.leader);
	}

	List<NodeInfo> members() {
		return this.members;
	}

	boolean isSameCluster(OtherClusterException other) {
		return this.leader.equals(other.leader);
	}

	boolean hasMember(NodeAddress node) {
		return this.members.stream().anyMatch((member) -> member.address().equalsIgnoreCase(node.toString()));
	}

}
