package io.github.dqlite4j.client.internal;

import java.util.List;
import java.util.Set;

import io.github.dqlite4j.protocol.NodeInfo;

/**
 * Tells a cluster from others by its last known members. This is for nodes that tell no
 * {@link ClusterIdentity}: those of earlier releases and of other engines.
 *
 * @param members the members
 */
public record KnownMembers(List<NodeInfo> members) {

	/**
	 * The identifiers that the first node of every cluster has, with this project and
	 * with go-dqlite. All others are random.
	 */
	private static final Set<Long> FOUNDERS = Set.of(1L, 0x2dc171858c3155beL);

	/**
	 * Return whether a node is one of the members.
	 * @param id its identifier
	 * @param address its advertised address, which tells founders apart
	 */
	public boolean contains(long id, String address) {
		return this.members.stream()
			.anyMatch((member) -> member.id() == id && (!FOUNDERS.contains(id) || member.address().equals(address)));
	}

	/**
	 * Return whether a list has no known member, but a founder. All known members may
	 * have been replaced, but no founder can have joined them.
	 * @param listed the members as a leader lists them
	 */
	public boolean isOtherCluster(List<NodeInfo> listed) {
		return listed.stream().noneMatch((member) -> contains(member.id(), member.address()))
				&& listed.stream().anyMatch((member) -> FOUNDERS.contains(member.id()));
	}

}
