package io.github.dqlite4j.spring.boot.autoconfigure.container;

import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import org.jspecify.annotations.Nullable;

/**
 * A node in a container with the {@code dqlite4j/dqlite} image.
 */
final class ContainerNode {

	static final String IMAGE = "dqlite4j/dqlite";

	static final int PORT = 9001;

	private ContainerNode() {
	}

	/**
	 * Return the options for a connection through a mapped port. The driver connects only
	 * to this port, because the address that the node reports is only valid inside the
	 * container, and may belong to another node outside.
	 * @param host the host of the container
	 * @param port the mapped port
	 * @param variables the environment of the container, which has the secret of its node
	 * @return the options
	 */
	static ConnectionOptions connectionOptions(String host, int port,
			Map<String, ? extends @Nullable String> variables) {
		String secret = variables.get("DQLITE_SECRET");
		return ConnectionOptions.builder()
			.nodes(List.of(new NodeAddress(host, port)))
			.set(OptionKey.ALLOWED_NODES, "")
			.database("app")
			.build()
			.withSecret((secret != null) ? ClusterSecret.parse(secret) : null);
	}

}
