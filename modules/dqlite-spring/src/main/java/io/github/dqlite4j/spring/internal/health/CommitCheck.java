package io.github.dqlite4j.spring.internal.health;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

import io.github.dqlite4j.client.internal.LeaderReport;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.protocol.DatabaseName;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * Decides whether a cluster with a leader can commit. All instances come to the same
 * result, so DOWN takes the whole application out of a load balancer. That is never done
 * for the write lock: a migration may hold it for long, and reads go on.
 */
public final class CommitCheck {

	/**
	 * Reads work, but nothing commits. Boot answers a status that it does not know with
	 * HTTP 200, and leaves it out of the health of a group.
	 */
	public static final Status BLOCKED = new Status("BLOCKED");

	/**
	 * Twice the default of {@code busyTimeout}: other writers are failing by then.
	 */
	private static final Duration SLOW = Duration.ofSeconds(10);

	/**
	 * Leaves time for a very large commit.
	 */
	private static final Duration STUCK = Duration.ofMinutes(1);

	private CommitCheck() {
	}

	/**
	 * Lower the status and name the problem, if there is one.
	 */
	static void judge(LeaderReport leader, DatabaseName database, Health.Builder health) {
		leader.writerOf(database)
			.filter((holder) -> holder.blockingAge().compareTo(SLOW) >= 0)
			.ifPresent((holder) -> health.status(BLOCKED)
				.withDetail("problem",
						problem(holder) + advice(holder) + ": dqlite disconnect " + holder.node() + " " + holder.id())
				.withDetail("holder", describe(holder)));
		Duration stalled = leader.status().stalled();
		if (stalled.compareTo(SLOW) >= 0) {
			health.status((stalled.compareTo(STUCK) >= 0) ? Status.DOWN : BLOCKED)
				.withDetail("problem", "The leader has entries to commit, but has applied none for "
						+ stalled.toSeconds() + " s. Check the disks and the network of the voters.");
		}
	}

	private static String problem(OpenConnection holder) {
		long seconds = holder.lockAge().toSeconds();
		return holder.holdsRows() ? "One transaction has held row locks for " + seconds + " s, and others wait for it. "
				: "One transaction has held the write lock for " + seconds + " s, so no other can write. ";
	}

	private static String advice(OpenConnection holder) {
		return switch (holder.state()) {
			case "running", "committing" ->
				"It is still working, as a large migration does for minutes. " + "Only if you want to lose that work";
			default -> "To end it";
		};
	}

	private static Map<String, Object> describe(OpenConnection holder) {
		Map<String, Object> details = new LinkedHashMap<>();
		details.put("id", holder.id());
		details.put("client", holder.client());
		details.put("address", holder.address());
		details.put("state", holder.state());
		details.put("lockMillis", holder.lockAge().toMillis());
		details.put("statement", holder.statement());
		return details;
	}

}
