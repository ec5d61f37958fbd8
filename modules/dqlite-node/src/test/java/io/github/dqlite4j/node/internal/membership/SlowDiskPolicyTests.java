package io.github.dqlite4j.node.internal.membership;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.internal.NodeReport.LockUse;
import io.github.dqlite4j.client.internal.NodeReport.LogWrites;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SlowDiskPolicy}. The node 1 leads, and is checked five times per
 * second. Its log grows by one entry for each check, so a lag of 10 is two seconds.
 */
class SlowDiskPolicyTests {

	private static final long SLOW = 10;

	private static final Map<Long, Long> GOOD_FOLLOWERS = Map.of(2L, 0L, 3L, 1L);

	private static final Map<Long, Long> ONE_GOOD_FOLLOWER = Map.of(2L, SLOW, 3L, 0L);

	private final SlowDiskPolicy policy = new SlowDiskPolicy(1);

	private long now = -Duration.ofSeconds(3).toNanos();

	private long term = 1;

	private long last = 100;

	private boolean hasLargeCommit;

	@Test
	void slowLeaderHandsOverWhenWritersHaveWaitedASecond() {
		assertThat(write(10, SLOW, GOOD_FOLLOWERS)).isEmpty();
		assertThat(pause(1)).isEmpty();
		assertThat(pause(1)).containsExactlyInAnyOrder(2L, 3L);
	}

	@Test
	void shortPausesDoNotAddUp() {
		for (int i = 0; i < 5; i++) {
			write(1, SLOW, GOOD_FOLLOWERS);
			assertThat(pause(1)).isEmpty();
		}
	}

	@Test
	void leaderWithAGoodDiskStaysUnderAHeavyLoad() {
		write(10, 1, GOOD_FOLLOWERS);
		assertThat(pause(10)).isEmpty();
	}

	@Test
	void leaderStaysIfAllDisksAreSlow() {
		write(10, 4 * SLOW, Map.of(2L, SLOW, 3L, SLOW));
		assertThat(pause(10)).isEmpty();
	}

	@Test
	void leaderStaysIfTheDisksAreSlowInTurn() {
		write(3, 0, Map.of(2L, SLOW, 3L, SLOW));
		write(10, SLOW, GOOD_FOLLOWERS);
		assertThat(pause(2)).isEmpty();
	}

	@Test
	void slowFollowerIsNoSuccessorForAMinute() {
		write(10, SLOW, ONE_GOOD_FOLLOWER);
		assertThat(pause(2)).containsExactly(3L);
		write(60, SLOW, GOOD_FOLLOWERS);
		assertThat(pause(2)).containsExactlyInAnyOrder(2L, 3L);
	}

	@Test
	void followerThatWasLateLeastComesFirst() {
		write(1, SLOW, ONE_GOOD_FOLLOWER);
		write(30, SLOW, GOOD_FOLLOWERS);
		assertThat(pause(2)).containsExactly(3L, 2L);
	}

	@Test
	void newMemberIsNoSuccessor() {
		write(10, SLOW, Map.of(2L, 0L));
		assertThat(pause(2)).containsExactly(2L);
	}

	@Test
	void checksOfAnEarlierTermDoNotCount() {
		write(10, SLOW, GOOD_FOLLOWERS);
		this.term++;
		assertThat(pause(2)).isEmpty();
	}

	@Test
	void largeCommitEndsFirst() {
		write(10, SLOW, GOOD_FOLLOWERS);
		this.hasLargeCommit = true;
		assertThat(pause(10)).isEmpty();
		this.hasLargeCommit = false;
		assertThat(pause(1)).isNotEmpty();
	}

	@Test
	void failedAttemptIsRepeatedAfterSomeSeconds() {
		write(10, SLOW, GOOD_FOLLOWERS);
		this.policy.noteAttempt(this.now);
		assertThat(pause(4)).isEmpty();
		assertThat(pause(2)).isNotEmpty();
	}

	@Test
	void nodeThatLeadsAgainStaysForSomeMinutes() {
		write(10, SLOW, GOOD_FOLLOWERS);
		this.policy.noteAttempt(this.now);
		this.term += 2;
		write(280, SLOW, GOOD_FOLLOWERS);
		assertThat(pause(10)).isEmpty();
		assertThat(pause(20)).isNotEmpty();
	}

	private List<Long> write(int seconds, long ownLag, Map<Long, Long> lag) {
		List<Long> successors = List.of();
		for (int i = 0; i < 5 * seconds; i++) {
			this.last++;
			successors = check(ownLag, lag, false);
		}
		return successors;
	}

	/**
	 * While writers wait, all disks catch up with the log.
	 */
	private List<Long> pause(int seconds) {
		List<Long> successors = List.of();
		for (int i = 0; i < 5 * seconds; i++) {
			successors = check(0, Map.of(2L, 0L, 3L, 0L), true);
		}
		return successors;
	}

	private List<Long> check(long ownLag, Map<Long, Long> lag, boolean isPaused) {
		this.now += Duration.ofMillis(200).toNanos();
		LogWrites writes = new LogWrites(this.last, this.last - ownLag, isPaused, this.hasLargeCommit);
		return this.policy.successors(new NodeReport(NodeReport.Raft.LEADER, this.term, Duration.ZERO, LockUse.NONE,
				lag, this.last, this.last, null, LogFormat.FIRST, null, writes), this.now);
	}

}
