package io.github.dqlite4j.spring.internal.node;

import java.nio.file.Path;

import io.github.dqlite4j.client.net.NodeAddress;

/**
 * The embedded node as seen by monitoring. There is no such bean if the application only
 * connects to a cluster.
 *
 * @param address the address of the node in the cluster
 * @param dataDirectory the data directory
 * @param engineVersion the versions of the engine and its libraries
 */
public record LocalNode(NodeAddress address, Path dataDirectory, String engineVersion) {

}
