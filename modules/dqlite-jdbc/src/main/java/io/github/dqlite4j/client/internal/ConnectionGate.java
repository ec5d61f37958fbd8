package io.github.dqlite4j.client.internal;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Holds back new connections to the cluster of an embedded node, before their timeouts
 * begin. Pools, migration tools and R2DBC all connect through the driver, so the starter
 * need not know which of them comes first.
 */
public final class ConnectionGate implements AutoCloseable {

	private static final List<ConnectionGate> gates = new CopyOnWriteArrayList<>();

	private final String node;

	private final Wait wait;

	private ConnectionGate(String node, Wait wait) {
		this.node = node;
		this.wait = wait;
	}

	/**
	 * Install a gate, until it is closed.
	 * @param node the address of the embedded node, which is the first in the URLs of its
	 * application
	 * @param wait runs on each connecting thread
	 */
	public static ConnectionGate install(String node, Wait wait) {
		ConnectionGate gate = new ConnectionGate(node, wait);
		gates.add(gate);
		return gate;
	}

	/**
	 * Wait at the gates of a node, if it has any.
	 * @throws IOException if the connection must not be opened
	 */
	public static void pass(String node) throws IOException {
		for (ConnectionGate gate : gates) {
			if (gate.node.equals(node)) {
				gate.wait.await();
			}
		}
	}

	@Override
	public void close() {
		gates.remove(this);
	}

	/**
	 * What a connection waits for.
	 */
	@FunctionalInterface
	public interface Wait {

		/**
		 * Return when the connection may be opened.
		 */
		void await() throws IOException;

	}

}
