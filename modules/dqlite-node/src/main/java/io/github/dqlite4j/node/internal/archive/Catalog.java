package io.github.dqlite4j.node.internal.archive;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the names of a history's objects say. Logs may overlap, because several members
 * can upload. Each list is ordered by the last entries.
 *
 * @param bases the bases
 * @param gaps the recorded gaps
 * @param logs the logs
 */
record Catalog(List<Item> bases, List<Item> gaps, List<Item> logs) {

	Stream<Item> all() {
		return Stream.of(this.bases, this.gaps, this.logs).flatMap(List::stream);
	}

	/**
	 * Return the last entry that is known to have been committed.
	 */
	long end() {
		return all().mapToLong(Item::last).max().orElse(0);
	}

	Catalog withBase(Item base) {
		return new Catalog(Stream.concat(Stream.of(base), this.bases.stream()).toList(), this.gaps, this.logs);
	}

	Catalog without(Item item) {
		Predicate<Item> other = Predicate.not(item::equals);
		return new Catalog(this.bases.stream().filter(other).toList(), this.gaps,
				this.logs.stream().filter(other).toList());
	}

	/**
	 * Leave out each log whose entries are all in another, as during a merge.
	 */
	static List<Item> widest(List<Item> logs) {
		List<Item> widest = new ArrayList<>();
		for (Item log : logs.stream()
			.sorted(Comparator.comparingLong(Item::first).thenComparingLong((each) -> -each.last()))
			.toList()) {
			if (widest.isEmpty() || log.last() > widest.get(widest.size() - 1).last()) {
				widest.add(log);
			}
		}
		return widest;
	}

	/**
	 * Return logs that continue after an entry without a hole, as far as possible.
	 */
	List<Item> chain(long after) {
		List<Item> chain = new ArrayList<>();
		long reached = after;
		for (Item log : this.logs) {
			if (log.first() <= reached + 1 && log.last() > reached) {
				chain.add(log);
				reached = log.last();
			}
		}
		return chain;
	}

	/**
	 * Return the last entry of that chain.
	 */
	long reach(long after) {
		return chain(after).stream().mapToLong(Item::last).reduce(after, Math::max);
	}

	/**
	 * Return a whole base and the increments that lead from it to a given base, or none
	 * if one of them is missing. All bases at an entry have the same data, so any will
	 * do.
	 */
	List<Item> lineage(Item base) {
		if (!base.isIncrement()) {
			return List.of(base);
		}
		return this.bases.stream()
			.filter((earlier) -> earlier.last() == base.first() - 1 && earlier.last() < base.last())
			.map(this::lineage)
			.filter((lineage) -> !lineage.isEmpty())
			.min(Comparator.comparingInt(List::size))
			.map((lineage) -> Stream.concat(lineage.stream(), Stream.of(base)).toList())
			.orElse(List.of());
	}

	/**
	 * Return the bases that lack none on which they build.
	 */
	List<Item> usableBases() {
		return this.bases.stream().filter((base) -> !lineage(base).isEmpty()).toList();
	}

	/**
	 * Return the newest whole base before which a usable base, and all later ones, need
	 * nothing. Two members may have built on different bases at once.
	 */
	Item foundation(Item base) {
		Item whole = lineage(base).get(0);
		List<Item> usable = usableBases();
		for (int i = usable.size() - 1; i >= 0 && usable.get(i).last() >= whole.last(); i--) {
			Item other = lineage(usable.get(i)).get(0);
			whole = (other.last() < whole.last()) ? other : whole;
		}
		return whole;
	}

	/**
	 * Return the newest usable base that does not go beyond an entry.
	 */
	Optional<Item> baseFor(long entry) {
		return usableBases().stream().filter((base) -> base.last() <= entry).reduce((older, newer) -> newer);
	}

	boolean isRecordedGap(long entry) {
		return this.gaps.stream().anyMatch((gap) -> gap.first() <= entry && entry <= gap.last());
	}

	/**
	 * Return what can be restored, oldest first.
	 */
	List<History.Span> spans() {
		List<History.Span> spans = new ArrayList<>();
		long reached = -1;
		for (Item base : usableBases()) {
			if (base.last() <= reached) {
				continue;
			}
			reached = reach(base.last());
			List<Item> chain = chain(base.last()).stream().filter(Item::hasData).toList();
			long from = base.latest();
			long to = from;
			if (!chain.isEmpty()) {
				Item first = chain.get(0);
				long logged = (first.first() > base.last()) ? first.earliest() : first.latest();
				from = (base.last() == 0) ? logged : Math.min(from, logged);
				to = chain.get(chain.size() - 1).latest();
			}
			if (base.last() > 0 || !chain.isEmpty()) {
				spans.add(new History.Span(Micros.instant(from), Micros.instant(to), base.last(), reached));
			}
		}
		return spans;
	}

	/**
	 * Return the newest base from which all moments within the retention can be reached.
	 * A clock that has jumped must not make young data look old. So the steps between the
	 * later logs must add up to the retention too. A step back counts against them. Steps
	 * beyond the retention are left out, and so is the longest of the others.
	 * @param now the time in microseconds
	 * @param retention its length in microseconds
	 * @param waited for how long the newest log is known to have existed
	 */
	Optional<Item> oldestNeeded(long now, long retention, long waited) {
		List<Item> timed = this.logs.stream().filter(Item::hasData).toList();
		long later = now - waited;
		long passed = waited;
		long longest = 0;
		for (int i = timed.size() - 1; i >= 0; i--) {
			Item log = timed.get(i);
			long step = later - log.latest();
			if (Math.abs(step) <= retention) {
				passed += step;
				longest = Math.max(longest, step);
			}
			later = log.latest();
			if (passed - longest >= retention && log.latest() <= now - retention) {
				return baseFor(log.last());
			}
		}
		return Optional.empty();
	}

}
