package io.github.dqlite4j.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.node.ValueType.Entries;
import io.github.dqlite4j.node.archive.ArchiveStore;
import org.jspecify.annotations.Nullable;

/**
 * Collects the settings of a node. Can be used for several starts, by one thread at a
 * time.
 *
 * @param <B> the type of the builder
 */
public abstract class NodeBuilder<B extends NodeBuilder<B>> {

	private NodeOptions options;

	private @Nullable ArchiveStore archiveStore;

	/**
	 * Create a builder with default settings.
	 * @param dataDirectory the directory that holds the node's data
	 */
	protected NodeBuilder(Path dataDirectory) {
		this.options = NodeOptions.of(dataDirectory);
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
		return text(NodeKey.ADDRESS, address);
	}

	/**
	 * Set where the node listens, if this is not what its address resolves to: for
	 * example behind NAT, or if the host name is only published after the start.
	 * @param bind the {@code host:port} to listen on, such as {@code 0.0.0.0:9001};
	 * {@code null} for what the address resolves to
	 * @return this builder
	 */
	public B bind(@Nullable String bind) {
		return text(NodeKey.BIND, bind);
	}

	/**
	 * Set the other nodes of the cluster, for a node that is not yet a member. The node
	 * joins their cluster if there is one. Otherwise, once all of them answer, the node
	 * with the lowest address founds it. Hosts are compared as text, ports as numbers.
	 * @param addresses the {@code host:port} of other nodes. The node's own address is
	 * ignored, so all nodes can have the same list. Empty to found a cluster that stays
	 * alone, unless the node listens on loopback
	 * @return this builder
	 */
	public B join(List<String> addresses) {
		return set(NodeKey.JOIN, addresses.isEmpty() ? null : Entries.of(addresses));
	}

	/**
	 * Set how long {@code start()} may take to join the cluster.
	 * @param timeout at least 1 ms; 1 minute by default
	 * @return this builder
	 */
	public B joinTimeout(Duration timeout) {
		return set(NodeKey.JOIN_TIMEOUT, Objects.requireNonNull(timeout));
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
		return set(NodeKey.NETWORK_LATENCY, Objects.requireNonNull(latency));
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
		return apply(this.options.withValue(NodeKey.SNAPSHOT_THRESHOLD, threshold)
			.withValue(NodeKey.SNAPSHOT_TRAILING, trailing));
	}

	/**
	 * Set the number of voters. Only the leader's setting applies, so all nodes should
	 * have the same value.
	 * @param count 1, 3, 5 or another odd number; 3 by default. A smaller cluster has
	 * fewer voters
	 * @return this builder
	 */
	public B voters(int count) {
		return set(NodeKey.VOTERS, count);
	}

	/**
	 * Set the number of standbys: members with all data that can replace a voter
	 * immediately. A standby needs as much memory as a voter. Only the leader's setting
	 * applies, so all nodes should have the same value.
	 * @param count 0 or more; 3 by default. Further members are spares without data
	 * @return this builder
	 */
	public B standbys(int count) {
		return set(NodeKey.STANDBYS, count);
	}

	/**
	 * Set the failure domain of the node, such as its rack or availability zone. Votes
	 * are spread over failure domains.
	 * @param domain a number or any other text, the same for all nodes of the domain.
	 * {@code null} or empty for the domain 0
	 * @return this builder
	 */
	public B failureDomain(@Nullable String domain) {
		return text(NodeKey.FAILURE_DOMAIN, domain);
	}

	/**
	 * Set the weight of the node. If several nodes are candidates for a role, the one
	 * with the lowest weight gets it.
	 * @param weight 0 or more; 0 by default
	 * @return this builder
	 */
	public B weight(long weight) {
		return set(NodeKey.WEIGHT, weight);
	}

	/**
	 * Set how often the leader checks which members are reachable and adjusts their
	 * roles. New members get a role immediately.
	 * @param interval at least 100 ms; 30 seconds by default
	 * @return this builder
	 */
	public B rolesInterval(Duration interval) {
		return set(NodeKey.ROLES_INTERVAL, Objects.requireNonNull(interval));
	}

	/**
	 * Set how much disk space the node reserves, as a file in its data directory. When
	 * less than half of this size is free, the node deletes the file and stops in an
	 * orderly way, because it can't write to a full disk. The node restarts by itself
	 * when twice this size is free.
	 * @param bytes 0 for none, or at least 32 MiB, to which sizes from 16 MiB are raised;
	 * 64 MiB by default
	 * @return this builder
	 */
	public B diskReserve(long bytes) {
		return set(NodeKey.DISK_RESERVE, bytes);
	}

	/**
	 * Set the engine to use.
	 * @param file a libdqlite that is built from the sources of this release, or
	 * {@code null} for that of the system property {@code dqlite.library.path}, or else
	 * the bundled one
	 */
	public B library(@Nullable Path file) {
		return set(NodeKey.LIBRARY, file);
	}

	/**
	 * Set the store to which the node archives all commits.
	 * @param store a store that the caller closes after the node, or {@code null} for
	 * that of {@link NodeKey#ARCHIVE}
	 * @return this builder
	 */
	public B archiveStore(@Nullable ArchiveStore store) {
		this.archiveStore = store;
		return self();
	}

	/**
	 * Return the store that the caller has set.
	 * @return the store, or {@code null}
	 */
	protected final @Nullable ArchiveStore archiveStore() {
		return this.archiveStore;
	}

	/**
	 * Set any setting as in a property, such as a limit.
	 * @param key the setting
	 * @param value its value, such as {@code 45s} or {@code 2GB}
	 * @return this builder
	 */
	public B setting(NodeKey key, String value) {
		return text(key, value);
	}

	private B text(NodeKey key, @Nullable String text) {
		return (text != null) ? apply(this.options.with(key, text)) : set(key, null);
	}

	private B set(NodeKey key, @Nullable Object value) {
		return apply(this.options.withValue(key, value));
	}

	/**
	 * Apply all options except the data directory.
	 * @param options the options
	 * @return this builder
	 * @throws IllegalArgumentException if a setting is out of range
	 */
	protected final B apply(NodeOptions options) {
		this.options = options.checked().in(this.options.dataDirectory());
		return self();
	}

	/**
	 * Return the options.
	 * @return the options
	 */
	protected final NodeOptions options() {
		return this.options;
	}

}
