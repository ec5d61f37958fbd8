package io.github.dqlite4j.node.internal.membership;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.internal.NodeReport.LogWrites;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader hands over because its disk is slow. It does no I/O.
 * <p>
 * The followers make a majority without the leader's disk, so a slow one delays no
 * commit. But entries stay in memory until a snapshot has them, and when that memory is
 * full, writers wait for the leader's own snapshot. They also do so under a load that no
 * disk could bear, and then another leader would be no better.
 * <p>
 * The log tells the two cases apart, because all members write the same entries. At each
 * check, a member is <em>late</em> if it has not stored what the leader had half a second
 * before. The leader hands over only to a member that has been late much more rarely than
 * itself. That comparison is against the followers: their time includes the network.
 */
final class SlowDiskPolicy {

	static final Duration LATE = Duration.ofMillis(500);

	/** How long writers wait before the leader hands over. */
	private static final Duration PATIENCE = Duration.ofSeconds(1);

	/** How long a check counts. */
	private static final Duration MEMORY = Duration.ofMinutes(1);

	/** Fewer late checks are a hiccup of a good disk. */
	private static final int FEWEST_LATE_CHECKS = 5;

	/** How many times as often the leader must have been late as its successor. */
	private static final int FACTOR = 10;

	/** Writes are refused during each attempt. */
	private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

	/** Bounds the changes of leader if the comparison is wrong on each node in turn. */
	private static final Duration AFTER_HANDOVER = Duration.ofMinutes(5);

	private final long leader;

	private final Deque<Check> checks = new ArrayDeque<>();

	private long term;

	private @Nullable Attempt attempt;

	/**
	 * Create the policy of a node.
	 * @param leader the id of that node
	 */
	SlowDiskPolicy(long leader) {
		this.leader = leader;
	}

	/**
	 * Note the status of the node, and decide. Call this several times per second.
	 * @param status its status
	 * @param now the time, as of {@link System#nanoTime()}
	 * @return the members to hand over to, the best first; empty if the leader stays
	 */
	List<Long> successors(NodeReport status, long now) {
		LogWrites writes = status.writes();
		if (writes == null || status.raft() != NodeReport.Raft.LEADER) {
			return List.of();
		}
		if (status.term() != this.term) {
			this.term = status.term();
			this.checks.clear();
		}
		this.checks.removeIf((check) -> now - check.time() > MEMORY.toNanos());
		Check before = newestBefore(now - LATE.toNanos());
		long due = (before != null) ? before.lastIndex() : 0;
		Set<Long> punctual = new HashSet<>(status.lag().keySet());
		punctual.removeIf((member) -> writes.last() - status.lag().getOrDefault(member, 0L) < due);
		if (writes.stored() >= due) {
			punctual.add(this.leader);
		}
		this.checks.add(new Check(now, writes.last(), writes.hasPausedWriters(), punctual));
		// a large commit loads the leader's disk more than the others, and would be lost
		if (writes.hasLargeCommit() || !arePausedSince(now - PATIENCE.toNanos()) || isResting(now)) {
			return List.of();
		}
		long own = lateChecks(this.leader);
		return punctual.stream()
			.filter((member) -> own >= FEWEST_LATE_CHECKS && lateChecks(member) * FACTOR <= own)
			.sorted(Comparator.comparingLong(this::lateChecks))
			.toList();
	}

	/**
	 * Note that the leader tries to hand over. It has succeeded if its term ends.
	 * @param now the time, as of {@link System#nanoTime()}
	 */
	void noteAttempt(long now) {
		this.attempt = new Attempt(now, this.term);
	}

	/**
	 * Return at how many of the recent checks a member was late, or had no part in the
	 * log.
	 */
	long lateChecks(long member) {
		return this.checks.stream().filter((check) -> !check.punctual().contains(member)).count();
	}

	int recentChecks() {
		return this.checks.size();
	}

	private @Nullable Check newestBefore(long time) {
		return this.checks.reversed().stream().filter((check) -> time - check.time() >= 0).findFirst().orElse(null);
	}

	private boolean arePausedSince(long time) {
		return this.checks.reversed().stream().takeWhile(Check::isPaused).anyMatch((check) -> time - check.time() >= 0);
	}

	private boolean isResting(long now) {
		Attempt last = this.attempt;
		return last != null
				&& now - last.time() < ((last.term() == this.term) ? AFTER_FAILURE : AFTER_HANDOVER).toNanos();
	}

	/**
	 * One look at the leader's status.
	 *
	 * @param time when it was made
	 * @param lastIndex the last entry of the leader's log
	 * @param isPaused whether writers waited for its snapshot
	 * @param punctual the members that were not late
	 */
	private record Check(long time, long lastIndex, boolean isPaused, Set<Long> punctual) {
	}

	private record Attempt(long time, long term) {
	}

}
