package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.util.Map;

import io.github.dqlite4j.client.internal.MemberState;
import org.jspecify.annotations.Nullable;

/**
 * The members as the last check of the {@link ClusterMonitor} has found them.
 *
 * @param members the state of each member, by address
 * @param warning why the cluster can't lose another voter, or {@code null} if it can or
 * was never meant to
 */
public record ClusterCondition(Map<String, MemberState> members, @Nullable String warning) {

	/**
	 * The members have not been checked.
	 */
	public static final ClusterCondition UNKNOWN = new ClusterCondition(Map.of(), null);

}
