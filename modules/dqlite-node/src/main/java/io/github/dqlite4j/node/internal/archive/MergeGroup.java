package io.github.dqlite4j.node.internal.archive;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Logs that one object can replace. Their names alone decide that.
 *
 * @param sources the logs to read, which have no hole between them
 * @param covered all logs that have no entry beyond those, the sources too
 */
record MergeGroup(List<Item> sources, List<Item> covered) {

	private static final long MOST_BYTES = 8 << 20;

	/** A restore to a time holds the entries of a log in memory, without their pages. */
	private static final long MOST_ENTRIES = 50_000;

	/**
	 * Divide logs into groups, oldest first. The last group may still grow.
	 * @param logs ordered by their last entries
	 * @param span the most microseconds between the commits of a group. So none reaches
	 * over a long pause or a large jump of a clock, which pruning must see in the names
	 */
	static List<MergeGroup> of(List<Item> logs, long span) {
		List<MergeGroup> groups = new ArrayList<>();
		Deque<Item> sources = new ArrayDeque<>(Catalog.widest(logs));
		Deque<Item> rest = new ArrayDeque<>(logs);
		while (!sources.isEmpty()) {
			MergeGroup group = new MergeGroup(takeGroup(sources, span), new ArrayList<>());
			while (!rest.isEmpty() && rest.element().last() <= group.last()) {
				Item log = rest.remove();
				if (log.first() >= group.first()) {
					group.covered.add(log);
				}
			}
			groups.add(group);
		}
		return groups;
	}

	private static List<Item> takeGroup(Deque<Item> logs, long span) {
		List<Item> taken = new ArrayList<>();
		long bytes = 0;
		long earliest = Long.MAX_VALUE;
		long latest = 0;
		while (!logs.isEmpty()) {
			Item log = logs.element();
			bytes += log.size();
			earliest = log.hasData() ? Math.min(earliest, log.earliest()) : earliest;
			latest = Math.max(latest, log.latest());
			if (!taken.isEmpty() && (log.first() > taken.get(taken.size() - 1).last() + 1 || bytes > MOST_BYTES
					|| log.last() - taken.get(0).first() >= MOST_ENTRIES || latest - earliest > span)) {
				break;
			}
			taken.add(logs.remove());
		}
		return taken;
	}

	long first() {
		return this.sources.get(0).first();
	}

	long last() {
		return this.sources.get(this.sources.size() - 1).last();
	}

}
