package io.github.dqlite4j.development;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.internal.Build;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.libraries.NativeDependency;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteJDBCLoader;

/**
 * Replaces a dqlite node for development and tests, also where the engine is not
 * available, such as on macOS and Windows. Supports the same protocol and stores the data
 * in SQLite files. It is always the only member of its cluster and does not replicate
 * data. Thread-safe.
 */
public final class DevelopmentNode implements RunningNode {

	private static final Logger logger = LoggerFactory.getLogger(DevelopmentNode.class);

	/** A free port on the loopback interface. */
	private static final String ANY = "127.0.0.1:0";

	private static final int BACKLOG = 128;

	private final DataDirectory directory;

	private final BackgroundTask accepting = new BackgroundTask("dqlite-development-node");

	private final ServerSocket listener;

	private final Admission admission;

	private final String address;

	private final boolean hasForms;

	private final Set<ClientConnection> connections = ConcurrentHashMap.newKeySet();

	private DevelopmentNode(DataDirectory directory, ServerSocket listener, Admission admission, String address,
			boolean hasForms) {
		this.hasForms = hasForms;
		this.directory = directory;
		this.listener = listener;
		this.admission = admission;
		this.address = address;
	}

	/**
	 * Start a node on a free port of the loopback interface.
	 * @param dataDirectory the directory for the databases; created if necessary, never
	 * shared between nodes
	 * @return the running node
	 * @throws NodeStartException if it cannot be started
	 */
	public static DevelopmentNode start(Path dataDirectory) throws NodeStartException {
		return start(dataDirectory, null, null);
	}

	/**
	 * Start a node that admits only its own user and root.
	 * @param dataDirectory the directory for the databases; created if necessary, never
	 * shared between nodes
	 * @param address the {@code host:port} at which clients reach the node, or
	 * {@code null} for a free port on the loopback interface
	 * @param bind the {@code host:port} on which the node listens, or {@code null} for
	 * the address
	 * @return the running node
	 * @throws NodeStartException if it cannot be started
	 */
	public static DevelopmentNode start(Path dataDirectory, @Nullable String address, @Nullable String bind)
			throws NodeStartException {
		return start(dataDirectory, address, bind, false);
	}

	/**
	 * Start a node, which may be open to everybody.
	 * @param dataDirectory the directory for the databases; created if necessary, never
	 * shared between nodes
	 * @param address the {@code host:port} at which clients reach the node, or
	 * {@code null} for a free port on the loopback interface
	 * @param bind the {@code host:port} on which the node listens, or {@code null} for
	 * the address
	 * @param admitsEverybody whether it admits other users, and may listen beyond
	 * loopback
	 * @return the running node
	 * @throws NodeStartException if it cannot be started
	 */
	public static DevelopmentNode start(Path dataDirectory, @Nullable String address, @Nullable String bind,
			boolean admitsEverybody) throws NodeStartException {
		return start(dataDirectory, address, bind, admitsEverybody, true);
	}

	/**
	 * Start a node whose clients store definitions as for another engine, so that such an
	 * engine can take its backup.
	 * @param dataDirectory an empty directory
	 * @return the running node
	 * @throws NodeStartException if it cannot be started
	 */
	public static DevelopmentNode startWithoutForms(Path dataDirectory) throws NodeStartException {
		return start(dataDirectory, null, null, false, false);
	}

	private static DevelopmentNode start(Path dataDirectory, @Nullable String address, @Nullable String bind,
			boolean admitsEverybody, boolean hasForms) throws NodeStartException {
		ServerSocket listener = listen(Objects.requireNonNullElse(bind, Objects.requireNonNullElse(address, ANY)),
				admitsEverybody);
		DataDirectory directory = null;
		boolean started = false;
		try {
			NativeDependency.SQLITE_JDBC.load(dataDirectory, SQLiteJDBCLoader::initialize);
			directory = DataDirectory.open(dataDirectory);
			Admission admission = admitsEverybody ? Admission.ofEverybody()
					: Admission.ofOwnUser(directory.path(), (InetSocketAddress) listener.getLocalSocketAddress());
			DevelopmentNode node = new DevelopmentNode(directory, listener, admission,
					(address != null) ? address : "127.0.0.1:" + listener.getLocalPort(), hasForms);
			node.accepting.thread(node::accept).start();
			started = true;
			logger.info("Started {}, built from commit {}", node, Build.commit());
			return node;
		}
		finally {
			if (!started) {
				close(listener);
				if (directory != null) {
					directory.close();
				}
			}
		}
	}

	private static ServerSocket listen(String address, boolean admitsEverybody) throws NodeStartException {
		int colon = address.lastIndexOf(':');
		try {
			if (colon < 1) {
				throw new IllegalArgumentException("it is not host:port");
			}
			InetAddress host = InetAddress.getByName(address.substring(0, colon));
			if (!admitsEverybody && !host.isLoopbackAddress()) {
				throw new NodeStartException(Reason.ADDRESS_NOT_USABLE,
						"The development node would listen on " + address + ", so anyone who reaches that port could"
								+ " read and change all data. It can't have a secret. Nothing was changed.",
						"Set a loopback address, such as 127.0.0.1:9001, or omit the address. To leave it open to"
								+ " everybody, set spring.datasource.dqlite.secret=plain.");
			}
			return new ServerSocket(Integer.parseInt(address.substring(colon + 1)), BACKLOG, host);
		}
		catch (NodeStartException ex) {
			throw ex;
		}
		catch (IOException | IllegalArgumentException ex) {
			throw new NodeStartException(Reason.ADDRESS_NOT_USABLE,
					"A node cannot listen on '" + address + "': " + ex.getMessage() + ".",
					"Set a host name or IP address of this machine and a free port, such as 127.0.0.1:9001, or omit the"
							+ " address.",
					ex);
		}
	}

	private void accept() {
		long id = 0;
		while (!this.listener.isClosed()) {
			try {
				Socket socket = this.listener.accept();
				ClientConnection connection = new ClientConnection(++id, socket, this.admission, this.directory,
						this.address, this.connections, this.hasForms);
				this.connections.add(connection);
				if (this.listener.isClosed()) {
					connection.close();
				}
				connection.start();
			}
			catch (IOException ex) {
				logger.debug("Could not accept a connection at {}", this.address, ex);
			}
		}
	}

	@Override
	public long id() {
		return ClientConnection.NODE_ID;
	}

	@Override
	public String address() {
		return this.address;
	}

	@Override
	public Path dataDirectory() {
		return this.directory.path();
	}

	@Override
	public String engineVersion() {
		return "development node (SQLite JDBC " + SQLiteJDBCLoader.getVersion() + ")";
	}

	/**
	 * Does nothing, because there is no other node that could accept the writes.
	 */
	@Override
	public void holdBackWritersOf(String name) {
	}

	/**
	 * Stop the node: close the connections, roll back their transactions and release the
	 * data directory. Does nothing if the node is already closed.
	 */
	@Override
	public void close() {
		this.accepting.close();
		if (this.listener.isClosed()) {
			return;
		}
		close(this.listener);
		this.connections.forEach(ClientConnection::close);
		this.connections.forEach(ClientConnection::awaitEnd);
		this.admission.close();
		this.directory.close();
		logger.info("Stopped {}", this);
	}

	private static void close(ServerSocket listener) {
		try {
			listener.close();
		}
		catch (IOException ex) {
			logger.warn("The port {} cannot be released", listener.getLocalPort(), ex);
		}
	}

	@Override
	public String toString() {
		return "development node at " + this.address + " in " + dataDirectory();
	}

}
