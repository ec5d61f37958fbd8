package io.github.dqlite4j.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The settings of a node, as collected by a {@link NodeBuilder}.
 *
 * @param dataDirectory the data directory
 * @param address the configured address, or {@code null} to choose one
 * @param bind where to listen, or {@code null} for what the address resolves to
 * @param join the addresses of members of the cluster to join; empty to found one
 * @param joinTimeout how long joining may take
 * @param networkLatency the expected network latency between the nodes
 * @param snapshotThreshold the number of log entries after which the engine takes a
 * snapshot
 * @param snapshotTrailing the number of log entries to keep after a snapshot
 * @param voters the number of voters
 * @param standbys the number of standbys
 * @param failureDomain the node's failure domain, or {@code null} for none
 * @param weight the node's weight; nodes with a lower weight get roles first
 * @param rolesInterval how often the leader checks the members
 * @param diskReserve the disk space to reserve in bytes, or 0 for none
 * @param library the file of the engine, or {@code null} to search for it
 * @deprecated use {@link NodeOptions}; this record gets no further settings
 */
@Deprecated
public record NodeSettings(Path dataDirectory, @Nullable String address, @Nullable String bind, List<String> join,
		Duration joinTimeout, Duration networkLatency, int snapshotThreshold, int snapshotTrailing, int voters,
		int standbys, @Nullable String failureDomain, long weight, Duration rolesInterval, long diskReserve,
		@Nullable Path library) {

	/**
	 * Return the same settings with another address.
	 * @param known the address
	 * @return the settings
	 */
	public NodeSettings at(String known) {
		return new NodeSettings(this.dataDirectory, known, this.bind, this.join, this.joinTimeout, this.networkLatency,
				this.snapshotThreshold, this.snapshotTrailing, this.voters, this.standbys, this.failureDomain,
				this.weight, this.rolesInterval, this.diskReserve, this.library);
	}

}
