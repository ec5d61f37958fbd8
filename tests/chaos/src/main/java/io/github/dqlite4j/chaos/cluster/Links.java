package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.CuttingProxy;

/**
 * The network links to members behind proxies.
 */
public final class Links implements AutoCloseable {

	private final List<CuttingProxy> proxies = new ArrayList<>();

	private final Supplier<List<Long>> pids;

	/**
	 * Create links without proxies.
	 * @param pids returns the process of each member
	 */
	Links(Supplier<List<Long>> pids) {
		this.pids = pids;
	}

	/**
	 * Return the ID of a node. The first node creates the cluster with the ID 1.
	 */
	static long id(int member) {
		return member + 1L;
	}

	/**
	 * Start a proxy for a node.
	 * @param node the address of the node
	 * @return the address of the proxy
	 * @throws IOException if it can't be started
	 */
	String add(NodeAddress node) throws IOException {
		CuttingProxy proxy = new CuttingProxy(node.toString());
		this.proxies.add(proxy);
		return proxy.address();
	}

	/**
	 * Cut links. Data is dropped silently.
	 * @param pattern selects the links
	 */
	public void cut(Pattern pattern) {
		SocketOwner owner = new SocketOwner(this.pids.get());
		for (int i = 0; i < this.proxies.size(); i++) {
			int member = i;
			int to = NodeAddress.parse(this.proxies.get(i).address()).port();
			this.proxies.get(i).cutPorts((from) -> {
				int peer = owner.of(from, to);
				return (peer >= 0) ? pattern.isCut(member, peer) : pattern.isCutFromClients(member);
			});
		}
	}

	/**
	 * Let each open connection of this process break at one of its next requests, until
	 * the links are healed.
	 * @param breaks returns the plan for each connection
	 */
	public void breakClients(Supplier<CuttingProxy.Break> breaks) {
		SocketOwner owner = new SocketOwner(List.of(ProcessHandle.current().pid()));
		for (CuttingProxy proxy : this.proxies) {
			int to = NodeAddress.parse(proxy.address()).port();
			proxy.breakPorts((from) -> owner.of(from, to) >= 0, breaks);
		}
	}

	/**
	 * Return the number of connections of clients that were broken.
	 */
	public int broken() {
		return this.proxies.stream().mapToInt(CuttingProxy::broken).sum();
	}

	/**
	 * Return whether a request of a broken connection may still arrive.
	 */
	public boolean isHoldingRequests() {
		return this.proxies.stream().anyMatch(CuttingProxy::isHoldingRequests);
	}

	/**
	 * Restore all links. Connections that have lost data are closed.
	 */
	public void heal() {
		this.proxies.forEach(CuttingProxy::heal);
	}

	@Override
	public void close() throws IOException {
		for (CuttingProxy proxy : this.proxies) {
			proxy.close();
		}
	}

	/**
	 * Selects the links to cut.
	 */
	public interface Pattern {

		/**
		 * Return whether the link between two members is cut.
		 * @param one the number of the first member
		 * @param other the number of the second member
		 */
		boolean isCut(int one, int other);

		/**
		 * Return whether the links between a member and the clients are cut.
		 * @param member its number
		 */
		boolean isCutFromClients(int member);

	}

}
