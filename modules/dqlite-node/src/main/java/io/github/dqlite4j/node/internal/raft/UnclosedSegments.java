package io.github.dqlite4j.node.internal.raft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.node.internal.raft.RaftState.Findings;
import io.github.dqlite4j.node.internal.raft.RaftState.Step;
import io.github.dqlite4j.node.internal.raft.Segment.Rest;

/**
 * Finds the place of the open segments before the one that was written last. The engines
 * of releases up to 58e546e4 went on when they could not rename a segment, and left files
 * such as these:
 *
 * <pre>
 * 1-1   open-1 (15 entries)   17-40   open-3 (6 entries)
 * </pre>
 *
 * The record of the progress says that {@code open-3} begins with entry 41. Going back
 * from there, {@code open-1} fills the gap from 2 to 16. Segments that are left over when
 * this reaches the snapshot are no longer needed.
 * <p>
 * A write that was reported as failed may still be in its file, and the next segment then
 * has other entries with the same numbers. So each segment counts with or without its
 * last write, and nothing is placed unless exactly one choice fits. A segment must also
 * fit between its neighbours by the terms and times of its entries.
 */
final class UnclosedSegments {

	private final Progress progress;

	private final long snapshot;

	private final List<Segment> segments;

	/** By their last entry. */
	private final NavigableMap<Long, Segment> closed = new TreeMap<>();

	private final List<Segment> unclosed;

	private final Map<List<Long>, List<List<Place>>> layouts = new HashMap<>();

	private final List<Step> steps = new ArrayList<>();

	UnclosedSegments(List<Segment> segments, Progress progress, long snapshot) {
		this.segments = new ArrayList<>(segments);
		this.progress = progress;
		this.snapshot = snapshot;
		segments.stream()
			.filter((segment) -> LogChain.CLOSED.matcher(segment.name()).matches())
			.forEach((segment) -> this.closed.put(LogChain.end(segment), segment));
		List<Segment> earlier = LogChain.open(segments)
			.stream()
			.filter((segment) -> !segment.isEmpty() && LogChain.counter(segment) < progress.openCounter())
			.toList();
		this.unclosed = areOfAnotherEngine(earlier) ? List.of() : earlier;
	}

	/**
	 * Another engine leaves the record as it is, and counts its open segments from 1
	 * again. These continue a log without gaps, and are not older than its end.
	 */
	private boolean areOfAnotherEngine(List<Segment> earlier) {
		return reachesSnapshot(beforeClosed(this.progress.openFirst() - 1)) && this.segments.stream()
			.filter((other) -> !earlier.contains(other))
			.noneMatch((other) -> earlier.stream().anyMatch((segment) -> segment.isOlderThan(other)));
	}

	/**
	 * Return all segments, with those that have a place as they would be after closing.
	 */
	List<Segment> close(Findings findings) {
		List<List<Place>> whole = layouts(this.unclosed.size(), this.progress.openFirst() - 1);
		List<List<Place>> found = whole.isEmpty() ? layoutsBeforeALoss() : whole;
		if (found.size() == 1) {
			found.get(0).forEach((place) -> close(place, findings));
		}
		if (whole.size() == 1) {
			remaining().forEach((segment) -> setAside(segment, findings));
		}
		return this.segments;
	}

	/**
	 * Return the changes that {@link #close} has decided on. The newest segment is
	 * renamed first, so that the others still have their place after a crash.
	 */
	List<Step> steps() {
		return this.steps;
	}

	/**
	 * Return whether the segments that have got no place can continue the closed ones.
	 * @param last the last entry before them
	 */
	boolean canFollow(long last) {
		return remaining().stream().mapToLong(Segment::entries).sum() <= Math.max(0,
				this.progress.openFirst() - 1 - last)
				&& remaining().stream().allMatch((segment) -> followsClosed(segment, last));
	}

	private List<Segment> remaining() {
		return this.unclosed.stream().filter(this.segments::contains).toList();
	}

	private void close(Place place, Findings findings) {
		String name = LogChain.name(place.first(), place.last());
		this.segments.remove(place.segment());
		this.segments.add(place.part().closedAs(name));
		this.steps.add(0, new Step(place.segment().name(), place.part().length(), name));
		// any crash can leave whole segments that were about to be renamed
		if (!place.part().equals(place.segment()) || this.closed.higherKey(place.last()) != null) {
			findings.flaws()
				.add(describe(place.segment()) + " It has the entries " + place.first() + " to " + place.last() + ".");
		}
	}

	private void setAside(Segment segment, Findings findings) {
		this.segments.remove(segment);
		this.steps.add(Step.setAside(segment.name()));
		findings.flaws().add(describe(segment) + " The log does not need it.");
	}

	private static String describe(Segment segment) {
		return "The segment " + segment.name() + " was not closed after an error of the disk.";
	}

	/**
	 * If another file is lost too, a recovery can still use the log up to there.
	 */
	private List<List<Place>> layoutsBeforeALoss() {
		for (long end : this.closed.descendingKeySet()) {
			List<List<Place>> found = IntStream.rangeClosed(1, this.unclosed.size())
				.mapToObj((count) -> layouts(count, end))
				.flatMap(List::stream)
				.distinct()
				.toList();
			if (!found.isEmpty()) {
				return found;
			}
		}
		return List.of();
	}

	/**
	 * Return up to two ways in which the oldest unclosed segments and the closed ones
	 * make a log.
	 * @param count how many unclosed segments there are to place
	 * @param last the entry with which that log ends
	 */
	private List<List<Place>> layouts(int count, long last) {
		long end = beforeClosed(last);
		List<Long> key = List.of((long) count, end);
		List<List<Place>> found = this.layouts.get(key);
		if (found == null) {
			found = findLayouts(count, end).distinct().limit(2).toList();
			this.layouts.put(key, found);
		}
		return found;
	}

	private Stream<List<Place>> findLayouts(int count, long end) {
		if (reachesSnapshot(end)) {
			boolean areNeedless = this.snapshot > 0 || this.unclosed.stream()
				.limit(count)
				.allMatch((segment) -> parts(segment).anyMatch(Segment::isEmpty));
			return areNeedless ? Stream.of(List.of()) : Stream.empty();
		}
		if (count == 0) {
			return Stream.empty();
		}
		Segment newest = this.unclosed.get(count - 1);
		List<List<Place>> found = new ArrayList<>();
		for (Segment part : parts(newest).toList()) {
			Place place = new Place(newest, part, end - part.entries() + 1);
			if (part.isEmpty()) {
				found.addAll(layouts(count - 1, end));
			}
			else if (fits(place)) {
				for (List<Place> older : layouts(count - 1, place.first() - 1)) {
					found.add(Stream.concat(older.stream(), Stream.of(place)).toList());
				}
			}
		}
		return found.stream();
	}

	private boolean fits(Place place) {
		Long before = this.closed.floorKey(place.last());
		Map.Entry<Long, Segment> after = this.closed.higherEntry(place.last());
		return place.first() > ((before != null) ? before : 0) && followsClosed(place.part(), place.last())
				&& (after == null || !after.getValue().isOlderThan(place.part()));
	}

	private boolean followsClosed(Segment segment, long index) {
		Map.Entry<Long, Segment> before = this.closed.floorEntry(index);
		return before == null || !segment.isOlderThan(before.getValue());
	}

	private long beforeClosed(long last) {
		long end = last;
		for (Segment each = this.closed.get(end); each != null
				&& LogChain.first(each) <= end; each = this.closed.get(end)) {
			end = LogChain.first(each) - 1;
		}
		return end;
	}

	/**
	 * Return whether the entries after this one are enough. A segment that reaches into
	 * the snapshot must also meet the closed one before it, if there still is one.
	 */
	private boolean reachesSnapshot(long end) {
		Map.Entry<Long, Segment> after = this.closed.higherEntry(end);
		boolean isCertain = end + 1 == this.progress.openFirst()
				|| after != null && LogChain.first(after.getValue()) == end + 1;
		return end <= this.snapshot && (isCertain || this.closed.floorKey(end) == null);
	}

	private static Stream<Segment> parts(Segment segment) {
		Segment shorter = segment.withoutLastWrite();
		return (segment.rest() == Rest.DAMAGED || shorter == null) ? Stream.empty() : Stream.of(segment, shorter);
	}

	/**
	 * Where a segment is in the log.
	 *
	 * @param part all of it, or what is before its last write
	 */
	private record Place(Segment segment, Segment part, long first) {

		long last() {
			return this.first + this.part.entries() - 1;
		}

	}

}
