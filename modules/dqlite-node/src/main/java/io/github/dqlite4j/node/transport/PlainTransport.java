package io.github.dqlite4j.node.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;

/**
 * Connections in plain text. The engine listens and connects by itself.
 */
public final class PlainTransport implements Transport {

	@Override
	public NodeEndpoint endpointOf(NodeAddress node) throws IOException {
		return TcpAddress.of(node);
	}

	@Override
	public ClusterAdministration administration(List<NodeAddress> nodes, Duration timeout) {
		return new ClusterAdministration(nodes, timeout);
	}

	@Override
	public EngineAddress engineAddress(TcpAddress bind) {
		return bind;
	}

}
