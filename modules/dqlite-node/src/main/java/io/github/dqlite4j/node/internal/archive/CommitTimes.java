package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

import io.github.dqlite4j.node.internal.raft.Entry;
import org.jspecify.annotations.Nullable;

/**
 * Finds the last commit before a time, in a log whose clocks may have jumped. A restore
 * stops at the first later commit, and is refused if the times leave a doubt. For Monday
 * noon, and commits that have these times in the order of the log:
 * <ul>
 * <li>Sunday, Tuesday, last month: it ends with Sunday.</li>
 * <li>Sunday, last month, Tuesday: refused, as the second commit may be of any time
 * between the others.</li>
 * <li>Sunday, Tuesday, Monday morning: refused, as either of the last two may be
 * wrong.</li>
 * </ul>
 */
final class CommitTimes {

	/** By how many microseconds the clocks of two leaders may differ. */
	static final long SKEW = 1_000_000;

	private final HistoryStore history;

	private final List<Item> logs;

	private final Path directory;

	CommitTimes(HistoryStore history, Catalog catalog, Path directory) {
		this.history = history;
		this.logs = catalog.logs().stream().filter(Item::hasData).toList();
		this.directory = directory;
	}

	/**
	 * Return the last commit to restore, or {@code null} if all are later.
	 * @throws AmbiguousRestoreException if a clock has jumped so that it is unknown
	 */
	@Nullable Entry lastAt(long time, List<String> warnings) throws IOException {
		Entry last = last(new Range(0, Long.MAX_VALUE, 0, time), true);
		if (last == null) {
			return null;
		}
		Entry later = first(new Range(0, last.index(), time, Long.MAX_VALUE));
		if (later != null) {
			Entry before = last(new Range(0, later.index(), 0, time), true);
			if (before == null) {
				throw ambiguous(time, later, last, later.index() - 1);
			}
			Entry again = last(new Range(later.index(), Long.MAX_VALUE, before.time(), time), false);
			if (again != null && later.time() - again.time() > SKEW) {
				throw ambiguous(time, later, again, later.index() - 1);
			}
			warnings.add("A clock has jumped: " + describe(later, last) + ". The restore ends before both.");
			last = before;
		}
		Entry ahead = last(new Range(0, last.index(), last.time() + SKEW, Long.MAX_VALUE), false);
		if (ahead != null) {
			throw ambiguous(time, ahead, last, ahead.index());
		}
		return last;
	}

	private @Nullable Entry first(Range range) throws IOException {
		// uploads of several members overlap, so a log can end later and begin earlier
		for (Item log : this.logs.stream().sorted(Comparator.comparingLong(Item::first)).toList()) {
			List<Entry> found = find(log, range, false);
			if (!found.isEmpty()) {
				return found.get(0);
			}
		}
		return null;
	}

	private @Nullable Entry last(Range range, boolean withEstimates) throws IOException {
		for (int i = this.logs.size() - 1; i >= 0; i--) {
			List<Entry> found = find(this.logs.get(i), range, withEstimates);
			if (!found.isEmpty()) {
				return found.get(found.size() - 1);
			}
		}
		return null;
	}

	/**
	 * An estimated time can be any amount too late, so it proves no jump of a clock.
	 */
	private List<Entry> find(Item log, Range range, boolean withEstimates) throws IOException {
		if (!range.overlaps(log.first(), log.last(), log.earliest(), log.latest())) {
			return List.of();
		}
		return this.history.commits(log, this.directory)
			.stream()
			.filter((entry) -> withEstimates || !entry.isEstimated())
			.filter((entry) -> range.overlaps(entry.index(), entry.index(), entry.time(), entry.time()))
			.toList();
	}

	private AmbiguousRestoreException ambiguous(long time, Entry high, Entry low, long certain) {
		return new AmbiguousRestoreException("The restore of " + this.history.store() + " to " + Micros.instant(time)
				+ " is ambiguous, because a clock has jumped: " + describe(high, low) + ". Choose entry " + certain
				+ " to leave out the commits in doubt, or " + low.index()
				+ " to include them: run 'dqlite restore' with" + " --history " + this.history.id()
				+ " --entry NUMBER, or set restore of a node to entry:NUMBER@" + this.history.id() + ".");
	}

	private static String describe(Entry high, Entry low) {
		return "entry " + high.index() + " has the time " + Micros.instant(high.time()) + ", and the later entry "
				+ low.index() + " has " + Micros.instant(low.time());
	}

	/**
	 * The commits between two entries whose time is after one time, and not after
	 * another.
	 */
	private record Range(long afterEntry, long beforeEntry, long afterTime, long untilTime) {

		boolean overlaps(long first, long last, long earliest, long latest) {
			return last > this.afterEntry && first < this.beforeEntry && latest > this.afterTime
					&& earliest <= this.untilTime;
		}

	}

}
