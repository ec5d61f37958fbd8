package io.github.dqlite4j.client.internal;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The members as a check has found them.
 *
 * @param members the state of each member, by address
 * @param warning why the cluster can't lose another voter, or {@code null} if it can or
 * was never meant to
 * @param upgrade for which members a switch of the {@link LogFormat} waits, or
 * {@code null}
 * @param reports what the members have reported, by address
 */
public record ClusterCondition(Map<String, MemberState> members, @Nullable String warning, @Nullable String upgrade,
		Map<String, NodeReport> reports) {

	/**
	 * The members have not been checked.
	 */
	public static final ClusterCondition UNKNOWN = new ClusterCondition(Map.of(), null, null, Map.of());

}
