package io.github.dqlite4j.node;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.CRC32;

import io.github.dqlite4j.node.membership.RolePolicy;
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
 */
public record NodeSettings(Path dataDirectory, @Nullable String address, @Nullable String bind, List<String> join,
		Duration joinTimeout, Duration networkLatency, int snapshotThreshold, int snapshotTrailing, int voters,
		int standbys, @Nullable String failureDomain, long weight, Duration rolesInterval, long diskReserve,
		@Nullable Path library) {

	private static final long NAMED_DOMAINS = 1L << 32;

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

	RolePolicy rolePolicy() {
		return new RolePolicy(this.voters, this.standbys);
	}

	/**
	 * Return the failure domain as a number, as the engine expects it.
	 * @return a number of up to 9 digits unchanged, a checksum above that range for any
	 * other text, or 0 for none
	 */
	long failureDomainNumber() {
		String text = (this.failureDomain != null) ? this.failureDomain.strip() : "";
		if (text.isEmpty()) {
			return 0;
		}
		if (text.matches("\\d{1,9}")) {
			return Long.parseLong(text);
		}
		CRC32 checksum = new CRC32();
		checksum.update(text.getBytes(StandardCharsets.UTF_8));
		return NAMED_DOMAINS | checksum.getValue();
	}

}
