package io.github.dqlite4j.client.internal;

import java.util.HashMap;
import java.util.Map;

import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * A moment in the time for which a node leads.
 *
 * @param node the ID of the leader
 * @param term its term of Raft, or -1 if it does not tell
 * @param lockMicros for how long its write locks have been held since it started. A lone
 * voter keeps its term when it restarts, but this begins again
 * @param abandonments how often it has given up pending commits, which a failed handover
 * does within a term, or -1 if it does not tell
 */
public record Tenure(long node, long term, long lockMicros, long abandonments) {

	private static final long UNKNOWN = -1;

	/**
	 * Decode the answer of a leader to the request for its status.
	 */
	public static Tenure read(long node, Response status) throws ProtocolException {
		Map<String, Long> values = new HashMap<>();
		if (status instanceof RowBatch batch) {
			NamedRows row = new NamedRows(batch);
			while (row.next()) {
				values.put(row.text("name"), row.number("value"));
			}
		}
		return new Tenure(node, values.getOrDefault("term", UNKNOWN), values.getOrDefault("lock_hold_us", UNKNOWN),
				values.getOrDefault("abandonments", UNKNOWN));
	}

	/**
	 * Return whether the node has led without a break, and lost no commit, since an
	 * earlier moment.
	 */
	public boolean continues(Tenure earlier) {
		return this.term != UNKNOWN && this.node == earlier.node && this.term == earlier.term
				&& this.lockMicros >= earlier.lockMicros && this.abandonments == earlier.abandonments;
	}

}
