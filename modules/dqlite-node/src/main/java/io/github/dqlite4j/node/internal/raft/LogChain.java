package io.github.dqlite4j.node.internal.raft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import io.github.dqlite4j.node.internal.raft.RaftState.Findings;
import io.github.dqlite4j.node.internal.raft.RaftState.Step;
import io.github.dqlite4j.node.internal.raft.RaftState.Stretch;
import io.github.dqlite4j.node.internal.raft.Segment.Rest;

/**
 * Follows the log from a snapshot to its end, and decides whether that is the end that
 * the node wrote. The name of a closed segment has its first and last index. An open one
 * has only a number, and continues the segment before it.
 */
final class LogChain {

	static final Pattern CLOSED = Pattern.compile("\\d{16}-\\d{16}");

	static final Pattern OPEN = Pattern.compile("open-\\d{1,18}");

	private final Snapshots snapshots;

	private final Progress progress;

	private final Findings findings;

	/** The steps for the part of the log behind a loss, in the order of the log. */
	private final List<Step> unreachable = new ArrayList<>();

	private final List<Stretch> stretches = new ArrayList<>();

	private LogPosition last;

	private Configuration configuration;

	LogChain(Snapshots snapshots, Progress progress, Findings findings) {
		this.snapshots = snapshots;
		this.progress = progress;
		this.findings = findings;
		this.last = snapshots.position();
		this.configuration = snapshots.configuration();
	}

	/**
	 * Return the last entry that can be reached.
	 */
	LogPosition last() {
		return this.last;
	}

	/**
	 * Return the newest list of members, also if it is behind a loss.
	 */
	Configuration configuration() {
		return this.configuration;
	}

	/**
	 * Return where the entries after the snapshot are, up to the last one.
	 */
	List<Stretch> stretches() {
		return List.copyOf(this.stretches);
	}

	void follow(List<Segment> found) {
		UnclosedSegments unclosed = new UnclosedSegments(found, this.progress, this.last.index());
		List<Segment> segments = unclosed.close(this.findings);
		List<Segment> closed = closed(segments);
		List<Segment> open = open(segments);
		long base = this.last.index();
		List<Segment> older = closed.stream().filter((segment) -> end(segment) <= base).toList();
		List<Segment> newer = closed.stream().filter((segment) -> end(segment) > base).toList();
		newer.forEach((segment) -> followClosed(segment, closed));
		long keptFrom = (this.last.index() > base) ? first(newer.get(0)) : base + 1;
		long closedEnd = closed.isEmpty() ? 0 : end(closed.get(closed.size() - 1));
		checkClosedEnd(closedEnd, hasEntries(open));
		if (isWhole() && !unclosed.canFollow(this.last.index())) {
			lose("The open segments before open-" + this.progress.openCounter()
					+ " were not closed after an error of the disk, and it is unknown where their entries belong.");
		}
		long next = Math.max(Math.max(closedEnd, this.last.index()), this.progress.closed()) + 1;
		for (int i = 0; i < open.size(); i++) {
			rememberMembers(open.get(i), next);
			next += open.get(i).entries();
			followOpen(open.get(i), hasEntries(open.subList(i + 1, open.size())));
		}
		checkEnd();
		setAsideOlder(older, keptFrom, !newer.isEmpty() || hasEntries(open));
		this.unreachable.forEach((step) -> this.findings.steps().add(0, step));
		this.findings.steps().addAll(0, unclosed.steps());
		for (Step step : unclosed.steps()) {
			this.stretches.replaceAll((stretch) -> stretch.file().equals(step.newName())
					? new Stretch(step.file(), stretch.first(), stretch.last()) : stretch);
		}
	}

	/**
	 * Return how far closed segments continue a snapshot without a gap, by their names.
	 * @param names the sorted names of all files
	 */
	static long closedEnd(List<String> names, long snapshot) {
		long reached = snapshot;
		for (String name : names) {
			if (CLOSED.matcher(name).matches() && first(name) <= reached + 1) {
				reached = Math.max(reached, end(name));
			}
		}
		return reached;
	}

	/**
	 * Return the open segments in order.
	 */
	static List<Segment> open(List<Segment> segments) {
		return segments.stream()
			.filter((segment) -> OPEN.matcher(segment.name()).matches())
			.sorted(Comparator.comparingLong(LogChain::counter))
			.toList();
	}

	/**
	 * Return the closed segments in order. To remove entries, the engine first writes a
	 * shorter copy of a segment, which does not count while the original exists.
	 */
	private List<Segment> closed(List<Segment> segments) {
		List<Segment> closed = new ArrayList<>();
		for (Segment segment : segments.stream().sorted(Comparator.comparing(Segment::name)).toList()) {
			if (!CLOSED.matcher(segment.name()).matches()) {
				continue;
			}
			if (!closed.isEmpty() && first(closed.get(closed.size() - 1)) == first(segment)) {
				String copy = closed.remove(closed.size() - 1).name();
				this.findings.notes().add("The segment " + copy + " is left from an unfinished removal of entries.");
				this.findings.steps().add(Step.setAside(copy));
			}
			closed.add(segment);
		}
		return closed;
	}

	private void followClosed(Segment segment, List<Segment> closed) {
		rememberMembers(segment, first(segment));
		long reached = this.last.index();
		if (isWhole() && first(segment) > reached + 1) {
			int before = closed.indexOf(segment) - 1;
			lose(missing((before >= 0) ? end(closed.get(before)) : 0, first(segment) - 1));
		}
		else if (isWhole() && first(segment) <= reached && reached > this.snapshots.position().index()) {
			lose("The segment " + segment.name() + " overlaps another one.");
		}
		long readable = first(segment) + segment.entries() - 1;
		if (isWhole() && readable > reached && readable <= end(segment)) {
			this.last = new LogPosition(segment.lastTerm(), readable);
			this.stretches.add(new Stretch(segment.name(), first(segment), readable));
			if (!isSound(segment)) {
				this.unreachable.add(new Step(segment.name(), segment.length(), name(first(segment), readable)));
			}
		}
		else {
			this.unreachable.add(Step.setAside(segment.name()));
		}
		if (!isSound(segment)) {
			lose(damaged(segment, readable));
		}
	}

	/**
	 * Check that the open segments continue where the closed ones end. The engine closes
	 * all segments before it takes a snapshot.
	 */
	private void checkClosedEnd(long closedEnd, boolean continues) {
		long expected = Math.max(this.progress.closed(),
				continues ? this.snapshots.highestBegun() : this.snapshots.highestWritten());
		long reached = this.last.index();
		if (isWhole() && reached < expected) {
			lose(missing(closedEnd, expected));
		}
		else if (isWhole() && continues && closedEnd > 0 && closedEnd < reached && this.progress.closed() != reached) {
			lose("The segment that begins with entry " + (closedEnd + 1)
					+ " is missing, so it is unknown where the open segment begins.");
		}
	}

	private void followOpen(Segment segment, boolean isFollowed) {
		if (isWhole() && segment.entries() > 0 && counter(segment) >= this.progress.openCounter()
				&& this.last.index() + 1 < this.progress.openFirst()) {
			lose("The entries " + (this.last.index() + 1) + " to " + (this.progress.openFirst() - 1)
					+ " are missing: the segment before " + segment.name() + " is lost or cut.");
		}
		if (!isWhole()) {
			this.unreachable.add(Step.setAside(segment.name()));
			return;
		}
		if (segment.entries() > 0) {
			this.stretches
				.add(new Stretch(segment.name(), this.last.index() + 1, this.last.index() + segment.entries()));
			this.last = new LogPosition(segment.lastTerm(), this.last.index() + segment.entries());
		}
		if (segment.rest() == Rest.NOTHING || segment.rest() == Rest.ZEROS) {
			return;
		}
		this.unreachable.add(new Step(segment.name(), (segment.entries() > 0) ? segment.length() : 0, segment.name()));
		if (segment.rest() == Rest.DAMAGED || segment.rest() == Rest.UNFINISHED && isFollowed) {
			lose(damaged(segment, this.last.index()));
		}
		else if (segment.rest() == Rest.UNFINISHED && this.last.index() >= this.progress.last()) {
			this.findings.unfinished()
				.add("The segment " + segment.name() + " has bytes after entry " + this.last.index()
						+ " that are no complete entry. They are taken for an unfinished write, which was never"
						+ " acknowledged.");
		}
	}

	private void checkEnd() {
		if (isWhole() && this.last.index() < this.progress.last()) {
			lose("The segment open-" + this.progress.openCounter()
					+ " is damaged, cut or missing: the log ends with entry " + this.last.index()
					+ ", but the node has written " + this.progress.last() + ".");
		}
		else if (isWhole() && !this.progress.stopped()) {
			this.findings.notes()
				.add("The node did not stop in order. Its log ends with entry " + this.last.index()
						+ ", and is known to be complete up to " + this.progress.last()
						+ ". If the machine lost power, a loss of later entries can't be told from writes that were"
						+ " never made.");
		}
	}

	/**
	 * Keep of the segments that the snapshot has replaced those that lead to the rest of
	 * the log. The engine reads all of these.
	 */
	private void setAsideOlder(List<Segment> older, long keptFrom, boolean continues) {
		int count = older.size();
		long next = keptFrom;
		while (count > 0 && isSound(older.get(count - 1)) && end(older.get(count - 1)) == next - 1) {
			count--;
			next = first(older.get(count));
		}
		if (count > 0 && end(older.get(count - 1)) != next - 1 && isWhole()) {
			// a log that ends before the snapshot is left if a follower stops while it
			// installs one
			(continues ? this.findings.flaws() : this.findings.notes()).add("The segment "
					+ name(end(older.get(count - 1)) + 1, next - 1) + " is missing. The snapshot has its entries.");
		}
		for (Segment segment : older.subList(0, count)) {
			if (!isSound(segment)) {
				this.findings.flaws().add(damaged(segment, first(segment) + segment.entries() - 1));
			}
			this.findings.steps().add(Step.setAside(segment.name()));
		}
	}

	private void rememberMembers(Segment segment, long first) {
		long index = first + segment.configuration().index() - 1;
		if (segment.configuration().index() > 0 && index > this.configuration.index()) {
			this.configuration = new Configuration(index, segment.configuration().members());
		}
	}

	private boolean isWhole() {
		return this.findings.losses().isEmpty();
	}

	private void lose(String sentence) {
		this.findings.losses().add(sentence);
	}

	private String missing(long closedBefore, long end) {
		return "The entries " + (this.last.index() + 1) + " to " + end
				+ " are missing: there is no sound snapshot of them, and no segment such as "
				+ name(closedBefore + 1, end) + ".";
	}

	private static String damaged(Segment segment, long readable) {
		return "The segment " + segment.name() + " is damaged after entry " + readable + ".";
	}

	private static boolean hasEntries(List<Segment> segments) {
		return segments.stream().anyMatch((segment) -> segment.entries() > 0);
	}

	private static boolean isSound(Segment closed) {
		return closed.rest() == Rest.NOTHING && closed.entries() == end(closed) - first(closed) + 1;
	}

	static long first(Segment closed) {
		return first(closed.name());
	}

	private static long first(String closed) {
		return Long.parseLong(closed.split("-")[0]);
	}

	static long end(Segment closed) {
		return end(closed.name());
	}

	static long end(String closed) {
		return Long.parseLong(closed.split("-")[1]);
	}

	static long counter(Segment open) {
		return Long.parseLong(open.name().split("-")[1]);
	}

	static String name(long first, long end) {
		return String.format(Locale.ROOT, "%016d-%016d", first, end);
	}

}
