package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.util.List;

import io.github.dqlite4j.protocol.NodeInfo;

/**
 * Published when members were added, removed, or changed their role or address.
 *
 * @param database the database that the application uses
 * @param members all members, as they are now
 * @param added the new members
 * @param removed the removed members, in their last state
 * @param reassigned the members whose role or address changed, in their new state
 */
public record MembershipChangedEvent(String database, List<NodeInfo> members, List<NodeInfo> added,
		List<NodeInfo> removed, List<NodeInfo> reassigned) implements ClusterEvent {

	/**
	 * Create an event with unmodifiable lists.
	 */
	public MembershipChangedEvent {
		members = List.copyOf(members);
		added = List.copyOf(added);
		removed = List.copyOf(removed);
		reassigned = List.copyOf(reassigned);
	}

}
