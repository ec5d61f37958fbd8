package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.time.Duration;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.protocol.Parameters;

/**
 * Makes room in a full database for a transaction that only deletes and publishes events.
 * <p>
 * The engine lets deletions pass the quota, but the INSERT of an event ends that
 * allowance. The publisher can't ask for {@link DataUsage#MAINTENANCE}, because whatever
 * its transaction inserts afterwards would get that room too. Only at the commit are all
 * statements known. So a transaction whose commit was refused is replayed with more room.
 */
final class EventRoom {

	private static final int DATA_QUOTA_CODE = 13 | 110 << 8;

	/**
	 * By this part of the quota, {@code data_quota.c} lets deletions pass it. The rest of
	 * the room for maintenance must be left to {@code dolt_commit} and {@code dolt_gc}.
	 */
	private static final int PART_FOR_DELETIONS = 8;

	private EventRoom() {
	}

	static boolean isAtQuota(Exception failure) {
		return failure instanceof EngineException ex && ex.code() == DATA_QUOTA_CODE;
	}

	/**
	 * Give the allowance of deletions to a transaction that has just taken the write
	 * lock. Once half of that is used, older events give way.
	 */
	static void make(Cluster cluster, Session session, Deadline deadline) throws IOException, EngineException {
		long millis = deadline.earlier(Deadline.after(cluster.options().leaderTimeout())).remainingMillis();
		DataUsage data = new ClusterAdministration(cluster, Duration.ofMillis(Math.max(millis, 1)))
			.status(session.node())
			.map(NodeReport::data)
			.orElse(null);
		if (data == null) {
			return;
		}
		long excess = data.size() - data.quota();
		long allowance = data.quota() / PART_FOR_DELETIONS;
		if (excess < allowance) {
			session.query(DataUsage.MAINTENANCE, Parameters.NONE, () -> deadline).close();
		}
		if (excess >= allowance / 2) {
			session.execute(EventTable.DELETE_OLDER_HALF, Parameters.NONE, deadline);
		}
	}

}
