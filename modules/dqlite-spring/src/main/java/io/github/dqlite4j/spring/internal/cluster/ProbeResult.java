package io.github.dqlite4j.spring.internal.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.internal.ClusterCondition;
import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.NodeInfo;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link MemberProbe} has found in one round.
 *
 * @param responding the members that have responded and whose Raft has not stopped
 * @param locks the use of write locks in all rounds so far
 * @param leader what the leader has reported, or {@code null} if there is none or its
 * engine reports nothing
 * @param condition the state of each member
 * @param connections the connections of the leader; empty if it has not listed them
 */
record ProbeResult(List<NodeInfo> responding, LockTotals locks, @Nullable Progress leader, ClusterCondition condition,
		List<OpenConnection> connections) {

	/**
	 * The progress of writes, as the leader sees it.
	 *
	 * @param lag the number of entries that each voter and standby lacks, by address
	 * @param stalled for how long entries have waited without any being applied
	 * @param lockAge for how long the write lock of the application's database has been
	 * held; zero if it is free
	 * @param data the size of the data, or {@code null} if the engine does not tell
	 * @param database the application's database
	 */
	record Progress(Map<String, Long> lag, Duration stalled, Duration lockAge, @Nullable DataUsage data,
			DatabaseName database) {

	}

}
