package io.github.dqlite4j.node;

import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.node.internal.disk.DiskReserve;
import io.github.dqlite4j.node.internal.memory.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node, each with its name, kind of value, default and meaning.
 * Builders, the flags of {@link DqliteNodeMain} and of the tool, the process of a
 * supervised node and the starter all follow this table.
 */
public enum NodeKey {

	ADDRESS("address", ValueType.text("HOST:PORT"), null,
			"Address at which others reach the node. Default: a free port on the loopback interface."),

	BIND("bind", ValueType.text("HOST:PORT"), null,
			"Address where the node listens, if different, such as 0.0.0.0:9001."),

	JOIN("join", ValueType.list("HOST:PORT,..."), null,
			"Addresses of the other nodes; may include the node itself. The node joins their cluster. If none of"
					+ " them has data and all are running, the one with the lowest address creates the cluster."
					+ " Default: the node creates a cluster of its own, which others can only join on loopback."),

	JOIN_TIMEOUT("join-timeout",
			ValueType.time((timeout) -> timeout.compareTo(Duration.ofMillis(1)) >= 0,
					"The join timeout must be at least 1 ms"),
			"1m", "Time limit to join the cluster."),

	NETWORK_LATENCY("network-latency", ValueType.time(
			(latency) -> latency.compareTo(Duration.ofMillis(1)) >= 0 && latency.compareTo(Duration.ofHours(1)) <= 0,
			"The network latency must be between 1 ms and 1 hour"), "30ms",
			"Expected network latency, the same for all nodes. An election takes at least 15 times as long."),

	SNAPSHOT_THRESHOLD("snapshot-threshold",
			ValueType.count((entries) -> entries > 0, "The snapshot threshold must be positive"), "512",
			"Number of log entries after which the node takes a snapshot."),

	SNAPSHOT_TRAILING("snapshot-trailing",
			ValueType.count((entries) -> entries >= 4, "The trailing entries of a snapshot must be at least 4"), "1024",
			"Number of log entries to keep after a snapshot, for nodes that have fallen behind; at least the"
					+ " threshold."),

	VOTERS("voters",
			ValueType.count((count) -> count > 0 && count % 2 == 1, "The number of voters must be odd and positive"),
			"3", "Number of voters, odd and the same for all nodes."),

	STANDBYS("standbys", ValueType.count((count) -> count >= 0, "The number of standbys must not be negative"), "3",
			"Number of standbys, which have all data but do not vote; the same for all nodes."),

	FAILURE_DOMAIN("failure-domain", ValueType.text("NAME"), null,
			"Failure domain of the node, such as a rack. Voters are spread over failure domains."),

	WEIGHT("weight", ValueType.number((weight) -> weight >= 0, "The weight must not be negative"), "0",
			"Nodes with a lower weight are preferred as voters."),

	ROLES_INTERVAL("roles-interval",
			ValueType.time((interval) -> interval.compareTo(Duration.ofMillis(100)) >= 0,
					"The roles interval must be at least 100 ms"),
			"30s", "How often the leader checks for failed and returned nodes."),

	DISK_RESERVE("disk-reserve",
			ValueType.size((bytes) -> bytes == 0 || bytes >= DiskReserve.SMALLEST_SETTING,
					"The disk reserve must be 0 or at least " + DiskReserve.megabytes(DiskReserve.SMALLEST)),
			"64MB",
			"Disk space to reserve, 0 for none. When the remaining free space falls below half of this size,"
					+ " the node stops until twice this size is free."),

	LIBRARY("library", ValueType.file(), null,
			"Path of a libdqlite that is built from the sources of this release. Default: the bundled library."),

	STATEMENT_MEMORY("statement-memory", sizeLimit("The statement memory"), null,
			"Memory that the running statements may take together, and the size of each temporary file, 0 for no limit."
					+ " Default: 512MB plus twice the size of the database, with less in memory if that is small."),

	TRANSACTION_SIZE("transaction-size", sizeLimit("The transaction size"), "1GB",
			"Size of the pages that one transaction may change, 0 for the most that is possible. The default only"
					+ " holds while a transaction must fit in memory, as during an upgrade."),

	LOG_SIZE("log-size", sizeLimit("The log size"), "256MB",
			"Size of the log at which the node takes a snapshot and drops older entries, 0 for no limit."),

	IDLE_TRANSACTION_TIMEOUT("idle-transaction-timeout", timeLimit("The idle transaction timeout"), "30s",
			"Time after which a transaction is rolled back if its client is silent and other writers wait, 0 for no"
					+ " limit."),

	READER_BACKLOG("reader-backlog", sizeLimit("The reader backlog"), "256MB",
			"Size of later changes after which an open read is ended, 0 for no limit. The default rises to a third of"
					+ " the disk."),

	KEEPALIVE("keepalive", timeLimit("The keepalive time"), "30s",
			"Time after which the connection to a client's machine that does not respond is closed, 0 for no limit."),

	LOST_WRITER_TIMEOUT("lost-writer-timeout",
			ValueType.time(
					(time) -> time.isZero()
							|| time.compareTo(Duration.ofSeconds(2)) >= 0 && time.compareTo(Duration.ofDays(1)) <= 0,
					"The lost writer timeout must be 0, or between 2 s and 24 hours"),
			"2s",
			"Time after which a transaction is rolled back if its client's machine does not respond and other"
					+ " writers wait, 0 for no limit."),

	ARCHIVE("archive", ValueType.text("URL"), null,
			"Where all commits are archived, such as file:/mnt/archive or s3://bucket/folder; the same for all nodes."),

	ARCHIVE_INTERVAL("archive-interval",
			ValueType.time(
					(time) -> time.compareTo(Duration.ofMillis(100)) >= 0 && time.compareTo(Duration.ofHours(1)) <= 0,
					"The archive interval must be between 100 ms and 1 hour"),
			"2s", "How long the leader gathers commits before it sends them to the archive."),

	ARCHIVE_RETENTION("archive-retention", ValueType.time(
			(time) -> time.isZero()
					|| time.compareTo(Duration.ofSeconds(1)) >= 0 && time.compareTo(Duration.ofDays(36500)) <= 0,
			"The archive retention must be 0, or between 1 s and 36500 days"), "7d",
			"How far back the archive reaches at least, 0 to delete nothing."),

	ARCHIVE_SPOOL("archive-spool",
			ValueType.size((bytes) -> bytes >= 1024 * 1024, "The archive spool must be at least 1 MB"), "1GB",
			"Size of the log that the node keeps on its disk while the archive lacks it. Beyond this size, the archive"
					+ " gets a gap."),

	RESTORE("restore", ValueType.text("SOURCE"), null,
			"Data with which a new cluster starts: latest or a time such as 2026-11-21T14:30:00Z from the archive, or"
					+ " backups as DATABASE=FILE,... Add @ID to a moment to name its history."
					+ " It has no effect on a node that has data or joins a cluster."),

	MEMORY("memory",
			ValueType.size(
					(bytes) -> bytes == 0 || bytes >= MemoryBudget.SMALLEST, "The memory must be 0 or at least 32 MB"),
			null,
			"Memory that the node may use outside the Java heap, 0 for no limit. The data may take a quarter to a"
					+ " third of it. Default: the memory of the container or machine, less what the JVM needs."),

	MAX_CONNECTIONS("max-connections",
			ValueType.count((count) -> count >= 0, "The maximum number of connections must not be negative"), null,
			"Number of connections that clients may have open, 0 for no limit. Default: as many as the memory and the"
					+ " process's limits of open files and threads allow."),

	ARCHIVE_READ_ONLY("archive-read-only", ValueType.flag(), "false",
			"Whether the node only restores from the archive and never writes to it, as for a copy of production."),

	DISPOSABLE("disposable", ValueType.flag(), "false",
			"Whether the data may be lost, as in a test. Otherwise a node that listens beyond loopback creates no"
					+ " database on tmpfs or in a container's layer.");

	private final String key;

	private final ValueType<?> type;

	private final @Nullable String defaultValue;

	private final String description;

	NodeKey(String key, ValueType<?> type, @Nullable String defaultValue, String description) {
		this.key = key;
		this.type = type;
		this.defaultValue = defaultValue;
		this.description = description;
	}

	private static ValueType<Long> sizeLimit(String name) {
		return ValueType.size((bytes) -> bytes == 0 || bytes >= 1024 * 1024, name + " must be 0 or at least 1 MB");
	}

	private static ValueType<Duration> timeLimit(String name) {
		return ValueType.time(
				(time) -> time.isZero()
						|| time.compareTo(Duration.ofMillis(100)) >= 0 && time.compareTo(Duration.ofDays(1)) <= 0,
				name + " must be 0, or between 100 ms and 24 hours");
	}

	/**
	 * Return the name of the setting.
	 * @return the name as in a property, such as {@code roles-interval}
	 */
	public String key() {
		return this.key;
	}

	/**
	 * Return the names of the setting on a command line.
	 * @return the flags, such as {@code --roles-interval}
	 */
	public List<String> flags() {
		String flag = "--" + this.key;
		return (this == NETWORK_LATENCY) ? List.of(flag, "--latency") : List.of(flag);
	}

	/**
	 * Return what stands for the value in a help text.
	 * @return a word such as {@code TIME}
	 */
	public String label() {
		return this.type.label();
	}

	/**
	 * Return whether the value is a list.
	 * @return {@code true} if it has entries that commas separate
	 */
	public boolean isList() {
		return this.type.javaType() == ValueType.Entries.class;
	}

	/**
	 * Return the description of the setting.
	 * @return sentences for users, with the default
	 */
	public String description() {
		return (this.defaultValue != null) ? this.description + " Default: " + this.defaultValue
				+ (followsMemory() ? ", or less if memory is small." : ".") : this.description;
	}

	/**
	 * Return whether a small memory budget lowers the default.
	 */
	boolean followsMemory() {
		return this == TRANSACTION_SIZE || this == LOG_SIZE || this == READER_BACKLOG;
	}

	ValueType<?> type() {
		return this.type;
	}

	@Nullable String defaultValue() {
		return this.defaultValue;
	}

}
