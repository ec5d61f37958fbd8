package io.github.dqlite4j.client;

import java.net.InetAddress;
import java.util.Locale;

import io.github.dqlite4j.client.net.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@link AllowedNodes}.
 *
 * @param text the entry in lower case
 * @param node the host and its port, or {@code null} for a network
 * @param anyPort whether the entry names no port, and so allows all
 * @param network the IP addresses of the entry, or {@code null} for a host name
 */
record AllowedNode(String text, @Nullable NodeAddress node, boolean anyPort, @Nullable IpNetwork network) {

	/**
	 * Parse an entry.
	 * @throws IllegalArgumentException if the text is not valid; the message names it
	 */
	static AllowedNode parse(String text) {
		String entry = text.strip().toLowerCase(Locale.ROOT);
		if (entry.indexOf('/') >= 0) {
			return new AllowedNode(entry, null, true, IpNetwork.parse(entry));
		}
		NodeAddress node = NodeAddress.parse(entry);
		boolean anyPort = entry.lastIndexOf(':') <= entry.lastIndexOf(']');
		return new AllowedNode(anyPort ? entry : node.toString(), node, anyPort,
				IpNetwork.ofAddress(node.host()).orElse(null));
	}

	boolean allows(NodeAddress candidate) {
		return this.node != null && this.node.host().equals(candidate.host()) && allowsPort(candidate.port());
	}

	boolean allows(InetAddress address, int port) {
		return this.network != null && this.network.contains(address) && allowsPort(port);
	}

	private boolean allowsPort(int port) {
		return this.anyPort || this.node != null && this.node.port() == port;
	}

}
