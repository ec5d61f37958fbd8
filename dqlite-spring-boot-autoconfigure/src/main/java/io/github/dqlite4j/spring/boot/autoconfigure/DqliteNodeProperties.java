package io.github.dqlite4j.spring.boot.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

/**
 * Properties under {@code spring.datasource.dqlite.node}, for the embedded node. No node
 * runs if the application connects to a URL or to nodes. Then "address" and "join" are
 * rejected, and the other properties have no effect, so that a test only has to set a
 * URL.
 */
public class DqliteNodeProperties {

	static final String DEFAULT_DATA_DIR = "data";

	/**
	 * Address as "host:port" at which other nodes and clients reach the node. Stored with
	 * the data, so only the single member of a cluster can change it. When not set, a
	 * free port on the loopback interface is used.
	 */
	private @Nullable String address;

	/**
	 * Address as "host:port" where the node listens, if it differs from what "address"
	 * resolves to, such as "0.0.0.0:9001".
	 */
	private @Nullable String bind;

	/**
	 * Comma-separated list of "host:port" addresses of the other nodes. May include the
	 * node's own address. A node without data joins their cluster. If none of the nodes
	 * has data and all are running, the one with the lowest address creates the cluster.
	 * When not set, the node creates a cluster of its own, which others can only join on
	 * loopback.
	 */
	private List<String> join = new ArrayList<>();

	/**
	 * Maximum time to wait for the node to join its cluster.
	 */
	private Duration joinTimeout = Duration.ofMinutes(1);

	/**
	 * Maximum time that a starting application waits for the cluster of its node to have
	 * a leader, as after a power cut. Only applies if the start uses the database. 0
	 * turns the wait off.
	 */
	private Duration quorumTimeout = Duration.ofHours(1);

	/**
	 * Data directory of the node. Created when missing. Every node needs its own. Must be
	 * set for a new node that has "join" or listens beyond loopback.
	 */
	// not a Path, because Spring would look it up on the class path first
	private String dataDir = DEFAULT_DATA_DIR;

	private boolean hasDataDir;

	/**
	 * Whether the data may be lost, as in a test. Otherwise a node that listens beyond
	 * loopback, or a packaged application on a cloud platform, creates no database on
	 * tmpfs or in a container's layer.
	 */
	private boolean disposable;

	/**
	 * Expected network latency between nodes. Determines the election timeout. Must be
	 * the same on all nodes.
	 */
	private Duration networkLatency = Duration.ofMillis(30);

	/**
	 * Number of log entries after which the node takes a snapshot. It waits longer while
	 * the log is smaller than an eighth of the last snapshot.
	 */
	private int snapshotThreshold = 512;

	/**
	 * Number of log entries to keep after a snapshot, for nodes that have fallen behind.
	 */
	private int snapshotTrailing = 1024;

	/**
	 * Number of voters. Must be odd and should be the same on all nodes.
	 */
	private int voters = 3;

	/**
	 * Number of standbys. A standby has all data and can replace a voter at once. Should
	 * be the same on all nodes.
	 */
	private int standbys = 3;

	/**
	 * Name or number of the node's failure domain, such as a rack or a zone. Voters are
	 * spread over failure domains.
	 */
	private @Nullable String failureDomain;

	/**
	 * Weight of the node. Nodes with a lower weight are preferred as voters.
	 */
	private long weight;

	/**
	 * How often the leader checks whether nodes have failed or returned, and reassigns
	 * their roles.
	 */
	private Duration rolesInterval = Duration.ofSeconds(30);

	/**
	 * Disk space to reserve in the data directory. When the remaining free space falls
	 * below half of this size, the reserve is released and the node stops until twice
	 * this size is free. Zero disables the reserve.
	 */
	private DataSize diskReserve = DataSize.ofMegabytes(64);

	/**
	 * The sizes that were set, of those whose default follows the memory.
	 */
	private final Set<String> setSizes = new HashSet<>();

	/**
	 * Memory that the node may use outside the Java heap. The data may take a quarter to
	 * a third of it. When not set, the memory of the container or machine, less what the
	 * JVM needs. Zero lifts the limit.
	 */
	private @Nullable DataSize memory;

	/**
	 * Number of connections that the clients of all instances may have open together.
	 * When not set, as many as the memory and the process's limits of open files and
	 * threads allow. Zero lifts the limit.
	 */
	private @Nullable Integer maxConnections;

	/**
	 * Memory that the running statements may take together, and the size of each of their
	 * temporary files. A statement that needs more fails. When not set, 512MB plus twice
	 * the size of the database, with less in memory if that is small. Zero lifts the
	 * limit.
	 */
	private @Nullable DataSize statementMemory;

	/**
	 * Size of the pages that one transaction may change. The default only holds while a
	 * transaction must fit in memory, as during an upgrade, and is less if memory is
	 * small. Zero means the most that is possible.
	 */
	private DataSize transactionSize = DataSize.ofGigabytes(1);

	/**
	 * Size of the log at which the node takes a snapshot and drops older entries. The
	 * default is less if memory is small. Zero lifts the limit.
	 */
	private DataSize logSize = DataSize.ofMegabytes(256);

	/**
	 * Time after which a transaction is rolled back if its client is silent and other
	 * writers wait. Migrations are exempt. Zero lifts the limit.
	 */
	private Duration idleTransactionTimeout = Duration.ofSeconds(30);

	/**
	 * Size of later changes after which an open read is ended. The default rises to a
	 * third of the disk. Zero lifts the limit.
	 */
	private DataSize readerBacklog = DataSize.ofMegabytes(256);

	/**
	 * Time after which the connection to the machine of a client is closed if the machine
	 * does not respond. Zero lifts the limit.
	 */
	private Duration keepalive = Duration.ofSeconds(30);

	/**
	 * Time after which a transaction is rolled back if the machine of its client does not
	 * respond and other writers wait. Zero lifts the limit.
	 */
	private Duration lostWriterTimeout = Duration.ofSeconds(2);

	/**
	 * URL at which all commits are archived, such as file:/mnt/archive or
	 * s3://bucket/folder. The same for all nodes.
	 */
	private @Nullable String archive;

	/**
	 * How long the leader gathers commits before it sends them to the archive.
	 */
	private Duration archiveInterval = Duration.ofSeconds(2);

	/**
	 * How far back the archive reaches at least. Zero deletes nothing.
	 */
	private Duration archiveRetention = Duration.ofDays(7);

	/**
	 * Size of the log that the node keeps on its disk while the archive lacks it. Beyond
	 * this size, the archive gets a gap.
	 */
	private DataSize archiveSpool = DataSize.ofGigabytes(1);

	/**
	 * Whether the node only restores from the archive and never writes to it, as for a
	 * copy of production.
	 */
	private boolean archiveReadOnly;

	/**
	 * Data with which a new cluster starts: "latest" or a time from the archive, or a
	 * backup file. No effect on a node that has data or joins a cluster.
	 */
	private @Nullable String restore;

	@NestedConfigurationProperty
	private final DqliteS3Properties s3 = new DqliteS3Properties();

	/**
	 * Path of a shared library that is built from the engine's sources of this release.
	 * When not set, the library in dqlite-native is used.
	 */
	private @Nullable String library;

	/**
	 * Engine of the node: "dqlite", or "development" for a node without replication that
	 * runs on every platform. When not set, dqlite is used if it can be loaded, and
	 * otherwise the development node if its module is present.
	 */
	private @Nullable NodeEngine engine;

	/**
	 * Whether the node runs inside the process of the application or in a separate
	 * process. A separate process is restarted when it fails, so that a crash of the
	 * engine does not stop the application.
	 */
	private NodeIsolation isolation = NodeIsolation.IN_PROCESS;

	@NestedConfigurationProperty
	private final DqliteSslProperties ssl = new DqliteSslProperties();

	public @Nullable String getAddress() {
		return this.address;
	}

	public void setAddress(@Nullable String address) {
		this.address = address;
	}

	public @Nullable String getBind() {
		return this.bind;
	}

	public void setBind(@Nullable String bind) {
		this.bind = bind;
	}

	public List<String> getJoin() {
		return this.join;
	}

	public void setJoin(List<String> join) {
		this.join = join;
	}

	public Duration getJoinTimeout() {
		return this.joinTimeout;
	}

	public void setJoinTimeout(Duration joinTimeout) {
		this.joinTimeout = joinTimeout;
	}

	public Duration getQuorumTimeout() {
		return this.quorumTimeout;
	}

	public void setQuorumTimeout(Duration quorumTimeout) {
		this.quorumTimeout = quorumTimeout;
	}

	public String getDataDir() {
		return this.dataDir;
	}

	/**
	 * Set the directory, which then counts as chosen.
	 */
	public void setDataDir(String dataDir) {
		this.dataDir = dataDir;
		this.hasDataDir = StringUtils.hasText(dataDir);
	}

	boolean hasDataDir() {
		return this.hasDataDir;
	}

	public boolean isDisposable() {
		return this.disposable;
	}

	public void setDisposable(boolean disposable) {
		this.disposable = disposable;
	}

	public Duration getNetworkLatency() {
		return this.networkLatency;
	}

	public void setNetworkLatency(Duration networkLatency) {
		this.networkLatency = networkLatency;
	}

	public int getSnapshotThreshold() {
		return this.snapshotThreshold;
	}

	public void setSnapshotThreshold(int snapshotThreshold) {
		this.snapshotThreshold = snapshotThreshold;
	}

	public int getSnapshotTrailing() {
		return this.snapshotTrailing;
	}

	public void setSnapshotTrailing(int snapshotTrailing) {
		this.snapshotTrailing = snapshotTrailing;
	}

	public int getVoters() {
		return this.voters;
	}

	public void setVoters(int voters) {
		this.voters = voters;
	}

	public int getStandbys() {
		return this.standbys;
	}

	public void setStandbys(int standbys) {
		this.standbys = standbys;
	}

	public @Nullable String getFailureDomain() {
		return this.failureDomain;
	}

	public void setFailureDomain(@Nullable String failureDomain) {
		this.failureDomain = failureDomain;
	}

	public long getWeight() {
		return this.weight;
	}

	public void setWeight(long weight) {
		this.weight = weight;
	}

	public Duration getRolesInterval() {
		return this.rolesInterval;
	}

	public void setRolesInterval(Duration rolesInterval) {
		this.rolesInterval = rolesInterval;
	}

	public DataSize getDiskReserve() {
		return this.diskReserve;
	}

	public void setDiskReserve(DataSize diskReserve) {
		this.diskReserve = diskReserve;
	}

	public @Nullable Integer getMaxConnections() {
		return this.maxConnections;
	}

	public void setMaxConnections(@Nullable Integer maxConnections) {
		this.maxConnections = maxConnections;
	}

	public @Nullable DataSize getMemory() {
		return this.memory;
	}

	public void setMemory(@Nullable DataSize memory) {
		this.memory = memory;
	}

	@Nullable DataSize ifSet(String key, DataSize size) {
		return this.setSizes.contains(key) ? size : null;
	}

	public @Nullable DataSize getStatementMemory() {
		return this.statementMemory;
	}

	public void setStatementMemory(@Nullable DataSize statementMemory) {
		this.statementMemory = statementMemory;
	}

	public DataSize getTransactionSize() {
		return this.transactionSize;
	}

	/**
	 * Set a size that holds whatever the memory is.
	 */
	public void setTransactionSize(DataSize transactionSize) {
		this.transactionSize = transactionSize;
		this.setSizes.add("transaction-size");
	}

	public DataSize getLogSize() {
		return this.logSize;
	}

	/**
	 * Set a size that holds whatever the memory is.
	 */
	public void setLogSize(DataSize logSize) {
		this.logSize = logSize;
		this.setSizes.add("log-size");
	}

	public Duration getIdleTransactionTimeout() {
		return this.idleTransactionTimeout;
	}

	public void setIdleTransactionTimeout(Duration idleTransactionTimeout) {
		this.idleTransactionTimeout = idleTransactionTimeout;
	}

	public DataSize getReaderBacklog() {
		return this.readerBacklog;
	}

	/**
	 * Set a size that holds whatever the memory is.
	 */
	public void setReaderBacklog(DataSize readerBacklog) {
		this.readerBacklog = readerBacklog;
		this.setSizes.add("reader-backlog");
	}

	public Duration getKeepalive() {
		return this.keepalive;
	}

	public void setKeepalive(Duration keepalive) {
		this.keepalive = keepalive;
	}

	public Duration getLostWriterTimeout() {
		return this.lostWriterTimeout;
	}

	public void setLostWriterTimeout(Duration lostWriterTimeout) {
		this.lostWriterTimeout = lostWriterTimeout;
	}

	public @Nullable String getArchive() {
		return this.archive;
	}

	public void setArchive(@Nullable String archive) {
		this.archive = archive;
	}

	public Duration getArchiveInterval() {
		return this.archiveInterval;
	}

	public void setArchiveInterval(Duration archiveInterval) {
		this.archiveInterval = archiveInterval;
	}

	public Duration getArchiveRetention() {
		return this.archiveRetention;
	}

	public void setArchiveRetention(Duration archiveRetention) {
		this.archiveRetention = archiveRetention;
	}

	public DataSize getArchiveSpool() {
		return this.archiveSpool;
	}

	public void setArchiveSpool(DataSize archiveSpool) {
		this.archiveSpool = archiveSpool;
	}

	public boolean isArchiveReadOnly() {
		return this.archiveReadOnly;
	}

	public void setArchiveReadOnly(boolean archiveReadOnly) {
		this.archiveReadOnly = archiveReadOnly;
	}

	public @Nullable String getRestore() {
		return this.restore;
	}

	public void setRestore(@Nullable String restore) {
		this.restore = restore;
	}

	public DqliteS3Properties getS3() {
		return this.s3;
	}

	public @Nullable String getLibrary() {
		return this.library;
	}

	public void setLibrary(@Nullable String library) {
		this.library = library;
	}

	public @Nullable NodeEngine getEngine() {
		return this.engine;
	}

	public void setEngine(@Nullable NodeEngine engine) {
		this.engine = engine;
	}

	public DqliteSslProperties getSsl() {
		return this.ssl;
	}

	public NodeIsolation getIsolation() {
		return this.isolation;
	}

	public void setIsolation(NodeIsolation isolation) {
		this.isolation = isolation;
	}

}
