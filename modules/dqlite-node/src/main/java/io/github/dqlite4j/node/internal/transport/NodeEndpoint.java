package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.time.Duration;

/**
 * Connects this process to a specific node. {@code toString()} names the node in
 * messages.
 */
public interface NodeEndpoint {

	/**
	 * Connect to the node.
	 * @param timeout how long to wait for the connection, and then for each answer
	 * @return the connection
	 * @throws IOException if the connection fails or times out
	 */
	NodeChannel connect(Duration timeout) throws IOException;

}
