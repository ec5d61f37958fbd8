package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.engine.NativeNode.NativeException;
import org.jspecify.annotations.Nullable;

/**
 * Connects a node with other nodes, in plain text or with TLS. Belongs to one node and is
 * closed with it.
 */
public interface Transport extends AutoCloseable {

	/**
	 * Make sure that other nodes can connect to this node, as far as this can be checked
	 * before it runs.
	 * @param address the address at which others reach it
	 * @throws NodeStartException if they could not connect
	 */
	default void check(NodeAddress address) throws NodeStartException {
	}

	/**
	 * Return the endpoint of another node.
	 * @param node its address
	 * @return its endpoint
	 * @throws IOException if the host cannot be resolved at the moment
	 */
	NodeEndpoint endpointOf(NodeAddress node) throws IOException;

	/**
	 * Return the administration of a cluster.
	 * @param nodes nodes of the cluster
	 * @param timeout the timeout for each operation
	 * @return the administration
	 */
	ClusterAdministration administration(List<NodeAddress> nodes, Duration timeout);

	/**
	 * Return the address on which the engine listens.
	 * @param bind the address on which others reach the node
	 * @return the address
	 */
	EngineAddress engineAddress(TcpAddress bind);

	/**
	 * Set the limits for the sockets that the engine does not accept by itself, before
	 * {@link #open}.
	 * @param handshakes how many concurrent handshakes the process has room for
	 * @param keepalive how long the machine of a client may be silent, 0 for no limit
	 */
	default void limitClients(int handshakes, Duration keepalive) {
	}

	/**
	 * Prepare a node for these connections, before it starts.
	 * @param node the node
	 */
	default void serve(NativeNode node) {
	}

	/**
	 * Tell a node that listens on TCP by itself which users to admit, before it starts.
	 * @param node the node
	 * @param directory its data directory
	 * @param listen where it listens
	 * @param usersAreNamed whether the system names the user of a connection
	 * @throws NodeStartException if the node needs a password, and can't write it
	 * @throws NativeException if the engine reports an error
	 */
	default void restrictUsers(NativeNode node, Path directory, TcpAddress listen, boolean usersAreNamed)
			throws NodeStartException, NativeException {
	}

	/**
	 * Let others connect to the engine, which is already listening.
	 * @param bind the address on which they reach it
	 * @throws NodeStartException if it is not possible to listen on this address
	 */
	default void open(TcpAddress bind) throws NodeStartException {
	}

	/**
	 * Return the dialer for the engine.
	 * @return the dialer, or {@code null} for plain sockets
	 */
	default @Nullable Dialer dialer() {
		return null;
	}

	@Override
	default void close() {
	}

	/**
	 * Connects the engine to other nodes.
	 */
	@FunctionalInterface
	interface Dialer {

		/**
		 * Connect to a node within a few seconds.
		 * @param node its address
		 * @param hosts the IP addresses of its host
		 * @return the descriptor of the connected socket; -1 if the connection failed for
		 * a reason that was logged
		 * @throws IOException if the connection failed
		 */
		int dial(NodeAddress node, List<InetAddress> hosts) throws IOException;

	}

}
