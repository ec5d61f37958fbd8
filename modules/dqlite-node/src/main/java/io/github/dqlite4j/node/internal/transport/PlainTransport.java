package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connections in plain text. The engine listens and connects by itself.
 */
public final class PlainTransport implements Transport {

	/** The manual gives this name. */
	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.node.transport.PlainTransport");

	/**
	 * Create the transport of a node that was told {@code plain}.
	 * @return a transport that admits whoever reaches the port
	 */
	public static PlainTransport forEverybody() {
		return new PlainTransport();
	}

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

	@Override
	public void open(TcpAddress bind) {
		if (!bind.host().isLoopbackAddress()) {
			logger
				.warn("The dqlite node listens on {} without TLS. dqlite has no users or passwords: anyone who reaches"
						+ " this port can read and change all data. Set a secret (spring.datasource.dqlite.secret, or"
						+ " DQLITE_SECRET), configure certificates (spring.datasource.dqlite.node.ssl.bundle,"
						+ " or --ssl-cert, --ssl-key and --ssl-root-cert), or let a firewall admit only the other nodes and"
						+ " your applications", bind);
		}
	}

}
