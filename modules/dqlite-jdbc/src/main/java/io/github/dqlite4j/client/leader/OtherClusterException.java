package io.github.dqlite4j.client.leader;

import java.io.IOException;
import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.Response;

/**
 * Thrown when a node leads to a cluster that shares no member with the known one, for
 * example because it was removed and has started on its own with an empty directory.
 */
final class OtherClusterException extends IOException {

	private static final long serialVersionUID = 1L;

	private final transient Response.Leader leader;

	private final transient List<NodeInfo> members;

	OtherClusterException(Response.Leader leader, List<NodeInfo> members) {
		super("belongs to another cluster, with the members " + members.stream().map(NodeInfo::address).toList()
				+ ": if that one replaces the previous cluster, start its other nodes or restart this application");
		this.leader = leader;
		this.members = List.copyOf(members);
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
