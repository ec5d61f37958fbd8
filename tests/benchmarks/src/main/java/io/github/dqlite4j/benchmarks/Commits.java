package io.github.dqlite4j.benchmarks;

import java.util.List;

/**
 * The acknowledged commits of all clients. Times are those of {@link System#nanoTime()}.
 *
 * @param all the commits, in any order
 */
record Commits(List<Commit> all) {

	long countCalledAfter(long time) {
		return this.all.stream().filter((commit) -> commit.called() > time).count();
	}

	/**
	 * Return when the first commit returned that was called after a time. One that was
	 * called earlier may have been answered by the former leader.
	 */
	long firstCalledAfter(long time) {
		return this.all.stream()
			.filter((commit) -> commit.called() > time)
			.mapToLong(Commit::returned)
			.min()
			.orElseThrow();
	}

	/**
	 * Return the longest time from one commit's return to the next, of those that end
	 * between two times.
	 */
	long longestGap(long from, long to) {
		long[] times = this.all.stream().mapToLong(Commit::returned).sorted().toArray();
		long longest = 0;
		for (int i = 1; i < times.length; i++) {
			if (times[i] > from && times[i] <= to) {
				longest = Math.max(longest, times[i] - times[i - 1]);
			}
		}
		return longest;
	}

	/**
	 * A call of {@code commit()} that succeeded.
	 *
	 * @param called when it began
	 * @param returned when it ended
	 */
	record Commit(long called, long returned) {
	}

}
