package io.github.dqlite4j.testing;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.BareNodeMain;
import io.github.dqlite4j.protocol.NodeRole;

/**
 * A cluster whose nodes are only reachable through proxies, for clients and for each
 * other, so that they can be isolated.
 */
public final class ProxiedCluster implements AutoCloseable {

	private final List<CuttingProxy> proxies = new ArrayList<>();

	private final ClusterProcesses cluster = new ClusterProcesses();

	/**
	 * Start the nodes.
	 * @param nodes starts and stops them
	 * @param size the number of nodes
	 */
	public ProxiedCluster(Nodes nodes, int size) throws IOException, EngineException {
		for (int i = 0; i < size; i++) {
			NodeAddress listen = new NodeAddress("127.0.0.1", FreePort.next());
			CuttingProxy proxy = new CuttingProxy(listen.toString());
			this.proxies.add(proxy);
			this.cluster.add(nodes.launch(BareNodeMain.PROGRAM, "--id", Long.toString(id(i)), "--address",
					proxy.address(), "--listen", listen.toString()));
		}
		this.cluster.forEach(NodeProcess::awaitReady);
		ClusterAdministration administration = new ClusterAdministration(
				NodeAddress.parseList(this.cluster.get(0).address()), Duration.ofSeconds(30));
		for (int i = 1; i < size; i++) {
			administration.add(id(i), NodeAddress.parse(this.cluster.get(i).address()));
			administration.assign(id(i), NodeRole.VOTER);
		}
	}

	/**
	 * The first node creates the cluster and has the ID 1.
	 */
	private static long id(int index) {
		return index + 1L;
	}

	public ClusterProcesses cluster() {
		return this.cluster;
	}

	/**
	 * Return the proxy in front of a node.
	 */
	public CuttingProxy proxyOf(NodeProcess node) {
		return this.proxies.get(this.cluster.indexOf(node));
	}

	/**
	 * Isolate a node from clients and from the other nodes.
	 */
	public void isolate(NodeProcess node) {
		proxyOf(node).cut();
		hideFromOthers(node);
	}

	/**
	 * Isolate a node from the other nodes, while clients still reach it.
	 */
	public void isolateFromNodes(NodeProcess node) {
		proxyOf(node).cutFrom((peer) -> peer != 0);
		hideFromOthers(node);
	}

	private void hideFromOthers(NodeProcess node) {
		long id = id(this.cluster.indexOf(node));
		this.cluster.others(node).forEach((other) -> proxyOf(other).cutFrom(id));
	}

	/**
	 * Reconnect all nodes.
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

}
