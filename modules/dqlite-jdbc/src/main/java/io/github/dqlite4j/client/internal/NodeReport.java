package io.github.dqlite4j.client.internal;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;

import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * What a node reports about its log and its write locks.
 *
 * @param raft its part in Raft
 * @param term its term of Raft, or 0 if it does not tell
 * @param stalled for how long entries of its log have waited without any being applied
 * @param locks the use of its write locks since it started
 * @param lag on the leader, the number of entries that each other voter and standby
 * lacks, by their IDs
 * @param committed the index of the last entry that it knows to be committed
 * @param applied the index of the last entry that it has applied
 * @param data the size of its data, or {@code null} if its engine does not tell
 * @param format the format of its log
 * @param archive the state of its archive, or {@code null} if its engine does not tell
 * @param writes how its disk keeps up with its log, or {@code null} if its engine does
 * not tell
 */
public record NodeReport(Raft raft, long term, Duration stalled, LockUse locks, Map<Long, Long> lag, long committed,
		long applied, @Nullable DataUsage data, LogFormat format, @Nullable ArchiveState archive,
		@Nullable LogWrites writes) {

	private static final String FREE_BYTES = "free_bytes:";

	/**
	 * Create the report of a node that does not tell how far it has come.
	 */
	public NodeReport(Raft raft, Duration stalled, LockUse locks, Map<Long, Long> lag) {
		this(raft, 0, stalled, locks, lag, 0, 0, null, LogFormat.FIRST, null, null);
	}

	/**
	 * Decode the status of a node.
	 * @param batch its response
	 * @return the report
	 * @throws ProtocolException if the response is malformed
	 */
	public static NodeReport read(RowBatch batch) throws ProtocolException {
		Map<String, Long> own = new HashMap<>();
		Map<Long, Long> lag = new HashMap<>();
		NamedRows row = new NamedRows(batch);
		while (row.next()) {
			if (row.number("node") == 0) {
				own.put(row.text("name"), row.number("value"));
			}
			else if (row.text("name").equals("lag_entries")) {
				lag.put(row.number("node"), row.number("value"));
			}
		}
		LockUse locks = new LockUse(value(own, "lock_waits"), micros(own, "lock_wait_us"), value(own, "lock_timeouts"),
				value(own, "lock_holds"), micros(own, "lock_hold_us"));
		return new NodeReport(Raft.ofCode(value(own, "raft_state")), own.getOrDefault("term", 0L),
				Duration.ofMillis(value(own, "stalled_ms")), locks, Map.copyOf(lag), value(own, "commit_index"),
				value(own, "applied_index"), data(own),
				new LogFormat(own.getOrDefault("log_format", 1L), own.getOrDefault("newest_log_format", 1L)),
				ArchiveState.ofCode(own.get("archive_state")), writes(own));
	}

	private static @Nullable LogWrites writes(Map<String, Long> values) throws ProtocolException {
		if (!values.containsKey("stored_index")) {
			return null;
		}
		return new LogWrites(value(values, "last_index"), value(values, "stored_index"),
				value(values, "paused_writers") != 0, value(values, "parts_total_bytes") != 0);
	}

	private static @Nullable DataUsage data(Map<String, Long> values) throws ProtocolException {
		if (!values.containsKey("data_bytes")) {
			return null;
		}
		Map<String, Long> free = new HashMap<>();
		values.forEach((name, bytes) -> {
			if (name.startsWith(FREE_BYTES)) {
				free.put(name.substring(FREE_BYTES.length()), bytes);
			}
		});
		DataUsage.Pages pages = values.containsKey("page_file_bytes")
				? new DataUsage.Pages(value(values, "page_file_bytes"), value(values, "cache_bytes"),
						value(values, "cache_hits"), value(values, "cache_misses"), value(values, "scrubbed_bytes"),
						value(values, "has_damaged_page") != 0)
				: null;
		return new DataUsage(value(values, "data_bytes"), value(values, "data_quota_bytes"), Map.copyOf(free),
				values.getOrDefault("data_quota_follows_disk", 0L) != 0, pages);
	}

	private static Duration micros(Map<String, Long> values, String name) throws ProtocolException {
		return Duration.of(value(values, name), ChronoUnit.MICROS);
	}

	private static long value(Map<String, Long> values, String name) throws ProtocolException {
		Long value = values.get(name);
		if (value == null) {
			throw new ProtocolException("the status of a node lacks '" + name + "'");
		}
		return value;
	}

	/**
	 * The part of a node in Raft.
	 */
	public enum Raft {

		/**
		 * The node could not write or apply its log. It answers clients, but neither
		 * votes nor receives data until it is restarted.
		 */
		STOPPED,

		/**
		 * It follows a leader, or waits for one.
		 */
		FOLLOWER,

		/**
		 * It asks for votes.
		 */
		CANDIDATE,

		/**
		 * It leads.
		 */
		LEADER;

		private static Raft ofCode(long code) throws ProtocolException {
			if (code < 0 || code >= values().length) {
				throw new ProtocolException("a node reports the unknown state " + code + " of Raft");
			}
			return values()[(int) code];
		}

	}

	/**
	 * How the disk of a node keeps up with its log.
	 *
	 * @param last the index of the last entry of its log
	 * @param stored the index of the last entry that is on its disk
	 * @param hasPausedWriters whether writers wait until its snapshot is written
	 * @param hasLargeCommit whether a transaction is being committed in parts
	 */
	public record LogWrites(long last, long stored, boolean hasPausedWriters, boolean hasLargeCommit) {
	}

	/**
	 * Counters of write locks, for all databases together.
	 *
	 * @param waits how often a writer has waited
	 * @param waited the time of these waits
	 * @param timeouts how many of them ended without the lock
	 * @param holds how often a lock was held
	 * @param held the time for which it was held
	 */
	public record LockUse(long waits, Duration waited, long timeouts, long holds, Duration held) {

		/**
		 * No use at all.
		 */
		public static final LockUse NONE = new LockUse(0, Duration.ZERO, 0, 0, Duration.ZERO);

		/**
		 * Return the sum of two uses.
		 */
		public LockUse plus(LockUse other) {
			return new LockUse(this.waits + other.waits, this.waited.plus(other.waited), this.timeouts + other.timeouts,
					this.holds + other.holds, this.held.plus(other.held));
		}

		/**
		 * Return what was added since an earlier report of the same node. If a counter
		 * has gone back, the node has restarted, and everything is new.
		 */
		public LockUse since(LockUse earlier) {
			LockUse added = new LockUse(this.waits - earlier.waits, this.waited.minus(earlier.waited),
					this.timeouts - earlier.timeouts, this.holds - earlier.holds, this.held.minus(earlier.held));
			boolean restarted = added.waits < 0 || added.waited.isNegative() || added.timeouts < 0 || added.holds < 0
					|| added.held.isNegative();
			return restarted ? this : added;
		}

	}

}
