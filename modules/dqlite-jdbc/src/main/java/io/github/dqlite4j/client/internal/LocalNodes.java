package io.github.dqlite4j.client.internal;

import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

/**
 * The nodes with a secret that run in this JVM. A client that has their secret reaches
 * them without TCP and TLS. Thread-safe.
 */
public final class LocalNodes {

	private static final List<Node> nodes = new CopyOnWriteArrayList<>();

	private LocalNodes() {
	}

	/**
	 * Offer a node to clients, once it has its port.
	 */
	public static void add(Node node) {
		nodes.add(node);
	}

	/**
	 * Send new connections to a node through TLS. Open ones go on.
	 */
	public static void remove(Node node) {
		nodes.remove(node);
	}

	/**
	 * Return the nodes that listen on a port, each on another IP address.
	 */
	public static List<Node> onPort(int port) {
		return nodes.stream().filter((node) -> node.port() == port).toList();
	}

	/**
	 * A node in this JVM.
	 */
	public interface Node {

		/**
		 * Return the TCP port on which the node listens.
		 */
		int port();

		/**
		 * Connect to the engine. Does not wait for it.
		 * @param host the IP address that the client wants to reach
		 * @param secret the client's secret, as its TLS options hold it
		 * @return a socket for plain text, or {@code null} if the client must use TLS
		 */
		@Nullable Socket connect(InetAddress host, Supplier<SSLContext> secret);

	}

}
