package io.github.dqlite4j.client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.net.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that the driver may connect to when the cluster names them as its leader or
 * members. Entries are hosts ({@code db1}, {@code db1:9001}, {@code 10.0.0.1},
 * {@code [fd00::1]:9001}) or networks ({@code 10.0.0.0/8}, {@code fd00::/8}). An entry
 * without a port allows all ports. Immutable.
 */
public final class AllowedNodes {

	private final List<AllowedNode> entries;

	private AllowedNodes(List<AllowedNode> entries) {
		this.entries = entries;
	}

	/**
	 * Parse entries.
	 * @param texts the entries; none to allow no node
	 * @return the allowed nodes
	 * @throws IllegalArgumentException if an entry is not valid; the message names it
	 */
	public static AllowedNodes parse(List<String> texts) {
		return new AllowedNodes(texts.stream().map(AllowedNode::parse).toList());
	}

	/**
	 * Return the IP addresses at which a node may be contacted. The caller connects to
	 * these, so that the name can't resolve to another one after the check.
	 * @return the addresses; none if the node is not allowed
	 */
	List<InetAddress> resolve(NodeAddress node) throws UnknownHostException {
		if (allows(node)) {
			return List.of(InetAddress.getAllByName(node.host()));
		}
		if (this.entries.stream().allMatch((entry) -> entry.network() == null)) {
			return List.of();
		}
		return Arrays.stream(InetAddress.getAllByName(node.host()))
			.filter((address) -> allows(address, node.port()))
			.toList();
	}

	boolean allows(NodeAddress node) {
		return this.entries.stream().anyMatch((entry) -> entry.allows(node));
	}

	boolean allows(InetAddress address, int port) {
		return this.entries.stream().anyMatch((entry) -> entry.allows(address, port));
	}

	/**
	 * Return the entries that are hosts, with the default port if they have none.
	 */
	List<NodeAddress> hosts() {
		return this.entries.stream().map(AllowedNode::node).filter(Objects::nonNull).toList();
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof AllowedNodes nodes && this.entries.equals(nodes.entries);
	}

	@Override
	public int hashCode() {
		return this.entries.hashCode();
	}

	/**
	 * Return the entries, separated by commas.
	 */
	@Override
	public String toString() {
		return this.entries.stream().map(AllowedNode::text).collect(Collectors.joining(","));
	}

}
