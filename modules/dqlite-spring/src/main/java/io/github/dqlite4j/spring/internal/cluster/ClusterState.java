package io.github.dqlite4j.spring.internal.cluster;

import java.util.List;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;

/**
 * The leader and the members of a cluster.
 *
 * @param leader the address of the leader
 * @param members the members as reported by the leader
 */
public record ClusterState(NodeAddress leader, List<NodeInfo> members) {
}
