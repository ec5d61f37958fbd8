package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Accepts connections for a node and connects each client to it. A {@link Link} forwards
 * the data. When one side closes the connection, the other side is closed, too.
 *
 * @param <L> the type of the links
 */
public final class Relay<L extends Relay.Link> implements AutoCloseable {

	/** On a busy machine, clients connect faster than threads start. */
	private static final int BACKLOG = 4096;

	/**
	 * Starting a thread waits until it runs. On a busy machine, clients would give up and
	 * connect again faster than they are accepted.
	 */
	private static final Executor THREADS = Executors.newCachedThreadPool((task) -> {
		Thread thread = new Thread(task, "relay");
		thread.setDaemon(true);
		return thread;
	});

	private final ServerSocket listener;

	private final Supplier<InetSocketAddress> node;

	private final Supplier<L> links;

	private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

	/**
	 * Start to listen.
	 * @param listen the address to listen on; port 0 selects a free one
	 * @param node returns the address of the node, called for each connection
	 * @param links creates a link for each connection
	 * @throws IOException if it is not possible to listen on the address
	 */
	public Relay(InetSocketAddress listen, Supplier<InetSocketAddress> node, Supplier<L> links) throws IOException {
		// a driver remembers the cluster at an address, and the system may repeat a port
		int port = (listen.getPort() != 0) ? listen.getPort() : FreePort.next();
		this.listener = new ServerSocket(port, BACKLOG, listen.getAddress());
		this.node = node;
		this.links = links;
		start(this::accept);
	}

	/**
	 * Start to listen on a free port of the loopback interface.
	 * @param <L> the type of the links
	 * @param node the {@code host:port} on which the node listens
	 * @param links creates a link for each connection
	 * @return the relay
	 * @throws IOException if there is no free port
	 */
	public static <L extends Link> Relay<L> to(String node, Supplier<L> links) throws IOException {
		return new Relay<>(socketAddress("127.0.0.1:0"), () -> socketAddress(node), links);
	}

	/**
	 * Parse an address.
	 * @param address {@code host:port}
	 * @return the socket address
	 */
	public static InetSocketAddress socketAddress(String address) {
		int colon = address.lastIndexOf(':');
		return new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
	}

	/**
	 * Return the address of the relay.
	 * @return {@code host:port}
	 */
	public String address() {
		return this.listener.getInetAddress().getHostAddress() + ":" + port();
	}

	/**
	 * Return the port.
	 */
	public int port() {
		return this.listener.getLocalPort();
	}

	private void accept() throws IOException {
		while (true) {
			Connection connection = new Connection(this.listener.accept(), this.links.get());
			this.connections.add(connection);
			start(connection::serve);
		}
	}

	private static void start(Task task) {
		THREADS.execute(() -> {
			try {
				task.run();
			}
			catch (IOException ex) {
				// one side or the listener was closed, which the test notices by itself
			}
		});
	}

	/**
	 * Return the links of all open connections.
	 */
	public List<L> links() {
		return this.connections.stream().map((connection) -> connection.link).toList();
	}

	/**
	 * Close connections.
	 * @param which selects the connections by their links
	 */
	public void cut(Predicate<L> which) {
		List.copyOf(this.connections)
			.stream()
			.filter((connection) -> which.test(connection.link))
			.forEach(Connection::close);
	}

	@Override
	public void close() throws IOException {
		this.listener.close();
		cut((link) -> true);
	}

	/**
	 * Forwards the data of a connection, with a separate thread for each direction. By
	 * default, it changes nothing.
	 */
	public interface Link {

		/**
		 * Perform a handshake with the client, if necessary.
		 * @param client the accepted connection
		 * @return the connection to read from and write to
		 */
		default Socket accept(Socket client) throws IOException {
			return client;
		}

		/**
		 * Forward requests until the client closes the connection.
		 */
		default void forwardRequests(InputStream client, OutputStream node) throws IOException {
			client.transferTo(node);
		}

		/**
		 * Forward responses until the node closes the connection.
		 */
		default void forwardResponses(InputStream node, OutputStream client) throws IOException {
			node.transferTo(client);
		}

		/**
		 * Called after the connection was closed.
		 */
		default void closed() {
		}

	}

	/**
	 * A task of a thread.
	 */
	@FunctionalInterface
	private interface Task {

		void run() throws IOException;

	}

	/**
	 * A connection from a client through the relay to the node.
	 */
	private final class Connection {

		private final Socket accepted;

		private final Socket node = new Socket();

		private final L link;

		Connection(Socket accepted, L link) {
			this.accepted = accepted;
			this.link = link;
		}

		void serve() throws IOException {
			try {
				this.accepted.setTcpNoDelay(true);
				this.node.setTcpNoDelay(true);
				Socket client = this.link.accept(this.accepted);
				this.node.connect(Relay.this.node.get());
				start(() -> {
					try {
						this.link.forwardResponses(this.node.getInputStream(), client.getOutputStream());
					}
					finally {
						close();
					}
				});
				this.link.forwardRequests(client.getInputStream(), this.node.getOutputStream());
				client.close();
			}
			finally {
				close();
			}
		}

		void close() {
			if (Relay.this.connections.remove(this)) {
				try (this.accepted; this.node) {
					this.link.closed();
				}
				catch (IOException ex) {
					// both sockets are closed nevertheless
				}
			}
		}

	}

}
