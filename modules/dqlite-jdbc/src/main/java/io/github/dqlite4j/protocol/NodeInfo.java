package io.github.dqlite4j.protocol;

/**
 * A member of the cluster.
 *
 * @param id the identity of the node, never 0
 * @param address the address that the node advertises, {@code host:port}
 * @param role the role of the node
 */
public record NodeInfo(long id, String address, NodeRole role) {

}
