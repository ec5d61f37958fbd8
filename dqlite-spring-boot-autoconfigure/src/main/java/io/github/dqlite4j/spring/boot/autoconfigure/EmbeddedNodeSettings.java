package io.github.dqlite4j.spring.boot.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.restore.RestoreSource;
import io.github.dqlite4j.node.internal.store.NodeStore;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNode;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNodeBuilder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.StringUtils;

/**
 * Settings of an embedded node. Contexts with equal settings share one node.
 *
 * @param node the settings of the node, with the data directory returned by
 * {@link #realPath(Path)}
 * @param engine the engine, or {@code null} to use what this machine can run
 * @param isolation whether the node runs in a separate process
 * @param tls the TLS settings, or {@code null} for plain text
 * @param store how the archive is reached
 * @param secret the secret of the cluster, if any
 */
record EmbeddedNodeSettings(NodeOptions node, @Nullable NodeEngine engine, NodeIsolation isolation,
		@Nullable BundleTls tls, StoreAccess store, @Nullable ClusterSecret secret) {

	private static final Logger logger = LoggerFactory.getLogger(EmbeddedNodeSettings.class);

	static EmbeddedNodeSettings of(DqliteNodeProperties properties, @Nullable BundleTls tls) {
		NodeOptions node = NodeOptions.of(realPath(dataDirectory(properties.getDataDir())));
		for (NodeKey key : NodeKey.values()) {
			String value = Objects.toString(property(properties, key), "");
			if (StringUtils.hasText(value)) {
				node = node.with(key, value);
			}
		}
		return new EmbeddedNodeSettings(node, properties.getEngine(), properties.getIsolation(), tls, StoreAccess.NONE,
				null);
	}

	/**
	 * Add what only the application knows.
	 * @param access how the archive is reached
	 * @param database the database to which a backup file is restored
	 * @return the settings
	 */
	EmbeddedNodeSettings with(StoreAccess access, String database) {
		String restore = RestoreSource.forDatabase(this.node.get(NodeKey.RESTORE), database);
		return new EmbeddedNodeSettings(restore.isEmpty() ? this.node : this.node.with(NodeKey.RESTORE, restore),
				this.engine, this.isolation, this.tls, access, this.secret);
	}

	EmbeddedNodeSettings withSecret(@Nullable ClusterSecret secret) {
		return new EmbeddedNodeSettings(this.node, this.engine, this.isolation, this.tls, this.store, secret);
	}

	@Nullable TlsOptions tlsOptions() {
		TlsOptions certificates = (this.tls != null) ? this.tls.options() : null;
		return (this.secret != null) ? this.secret.forNode(certificates) : certificates;
	}

	private static @Nullable Object property(DqliteNodeProperties properties, NodeKey key) {
		return switch (key) {
			case ADDRESS -> properties.getAddress();
			case BIND -> properties.getBind();
			case JOIN -> String.join(",", properties.getJoin());
			case JOIN_TIMEOUT -> properties.getJoinTimeout();
			case NETWORK_LATENCY -> properties.getNetworkLatency();
			case SNAPSHOT_THRESHOLD -> properties.getSnapshotThreshold();
			case SNAPSHOT_TRAILING -> properties.getSnapshotTrailing();
			case VOTERS -> properties.getVoters();
			case STANDBYS -> properties.getStandbys();
			case FAILURE_DOMAIN -> properties.getFailureDomain();
			case WEIGHT -> properties.getWeight();
			case ROLES_INTERVAL -> properties.getRolesInterval();
			case DISK_RESERVE -> properties.getDiskReserve();
			case LIBRARY -> properties.getLibrary();
			case MAX_CONNECTIONS -> properties.getMaxConnections();
			case MEMORY -> properties.getMemory();
			case STATEMENT_MEMORY -> properties.getStatementMemory();
			case TRANSACTION_SIZE -> properties.ifSet(key.key(), properties.getTransactionSize());
			case LOG_SIZE -> properties.ifSet(key.key(), properties.getLogSize());
			case IDLE_TRANSACTION_TIMEOUT -> properties.getIdleTransactionTimeout();
			case READER_BACKLOG -> properties.ifSet(key.key(), properties.getReaderBacklog());
			case KEEPALIVE -> properties.getKeepalive();
			case LOST_WRITER_TIMEOUT -> properties.getLostWriterTimeout();
			case ARCHIVE -> properties.getArchive();
			case ARCHIVE_INTERVAL -> properties.getArchiveInterval();
			case ARCHIVE_RETENTION -> properties.getArchiveRetention();
			case ARCHIVE_READ_ONLY -> properties.isArchiveReadOnly();
			case DISPOSABLE -> properties.isDisposable();
			case RESTORE -> properties.getRestore();
			case ARCHIVE_SPOOL -> properties.getArchiveSpool();
		};
	}

	/**
	 * Rejects values that would silently become a directory below the working directory.
	 */
	private static Path dataDirectory(String value) {
		String remedy = value.equals("~") || value.startsWith("~/") ? "Write ${user.home}" + value.substring(1) + "."
				: value.startsWith("file:") || value.startsWith("classpath:") ? "Write the path without the prefix."
						: null;
		if (remedy != null) {
			throw new DqliteConfigurationException(
					DatabaseSelection.NODE + ".data-dir is " + value + ", but '~' and URLs are not supported here.",
					remedy);
		}
		return Path.of(StringUtils.hasText(value) ? value : DqliteNodeProperties.DEFAULT_DATA_DIR);
	}

	/**
	 * Resolve a directory to a unique path, whether it exists or not. Creates nothing.
	 * @param directory a directory
	 * @return an absolute path, free of symbolic links as far as it exists
	 */
	static Path realPath(Path directory) {
		Path path = directory.toAbsolutePath().normalize();
		for (Path existing = path; existing != null; existing = existing.getParent()) {
			if (Files.exists(existing)) {
				try {
					return existing.toRealPath().resolve(existing.relativize(path)).normalize();
				}
				catch (IOException ex) {
					// not readable: the node reports this when it starts
					return path;
				}
			}
		}
		return path;
	}

	/**
	 * Describe the settings by the names of their properties.
	 * @return a text for messages
	 */
	String describe() {
		return "[" + this.node + ", engine: " + ((this.engine != null) ? this.engine : "default") + ", isolation: "
				+ this.isolation + ", ssl.bundle: " + ((this.tls != null) ? this.tls.bundle() : "none")
				+ ((this.secret != null) ? ", secret: " + this.secret : "")
				+ (this.store.equals(StoreAccess.NONE) ? "" : ", s3: " + this.store) + "]";
	}

	/**
	 * Start the node.
	 * @return the running node
	 * @throws NodeStartException if it can't be started
	 * @throws DqliteConfigurationException if a setting is not valid
	 */
	StartedNode start() throws NodeStartException {
		Path directory = this.node.dataDirectory();
		boolean hadDevelopmentNode = DataDirectory.holdsDevelopmentNode(directory);
		StartedNode started = startOnAnyEngine();
		if (!hadDevelopmentNode && DataDirectory.holdsDevelopmentNode(directory)) {
			logger.info("Created a new development database in {}", directory);
		}
		return started;
	}

	private StartedNode startOnAnyEngine() throws NodeStartException {
		DevelopmentNodeStart development = new DevelopmentNodeStart(this);
		if (this.engine == NodeEngine.DEVELOPMENT) {
			return development.chosen();
		}
		try {
			return startOnEngine();
		}
		catch (NodeStartException ex) {
			if (!development.isFor(ex)) {
				throw ex;
			}
			return development.insteadOfEngine(ex);
		}
	}

	private StartedNode startOnEngine() throws NodeStartException {
		NodeStore archive = this.store.open(this.node.get(NodeKey.ARCHIVE));
		StartedNode started = null;
		try {
			started = (this.isolation == NodeIsolation.PROCESS)
					? StartedNode.of(isolated().archiveStore(archive.store()).start())
					: StartedNode.of(inProcess().archiveStore(archive.store()).start());
			return new StartedNode(started.node(), started.status(), archive);
		}
		catch (IllegalArgumentException ex) {
			throw new DqliteConfigurationException(
					"The settings under " + DatabaseSelection.NODE + " can't be used: " + ex.getMessage() + ".",
					"Correct the setting.", ex);
		}
		finally {
			if (started == null) {
				archive.close();
			}
		}
	}

	private DqliteNode.Builder inProcess() {
		return DqliteNode.builder(this.node)
			.tls(tlsOptions())
			// the context stops the node after its users
			.stopAtExit(false);
	}

	private SupervisedNodeBuilder isolated() {
		return SupervisedNode.builder(this.node)
			.tls((this.tls != null) ? this.tls.context() : null)
			.secret(this.secret);
	}

}
