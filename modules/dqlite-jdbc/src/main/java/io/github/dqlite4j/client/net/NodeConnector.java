package io.github.dqlite4j.client.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsException;
import org.jspecify.annotations.Nullable;

/**
 * Connects to nodes, with or without TLS.
 */
public final class NodeConnector {

	private final int maxMessageSize;

	private final @Nullable ClientTls tls;

	private final @Nullable Set<NodeAddress> allowed;

	private final Resolver others;

	/**
	 * Create a connector.
	 * @param maxMessageSize the largest message to send or accept, in bytes
	 * @param tls encrypts the connections, or {@code null} for plain text
	 * @param allowed the nodes to connect to, or {@code null} for all
	 */
	public NodeConnector(int maxMessageSize, @Nullable ClientTls tls, @Nullable Set<NodeAddress> allowed) {
		this(maxMessageSize, tls, allowed, (node) -> List.of());
	}

	/**
	 * Create a connector that decides about further nodes by their IP addresses.
	 * @param maxMessageSize the largest message to send or accept, in bytes
	 * @param tls encrypts the connections, or {@code null} for plain text
	 * @param allowed the nodes to connect to, or {@code null} for all
	 * @param others finds the allowed IP addresses of all other nodes
	 */
	public NodeConnector(int maxMessageSize, @Nullable ClientTls tls, @Nullable Set<NodeAddress> allowed,
			Resolver others) {
		this.maxMessageSize = maxMessageSize;
		this.tls = tls;
		this.allowed = allowed;
		this.others = others;
	}

	/**
	 * Load the TLS files, so that an invalid file is reported before a connection is
	 * made.
	 * @throws TlsException if a file can't be used
	 */
	public void prepare() throws TlsException {
		if (this.tls != null) {
			this.tls.prepare();
		}
	}

	/**
	 * Connect to a node.
	 * @param address the node; its host name is resolved each time
	 * @param deadline when to give up
	 * @return the connection
	 * @throws RefusedNodeException if the node is not allowed
	 * @throws TlsException if the node is reached but a certificate or setting does not
	 * match
	 * @throws IOException if no address of the host accepts a connection in time
	 */
	public NodeConnection connect(NodeAddress address, Deadline deadline) throws IOException {
		List<InetAddress> candidates = (this.allowed == null || this.allowed.contains(address))
				? List.of(InetAddress.getAllByName(address.host())) : this.others.resolve(address);
		if (candidates.isEmpty()) {
			throw new RefusedNodeException(
					"the address " + address + " is refused: add it to allowedNodes if it belongs to the cluster");
		}
		IOException failure = new SocketTimeoutException("no time left to connect to " + address);
		boolean anyReached = false;
		for (InetAddress candidate : candidates) {
			if (deadline.isOver()) {
				break;
			}
			NodeConnection local = connectLocally(address, candidate);
			if (local != null) {
				return local;
			}
			Socket socket = new Socket();
			NodeConnection connection = null;
			try {
				connectSocket(socket, new InetSocketAddress(candidate, address.port()), deadline);
				connection = secured(address, socket, deadline);
				return connection;
			}
			catch (IOException ex) {
				// the failure of a node that was reached is more useful
				boolean reached = socket.isConnected();
				failure = (anyReached && !reached) ? failure : ex;
				anyReached |= reached;
			}
			finally {
				if (connection == null) {
					socket.close();
				}
			}
		}
		throw failure;
	}

	private @Nullable NodeConnection connectLocally(NodeAddress address, InetAddress host) throws IOException {
		Socket socket = (this.tls != null) ? this.tls.connectLocally(host, address.port()) : null;
		if (socket == null) {
			return null;
		}
		try {
			return new NodeConnection(address, socket, null, this.maxMessageSize);
		}
		catch (IOException | OutOfMemoryError ex) {
			socket.close();
			throw ex;
		}
	}

	private static void connectSocket(Socket socket, InetSocketAddress address, Deadline deadline) throws IOException {
		socket.setTcpNoDelay(true);
		socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
		int timeout = (int) Math.min(Math.max(deadline.remainingMillis(), 1), Integer.MAX_VALUE);
		socket.connect(address, timeout);
	}

	private NodeConnection secured(NodeAddress address, Socket socket, Deadline deadline) throws IOException {
		NodeConnection connection = new NodeConnection(address, socket,
				(this.tls != null) ? this.tls.secure(socket, address.host(), address.port()) : null,
				this.maxMessageSize);
		connection.secure(deadline);
		return connection;
	}

	/**
	 * Finds the IP addresses at which a node may be contacted.
	 */
	@FunctionalInterface
	public interface Resolver {

		/**
		 * Resolve the host of a node.
		 * @param node the node
		 * @return the addresses; none if the node is not allowed
		 * @throws UnknownHostException if the host has no address
		 */
		List<InetAddress> resolve(NodeAddress node) throws UnknownHostException;

	}

}
