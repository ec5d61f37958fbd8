package io.github.dqlite4j.node.internal.raft;

import java.util.List;

import io.github.dqlite4j.protocol.NodeInfo;

/**
 * The members of a cluster according to a log.
 *
 * @param index the index of the log entry with this configuration, or the index stored in
 * the snapshot
 * @param members the members
 */
public record Configuration(long index, List<NodeInfo> members) {

	/**
	 * The configuration of a log without members.
	 */
	public static final Configuration UNKNOWN = new Configuration(0, List.of());

}
