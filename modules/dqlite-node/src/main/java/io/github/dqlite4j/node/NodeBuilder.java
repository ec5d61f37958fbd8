package io.github.dqlite4j.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.node.directory.DiskReserve;
import org.jspecify.annotations.Nullable;

/**
 * Collects the settings of a node. Can be used for several starts, by one thread at a
 * time.
 *
 * @param <B> the type of the builder
 */
public abstract class NodeBuilder<B extends NodeBuilder<B>> {

	private static final Duration MAX_LATENCY = Duration.ofHours(1);

	private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

	private static final int MIN_TRAILING = 4;

	private final Path dataDirectory;

	private @Nullable String address;

	private @Nullable String bind;

	private List<String> join = List.of();

	private Duration joinTimeout = Duration.ofMinutes(1);

	private Duration networkLatency = Duration.ofMillis(30);

	private int snapshotThreshold = 512;

	private int snapshotTrailing = 1024;

	private int voters = 3;

	private int standbys = 3;

	private @Nullable String failureDomain;

	private long weight;

	private Duration rolesInterval = Duration.ofSeconds(30);

	private long diskReserve = DiskReserve.DEFAULT;

	private @Nullable Path library;

	/**
	 * Create a builder with default settings.
	 * @param dataDirectory the directory that holds the node's data
	 */
	protected NodeBuilder(Path dataDirectory) {
		this.dataDirectory = Objects.requireNonNull(dataDirectory, "dataDirectory");
	}

	/**
	 * Return this builder.
	 * @return this
	 */
	protected abstract B self();

	/**
	 * Set the address at which other nodes and clients reach this node. It is stored with
	 * the data and cannot be changed later.
	 * @param address {@code host:port}, with IPv6 addresses in brackets; host names are
	 * resolved for each connection. {@code null} for the stored address or, on the first
	 * start, a free port on the loopback interface
	 * @return this builder
	 */
	public B address(@Nullable String address) {
		this.address = address;
		return self();
	}

	/**
	 * Set where the node listens, if this is not what its address resolves to: for
	 * example behind NAT, or if the host name is only published after the start.
	 * @param bind the {@code host:port} to listen on, such as {@code 0.0.0.0:9001};
	 * {@code null} for what the address resolves to
	 * @return this builder
	 */
	public B bind(@Nullable String bind) {
		this.bind = bind;
		return self();
	}

	/**
	 * Set the other nodes of the cluster, for a node that is not yet a member. The node
	 * joins their cluster if there is one. Otherwise, once all of them answer, the node
	 * with the lowest address founds it. Hosts are compared as text, ports as numbers.
	 * @param addresses the {@code host:port} of other nodes. The node's own address is
	 * ignored, so all nodes can have the same list. Empty to found a new cluster
	 * @return this builder
	 */
	public B join(List<String> addresses) {
		this.join = List.copyOf(addresses);
		return self();
	}

	/**
	 * Set how long {@code start()} may take to join the cluster.
	 * @param timeout at least 1 ms; 1 minute by default
	 * @return this builder
	 */
	public B joinTimeout(Duration timeout) {
		if (timeout.toMillis() < 1) {
			throw new IllegalArgumentException("The join timeout must be at least 1 ms, but is " + timeout);
		}
		this.joinTimeout = timeout;
		return self();
	}

	/**
	 * Set the expected network latency. The engine waits at least 15 times as long for a
	 * leader before it starts an election. All nodes of a cluster should have the same
	 * value.
	 * @param latency 1 ms to 1 hour; 30 ms by default. Low values can cause needless
	 * elections on a busy machine
	 * @return this builder
	 */
	public B networkLatency(Duration latency) {
		if (latency.toMillis() < 1 || latency.compareTo(MAX_LATENCY) > 0) {
			throw new IllegalArgumentException(
					"The network latency must be between 1 ms and 1 hour, but is " + latency);
		}
		this.networkLatency = latency;
		return self();
	}

	/**
	 * Set how much of the log the engine keeps. Every entry takes at least one page (4
	 * KiB), in memory and on disk.
	 * @param threshold the number of entries after which the engine takes a snapshot, if
	 * they are at least an eighth of the size of the last one; 512 by default
	 * @param trailing the number of entries to keep after a snapshot for nodes that lag
	 * behind; 1024 by default. At least 4 and at least the threshold
	 * @return this builder
	 */
	public B snapshots(int threshold, int trailing) {
		if (threshold < 1 || trailing < Math.max(threshold, MIN_TRAILING)) {
			throw new IllegalArgumentException("The snapshot threshold must be positive and the trailing entries at"
					+ " least that and " + MIN_TRAILING + ", but they are " + threshold + " and " + trailing);
		}
		this.snapshotThreshold = threshold;
		this.snapshotTrailing = trailing;
		return self();
	}

	/**
	 * Set the number of voters. Only the leader's setting applies, so all nodes should
	 * have the same value.
	 * @param count 1, 3, 5 or another odd number; 3 by default. A smaller cluster has
	 * fewer voters
	 * @return this builder
	 */
	public B voters(int count) {
		if (count < 1 || count % 2 == 0) {
			throw new IllegalArgumentException("The number of voters must be odd and positive, but is " + count);
		}
		this.voters = count;
		return self();
	}

	/**
	 * Set the number of standbys: members with all data that can replace a voter
	 * immediately. A standby needs as much memory as a voter. Only the leader's setting
	 * applies, so all nodes should have the same value.
	 * @param count 0 or more; 3 by default. Further members are spares without data
	 * @return this builder
	 */
	public B standbys(int count) {
		if (count < 0) {
			throw new IllegalArgumentException("The number of standbys must not be negative, but is " + count);
		}
		this.standbys = count;
		return self();
	}

	/**
	 * Set the failure domain of the node, such as its rack or availability zone. Votes
	 * are spread over failure domains.
	 * @param domain a number or any other text, the same for all nodes of the domain.
	 * {@code null} or empty for the domain 0
	 * @return this builder
	 */
	public B failureDomain(@Nullable String domain) {
		this.failureDomain = domain;
		return self();
	}

	/**
	 * Set the weight of the node. If several nodes are candidates for a role, the one
	 * with the lowest weight gets it.
	 * @param weight 0 or more; 0 by default
	 * @return this builder
	 */
	public B weight(long weight) {
		if (weight < 0) {
			throw new IllegalArgumentException("The weight must not be negative, but is " + weight);
		}
		this.weight = weight;
		return self();
	}

	/**
	 * Set how often the leader checks which members are reachable and adjusts their
	 * roles. New members get a role immediately.
	 * @param interval at least 100 ms; 30 seconds by default
	 * @return this builder
	 */
	public B rolesInterval(Duration interval) {
		if (interval.compareTo(MIN_INTERVAL) < 0) {
			throw new IllegalArgumentException("The roles interval must be at least 100 ms, but is " + interval);
		}
		this.rolesInterval = interval;
		return self();
	}

	/**
	 * Set how much disk space the node reserves, as a file in its data directory. When
	 * less than half of this size is free, the node deletes the file and stops in an
	 * orderly way, because a full disk can crash the engine and damage its files. The
	 * node restarts by itself when twice this size is free.
	 * @param bytes 0 for none, or at least 32 MiB; 64 MiB by default
	 * @return this builder
	 */
	public B diskReserve(long bytes) {
		if (bytes != 0 && bytes < DiskReserve.SMALLEST) {
			throw new IllegalArgumentException("The disk reserve must be 0 or at least "
					+ DiskReserve.megabytes(DiskReserve.SMALLEST) + ", but is " + bytes + " bytes");
		}
		this.diskReserve = bytes;
		return self();
	}

	/**
	 * Set the engine to use.
	 * @param file the libdqlite file, or {@code null} to search for it: the system
	 * property {@code dqlite.library.path}, the bundled engine, the engine of the
	 * operating system
	 */
	public B library(@Nullable Path file) {
		this.library = file;
		return self();
	}

	/**
	 * Apply all settings except the data directory.
	 * @param settings the settings
	 * @return this builder
	 * @throws IllegalArgumentException if a setting is out of range
	 */
	protected final B apply(NodeSettings settings) {
		return address(settings.address()).bind(settings.bind())
			.join(settings.join())
			.joinTimeout(settings.joinTimeout())
			.networkLatency(settings.networkLatency())
			.snapshots(settings.snapshotThreshold(), settings.snapshotTrailing())
			.voters(settings.voters())
			.standbys(settings.standbys())
			.failureDomain(settings.failureDomain())
			.weight(settings.weight())
			.rolesInterval(settings.rolesInterval())
			.diskReserve(settings.diskReserve())
			.library(settings.library());
	}

	/**
	 * Return the settings.
	 * @return the settings
	 */
	protected final NodeSettings settings() {
		return new NodeSettings(this.dataDirectory, this.address, this.bind, this.join, this.joinTimeout,
				this.networkLatency, this.snapshotThreshold, this.snapshotTrailing, this.voters, this.standbys,
				this.failureDomain, this.weight, this.rolesInterval, this.diskReserve, this.library);
	}

}
