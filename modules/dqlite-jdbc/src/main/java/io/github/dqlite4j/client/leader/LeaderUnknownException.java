package io.github.dqlite4j.client.leader;

import java.io.IOException;
import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;

/**
 * Thrown when a node does not know the leader, which is normal for nodes that do not
 * vote. The exception contains the members that the node last knew. A new spare knows
 * none.
 */
final class LeaderUnknownException extends IOException {

	private static final long serialVersionUID = 1L;

	private final transient List<NodeInfo> members;

	/**
	 * Create the exception.
	 * @param node the address that was used to connect
	 * @param members the members that the node lists, possibly outdated; empty if it
	 * lists none
	 */
	LeaderUnknownException(NodeAddress node, List<NodeInfo> members) {
		super(describe(node, members));
		this.members = List.copyOf(members);
	}

	private static String describe(NodeAddress node, List<NodeInfo> members) {
		if (members.isEmpty()) {
			return "knows no leader and no members, because it is a spare or was never added to a cluster: "
					+ "add the addresses of the voters";
		}
		boolean votes = members.stream()
			.noneMatch((member) -> member.role() != NodeRole.VOTER && member.address().equals(node.toString()));
		return votes ? "knows no leader" : "does not vote and knows no leader";
	}

	/**
	 * Return the members that the node lists.
	 */
	List<NodeInfo> members() {
		return (this.members != null) ? this.members : List.of();
	}

}
