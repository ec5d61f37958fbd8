package io.github.dqlite4j.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.directory.NodeIdentity.State;
import io.github.dqlite4j.node.internal.disk.DiskReserve;
import io.github.dqlite4j.node.internal.disk.OwnerOnly;
import io.github.dqlite4j.node.internal.engine.Engine;
import io.github.dqlite4j.node.internal.engine.LibC;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.engine.NativeNode.NativeException;
import io.github.dqlite4j.node.internal.memory.ConnectionBudget;
import io.github.dqlite4j.node.internal.memory.Hosting;
import io.github.dqlite4j.node.internal.memory.MemoryBudget;
import io.github.dqlite4j.node.internal.transport.EngineAddress;
import io.github.dqlite4j.node.internal.transport.PasswordFile;
import io.github.dqlite4j.node.internal.transport.PeerDialer;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.node.internal.transport.TlsTransport;
import io.github.dqlite4j.node.internal.transport.Transport;

/**
 * Creates and starts nodes of the engine. Cleans up if the start fails.
 */
final class NodeLauncher {

	private static final Logger logger = LoggerFactory.getLogger(NodeLauncher.class);

	/**
	 * How long the engine lets a write wait for its turn if its client names no time.
	 * Drivers with a longer timeout ask again.
	 */
	private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(2);

	private static final long STATEMENT_MEMORY = 512L * 1024 * 1024;

	/**
	 * The sort for an index can be larger than the rows of its table.
	 */
	private static final long STATEMENT_MEMORY_PER_BYTE = 2;

	private final Engine engine;

	private final NodeOptions settings;

	private final Transport transport;

	NodeLauncher(Engine engine, NodeOptions settings, Transport transport) {
		this.engine = engine;
		this.settings = settings.withMemoryOf(Hosting.EMBEDDED);
		this.transport = transport;
	}

	Transport transport() {
		return this.transport;
	}

	/**
	 * Start a node.
	 * @param directory its directory
	 * @param identity its id and address
	 * @param listen where the engine listens
	 * @return the running node
	 * @throws NodeStartException if the engine fails to start it
	 */
	NativeNode launch(Path directory, NodeIdentity identity, EngineAddress listen) throws NodeStartException {
		OwnerOnly.closeDataDirectory(directory);
		try {
			NativeNode node = NativeNode.create(this.engine, identity.id(), identity.address(), directory);
			boolean running = false;
			try {
				node.setNetworkLatency(this.settings.time(NodeKey.NETWORK_LATENCY));
				node.setSnapshotParameters(this.settings.count(NodeKey.SNAPSHOT_THRESHOLD),
						this.settings.count(NodeKey.SNAPSHOT_TRAILING));
				node.setBusyTimeout(BUSY_TIMEOUT);
				node.refuseDamagedFiles();
				setLimits(node);
				limitConnections(node);
				setCluster(node, directory, identity);
				node.setFailureDomain(this.settings.failureDomainNumber());
				prepareConnections(node, directory, listen);
				bind(node, listen);
				node.start();
				running = true;
				return node;
			}
			finally {
				if (!running) {
					node.close();
				}
			}
		}
		catch (NativeException ex) {
			throw failure(ex, directory, identity);
		}
	}

	private void prepareConnections(NativeNode node, Path directory, EngineAddress listen)
			throws NodeStartException, NativeException {
		this.transport.serve(node);
		Transport.Dialer dialer = this.transport.dialer();
		// nothing is asked of the system if TLS decides about all connections
		boolean usersAreNamed = dialer == null && node.knowsSocketOwners()
				&& !PasswordFile.isNeededFor(Integer.toUnsignedLong(LibC.INSTANCE.geteuid()));
		if (listen instanceof TcpAddress address) {
			this.transport.restrictUsers(node, directory, address, usersAreNamed);
		}
		node.connectBy(new PeerDialer(dialer, usersAreNamed));
	}

	/**
	 * A node that is about to join takes no data from a cluster that still lists its
	 * address. One that founds a cluster has the newest log format from its first
	 * request.
	 */
	private static void setCluster(NativeNode node, Path directory, NodeIdentity identity) throws NativeException {
		ClusterIdentity cluster = new ClusterFile(directory).identity();
		if (cluster == null && identity.state() == State.CREATED && identity.id() != NodeIdentity.FOUNDER) {
			node.awaitCluster();
		}
		else {
			node.setCluster(cluster);
		}
		if (cluster != null && identity.state() == State.CREATED && identity.id() == NodeIdentity.FOUNDER) {
			node.setLimit("founding-log-format", LogFormat.BUNDLED);
		}
	}

	private void setLimits(NativeNode node) throws NativeException {
		boolean automatic = this.settings.get(NodeKey.STATEMENT_MEMORY).isEmpty();
		node.setLimit(NodeKey.STATEMENT_MEMORY.key(),
				automatic ? STATEMENT_MEMORY : this.settings.number(NodeKey.STATEMENT_MEMORY));
		node.setLimit("statement-memory-per-byte", automatic ? STATEMENT_MEMORY_PER_BYTE : 0);
		node.setLimit("processors", Runtime.getRuntime().availableProcessors());
		// off in a new node of the engine, as dqlite's own tests expect
		node.setLimit("shared-commit", 1);
		MemoryBudget memory = this.settings.memory();
		if (memory.bytes() != 0) {
			logger.info("The dqlite node in {} has a memory budget of {}", this.settings.dataDirectory(),
					this.settings.get(NodeKey.MEMORY));
		}
		node.setLimit(NodeKey.TRANSACTION_SIZE.key(), this.settings.number(NodeKey.TRANSACTION_SIZE));
		node.setLimit("workspace", memory.workspace());
		node.setLimit("container-memory", Hosting.containerMemory());
		node.setLimit("transaction-size-is-default", this.settings.isFixed(NodeKey.TRANSACTION_SIZE) ? 0 : 1);
		long reserve = this.settings.number(NodeKey.DISK_RESERVE);
		node.setLimit(NodeKey.DISK_RESERVE.key(), (reserve > 0) ? Math.max(reserve, DiskReserve.SMALLEST) : 0);
		setSize(node, NodeKey.LOG_SIZE, memory.logSize());
		setSize(node, NodeKey.READER_BACKLOG, memory.readerBacklog());
		node.setLimit("reader-backlog-is-default", this.settings.isFixed(NodeKey.READER_BACKLOG) ? 0 : 1);
		for (NodeKey time : List.of(NodeKey.IDLE_TRANSACTION_TIMEOUT, NodeKey.KEEPALIVE, NodeKey.LOST_WRITER_TIMEOUT)) {
			node.setLimit(time.key(), this.settings.time(time).toMillis());
		}
	}

	private void setSize(NativeNode node, NodeKey key, long byDefault) throws NativeException {
		node.setLimit(key.key(), this.settings.isFixed(key) ? this.settings.number(key) : byDefault);
	}

	private void limitConnections(NativeNode node) {
		ConnectionBudget budget = ConnectionBudget.read(Path.of("/"), this.settings.memory().connections());
		node.setMaxConnections(
				this.settings.isFixed(NodeKey.MAX_CONNECTIONS) ? this.settings.count(NodeKey.MAX_CONNECTIONS)
						: budget.maxConnections(this.transport instanceof TlsTransport));
		this.transport.limitClients(budget.handshakes(), this.settings.time(NodeKey.KEEPALIVE));
	}

	private void bind(NativeNode node, EngineAddress listen) throws NodeStartException {
		if (!node.bind(listen.toString())) {
			throw listen.refused(this.engine);
		}
	}

	private NodeStartException failure(NativeException ex, Path directory, NodeIdentity identity) {
		String remedy = "Check the free space and the file system of the directory.";
		if (identity.state() == State.MEMBER) {
			remedy += " 'dqlite status' checks its files. If other nodes have the data, remove this one from the"
					+ " cluster and let it join again with an empty directory.";
		}
		return new NodeStartException(Reason.ENGINE_FAILED, "The dqlite node " + identity.displayId() + " in "
				+ directory + " cannot start at " + identity.address() + ". " + ex.getMessage() + ".", remedy, ex);
	}

}
