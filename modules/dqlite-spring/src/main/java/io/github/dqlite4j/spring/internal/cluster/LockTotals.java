package io.github.dqlite4j.spring.internal.cluster;

import java.util.HashMap;
import java.util.Map;

import io.github.dqlite4j.client.internal.NodeReport.LockUse;

/**
 * Adds up the use of write locks in a cluster. Each node counts for itself while it
 * leads, and begins at zero when it restarts, but a meter must never go back or jump. The
 * first report of a node is therefore only the base for its next one. Immutable.
 *
 * @param total the use since the first reports
 * @param last the last report of each node, by its ID
 */
record LockTotals(LockUse total, Map<Long, LockUse> last) {

	static final LockTotals NONE = new LockTotals(LockUse.NONE, Map.of());

	LockTotals with(long node, LockUse reported) {
		Map<Long, LockUse> next = new HashMap<>(this.last);
		LockUse earlier = next.put(node, reported);
		return new LockTotals((earlier != null) ? this.total.plus(reported.since(earlier)) : this.total, next);
	}

}
