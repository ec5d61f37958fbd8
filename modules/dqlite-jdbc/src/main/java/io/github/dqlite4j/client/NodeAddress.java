package io.github.dqlite4j.client;

/**
 * The host and port of a node, for programs that were compiled before the class moved.
 * {@link ConnectionOptions} accepts it in its list of nodes.
 *
 * @param host a host name, an IPv4 address or an IPv6 address without brackets, in lower
 * case
 * @param port the port, 1 to 65535
 * @deprecated use {@link io.github.dqlite4j.client.net.NodeAddress}
 */
@Deprecated
public record NodeAddress(String host, int port) {

	/**
	 * The default port.
	 */
	public static final int DEFAULT_PORT = io.github.dqlite4j.client.net.NodeAddress.DEFAULT_PORT;

	/**
	 * Create an address.
	 * @throws IllegalArgumentException if the host or the port is not valid
	 */
	public NodeAddress {
		host = new io.github.dqlite4j.client.net.NodeAddress(host, port).host();
	}

	/**
	 * Parse {@code host}, {@code host:port}, {@code [ipv6]} or {@code [ipv6]:port}.
	 * @param text the text
	 * @return the address
	 * @throws IllegalArgumentException if the text is not valid; the message names it
	 */
	public static NodeAddress parse(String text) {
		var parsed = io.github.dqlite4j.client.net.NodeAddress.parse(text);
		return new NodeAddress(parsed.host(), parsed.port());
	}

	io.github.dqlite4j.client.net.NodeAddress moved() {
		return new io.github.dqlite4j.client.net.NodeAddress(this.host, this.port);
	}

	/**
	 * Return the address in the format of {@link #parse(String)}.
	 */
	@Override
	public String toString() {
		return moved().toString();
	}

}
