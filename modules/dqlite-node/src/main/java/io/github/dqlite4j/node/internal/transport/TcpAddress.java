package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.engine.Engine;
import org.jspecify.annotations.Nullable;

/**
 * The resolved address of a node. The engine does not resolve host names.
 */
public record TcpAddress(InetAddress host, int port) implements EngineAddress {

	private static final Pattern WILDCARD = Pattern.compile("[0:.]+");

	/**
	 * Resolve the address of another node.
	 * @param address the address in the cluster
	 * @return the resolved address
	 * @throws UnknownHostException if its host cannot be resolved at the moment
	 */
	public static TcpAddress of(NodeAddress address) throws UnknownHostException {
		try {
			return new TcpAddress(InetAddress.getByName(address.host()), address.port());
		}
		catch (UnknownHostException ex) {
			UnknownHostException failure = new UnknownHostException(
					"the host " + address.host() + " cannot be resolved");
			failure.initCause(ex);
			throw failure;
		}
	}

	/**
	 * Parse and resolve the address on which a node listens, which may be a wildcard.
	 * @param bind {@code host:port}, with IPv6 addresses in brackets
	 * @return the resolved address
	 * @throws NodeStartException if it is malformed or cannot be resolved
	 */
	public static TcpAddress bind(String bind) throws NodeStartException {
		try {
			return of(NodeAddress.parse(bind));
		}
		catch (IllegalArgumentException | UnknownHostException ex) {
			throw new NodeStartException(Reason.ADDRESS_NOT_USABLE,
					"A dqlite node cannot listen on '" + bind + "': " + ex.getMessage() + ".",
					"Give the IP address of an interface of this machine and a port, such as 0.0.0.0:9001 for all"
							+ " interfaces.",
					ex);
		}
	}

	/**
	 * Parse and resolve the address of a node.
	 * @param address {@code host:port}, with IPv6 addresses in brackets
	 * @return the resolved address
	 * @throws NodeStartException if it is malformed, cannot be resolved, or is a wildcard
	 */
	public static TcpAddress resolve(String address) throws NodeStartException {
		NodeAddress parsed = parse(address);
		try {
			return of(parsed);
		}
		catch (UnknownHostException ex) {
			throw unusable(address, "its host cannot be resolved", ex);
		}
	}

	/**
	 * Parse the address of a node.
	 * @param address {@code host:port}, with IPv6 addresses in brackets
	 * @return the address
	 * @throws NodeStartException if it is malformed or a wildcard
	 */
	public static NodeAddress parse(String address) throws NodeStartException {
		try {
			NodeAddress parsed = NodeAddress.parse(address);
			if (WILDCARD.matcher(parsed.host()).matches()) {
				throw unusable(address, "other nodes and clients use this address to connect to the node, which is"
						+ " not possible with a wildcard", null);
			}
			return parsed;
		}
		catch (IllegalArgumentException ex) {
			throw unusable(address, String.valueOf(ex.getMessage()), ex);
		}
	}

	private static NodeStartException unusable(String address, String why, @Nullable Throwable cause) {
		return new NodeStartException(Reason.ADDRESS_NOT_USABLE,
				"'" + address + "' cannot be the address of a dqlite node: " + why + ".",
				"Set the address as host:port, where host is a name or IP address of this machine that the other nodes"
						+ " can reach, such as 10.0.0.1:9001, or omit it to use a free port on the loopback interface."
						+ " If this machine can't resolve the name, set where to listen with the setting 'bind'.",
				cause);
	}

	/**
	 * Return whether another address leads to this one.
	 * @param address the other address
	 * @return whether the port is equal, and the host is or resolves to this one
	 */
	public boolean isAddressedBy(NodeAddress address) {
		try {
			return address.port() == this.port
					&& Arrays.asList(InetAddress.getAllByName(address.host())).contains(this.host);
		}
		catch (UnknownHostException ex) {
			// a host that can't be resolved is another one
			return false;
		}
	}

	@Override
	public NodeStartException refused(Engine engine) throws NodeStartException {
		// fails if another process has taken the port in the meantime
		PortReservation.of(this).close();
		return new NodeStartException(Reason.ADDRESS_NOT_USABLE,
				"The engine " + engine + " cannot listen on " + this + ".", "Give the node another address.");
	}

	@Override
	public NodeChannel connect(Duration timeout) throws IOException {
		int millis = (int) Math.max(1, Math.min(timeout.toMillis(), Integer.MAX_VALUE));
		Socket socket = new Socket();
		boolean connected = false;
		try {
			socket.setSoTimeout(millis);
			socket.setTcpNoDelay(true);
			socket.connect(new InetSocketAddress(reachableHost(), this.port), millis);
			connected = true;
			return new NodeChannel(socket.getInputStream(), socket.getOutputStream(), socket);
		}
		finally {
			if (!connected) {
				socket.close();
			}
		}
	}

	/**
	 * Return the host at which this process reaches the node, even if it listens on all
	 * interfaces.
	 */
	private InetAddress reachableHost() throws UnknownHostException {
		if (!this.host.isAnyLocalAddress()) {
			return this.host;
		}
		return InetAddress.getByName((this.host instanceof Inet6Address) ? "::1" : "127.0.0.1");
	}

	public InetSocketAddress socketAddress() {
		return new InetSocketAddress(this.host, this.port);
	}

	@Override
	public String toString() {
		String number = this.host.getHostAddress();
		return (number.contains(":") ? "[" + number + "]" : number) + ":" + this.port;
	}

}
