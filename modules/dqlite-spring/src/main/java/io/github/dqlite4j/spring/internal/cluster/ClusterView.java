package io.github.dqlite4j.spring.internal.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.LeaderChanged;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.MembershipChanged;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.QuorumLost;
import io.github.dqlite4j.spring.internal.cluster.ClusterChange.QuorumRegained;
import org.jspecify.annotations.Nullable;

/**
 * The known state of a cluster, from which the next state and its events are derived.
 * Immutable.
 *
 * @param database the database that the application uses
 * @param leader the last known leader, or {@code null} if none was found yet
 * @param members the last known members; empty if not known yet
 * @param lostAt when the loss of the quorum was noticed, or {@code null} if there is a
 * leader
 */
public record ClusterView(String database, @Nullable NodeAddress leader, List<NodeInfo> members,
		@Nullable Instant lostAt) {

	static ClusterView unknown(String database) {
		return new ClusterView(database, null, List.of(), null);
	}

	/**
	 * Update the leader.
	 */
	Step ledBy(NodeAddress found, Instant now) {
		List<ClusterChange> events = new ArrayList<>();
		if (this.lostAt != null) {
			events.add(new QuorumRegained(this.database, found, Duration.between(this.lostAt, now)));
		}
		if (this.leader != null && !this.leader.equals(found)) {
			events.add(new LeaderChanged(this.database, found, this.leader));
		}
		return new Step(new ClusterView(this.database, found, this.members, null), events);
	}

	/**
	 * Update the members.
	 */
	Step consistingOf(List<NodeInfo> found) {
		ClusterView next = new ClusterView(this.database, this.leader, List.copyOf(found), this.lostAt);
		Map<Long, NodeInfo> before = byId(this.members);
		Map<Long, NodeInfo> now = byId(found);
		if (this.members.isEmpty() || before.equals(now)) {
			return new Step(next, List.of());
		}
		List<NodeInfo> added = found.stream().filter((member) -> !before.containsKey(member.id())).toList();
		List<NodeInfo> removed = this.members.stream().filter((member) -> !now.containsKey(member.id())).toList();
		List<NodeInfo> reassigned = found.stream()
			.filter((member) -> Optional.ofNullable(before.get(member.id()))
				.filter((old) -> !old.equals(member))
				.isPresent())
			.toList();
		return new Step(next, List.of(new MembershipChanged(this.database, found, added, removed, reassigned)));
	}

	private static Map<Long, NodeInfo> byId(List<NodeInfo> members) {
		return members.stream().collect(Collectors.toMap(NodeInfo::id, Function.identity()));
	}

	/**
	 * Record that no leader was found for longer than an election takes.
	 */
	Step withoutLeader(String reason, Instant now) {
		if (this.lostAt != null) {
			return new Step(this, List.of());
		}
		return new Step(new ClusterView(this.database, this.leader, this.members, now),
				List.of(new QuorumLost(this.database, reason)));
	}

	/**
	 * The next state and the events that lead to it.
	 *
	 * @param view the next state
	 * @param events the events to publish
	 */
	record Step(ClusterView view, List<ClusterChange> events) {

	}

}
