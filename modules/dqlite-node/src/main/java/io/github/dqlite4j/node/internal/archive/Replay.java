package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.databases.DatabaseFiles;
import io.github.dqlite4j.node.internal.databases.Increment;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.PageChange;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.Seed;
import org.jspecify.annotations.Nullable;

/**
 * Writes the databases of a history as they were at a moment. If an object turns out to
 * be bad, it begins again without it, because an older base or another member's upload
 * may do as well. If the cluster has merged it meanwhile, the merged log takes its place.
 */
final class Replay {

	static final String DIVERGED = "does not continue the log before it: two copies of a cluster have written this history";

	static final String MISFIT = "does not fit the data before it: ";

	/** Has the identity of the cluster, which a restored one must not inherit. */
	static final String CLUSTER_DATABASE = ".cluster";

	private final HistoryStore history;

	private final Moment moment;

	private final Path directory;

	private final Archive.Progress progress;

	private long end;

	private final List<String> faults = new ArrayList<>();

	private final List<String> warnings = new ArrayList<>();

	private final Set<Item> unusable = new HashSet<>();

	private Catalog catalog;

	private long reached;

	/** The furthest that an attempt came before a page had a wrong checksum. */
	private History.@Nullable Span beforeMismatch;

	/** Stands in for the first base, if that was never uploaded. */
	private @Nullable Path rebuiltBase;

	Replay(HistoryStore history, Moment moment, Path directory, Archive.Progress progress) throws IOException {
		this.history = history;
		this.moment = moment;
		this.directory = directory;
		this.progress = progress;
		this.catalog = history.catalog();
		this.end = this.catalog.end();
	}

	Replayed run(List<String> earlierWarnings) throws IOException {
		try {
			if (this.catalog.usableBases().isEmpty()) {
				rebuildBase();
			}
			return replayWithSoundObjects(earlierWarnings);
		}
		finally {
			if (this.rebuiltBase != null) {
				Files.deleteIfExists(this.rebuiltBase);
			}
		}
	}

	/**
	 * A cluster can be lost before its first base is uploaded. If it was restored from
	 * this archive, the same restore gives that base again, page for page. If its log
	 * begins with the first entry, the base is empty.
	 */
	private void rebuildBase() throws IOException {
		Origin.Position source = Origin.of(this.history).restoredFrom().orElse(null);
		Map<String, CheckedFile> databases = Map.of();
		Item base = Item.of(Item.Kind.BASE, 0, 0, 0);
		if (source != null) {
			Replayed first = new Replay(new HistoryStore(this.history.store(), source.history()),
					Moment.entry(source.entry()), this.directory, this.progress)
				.run(List.of());
			databases = first.files();
			base = Item.of(Item.Kind.BASE, 0, Seed.INDEX, Micros.of(first.reached()));
		}
		else if (this.catalog.reach(0) == 0) {
			return;
		}
		try {
			this.rebuiltBase = Files.createTempFile(this.directory, "base-", "");
			Seed.writeSnapshot(this.rebuiltBase, databases);
		}
		finally {
			for (CheckedFile file : databases.values()) {
				Files.delete(file.path());
			}
		}
		this.catalog = this.catalog.withBase(base);
		this.end = this.catalog.end();
	}

	private Replayed replayWithSoundObjects(List<String> earlierWarnings) throws IOException {
		while (true) {
			this.warnings.clear();
			this.warnings.addAll(earlierWarnings);
			this.faults.forEach((fault) -> this.warnings.add(fault + " The restore did without it."));
			try {
				Instant time = this.moment.time();
				return replayTo((time != null) ? entryAt(Micros.of(time))
						: this.moment.equals(Moment.LATEST) ? this.end : this.moment.entry());
			}
			catch (HistoryStore.BadItemException ex) {
				doWithout(ex);
			}
		}
	}

	/**
	 * Take all logs that have been merged by now, so as not to begin again for each.
	 */
	private void doWithout(HistoryStore.BadItemException bad) throws IOException {
		this.unusable.add(bad.item());
		this.catalog = this.catalog.without(bad.item());
		if (!isMerged(bad)) {
			this.faults.add(String.valueOf(bad.getMessage()));
			return;
		}
		this.catalog = new Catalog(this.catalog.bases(), this.catalog.gaps(), Catalog.widest(
				this.history.list(Item.Kind.LOG, 0).stream().filter((log) -> !this.unusable.contains(log)).toList()));
	}

	private boolean isMerged(HistoryStore.BadItemException bad) throws IOException {
		return this.history.mergedInto(bad).filter((log) -> !this.unusable.contains(log)).isPresent();
	}

	/**
	 * Find the entry before the first commit that is later than a time, and check that no
	 * earlier commit can be in a hole behind it.
	 */
	private long entryAt(long time) throws IOException {
		Entry last = new CommitTimes(this.history, this.catalog, this.directory).lastAt(time, this.warnings);
		long target = -1;
		long knownUntil = 0;
		if (last != null) {
			Item log = this.catalog.logs()
				.stream()
				.filter((each) -> each.first() <= last.index() && each.last() >= last.index())
				.reduce((older, newer) -> newer)
				.orElseThrow();
			for (Entry next : commits(log)) {
				if (next.index() > last.index()) {
					warnIfEstimated(next);
					return next.index() - 1;
				}
			}
			target = log.last();
			knownUntil = last.time();
		}
		for (Item base : this.catalog.bases()) {
			// a base counts as a commit unless the log contradicts its time
			if (base.last() >= Math.max(1, target) && base.latest() <= time
					&& base.latest() >= knownUntil - CommitTimes.SKEW && commitsAfter(target).isEmpty()
					&& !hasCommitAfter(base, time)) {
				target = base.last();
				knownUntil = Math.max(knownUntil, base.latest());
			}
		}
		if (target < 0) {
			throw unreachable(target);
		}
		Item next = commitsAfter(target).orElse(null);
		if (next != null) {
			warnIfEstimated(next);
			target = Math.max(target, next.first() - 1);
		}
		else {
			target = this.catalog.reach(target);
			if (target < this.end && time > knownUntil) {
				throw unreachable(target);
			}
		}
		return target;
	}

	private Optional<Item> commitsAfter(long entry) {
		return this.catalog.chain(entry).stream().filter(Item::hasData).findFirst();
	}

	private boolean hasCommitAfter(Item base, long time) {
		return this.catalog.logs().stream().anyMatch((log) -> log.last() <= base.last() && log.latest() > time);
	}

	private void warnIfEstimated(Item next) throws IOException {
		try {
			warnIfEstimated(commits(next).get(0));
		}
		catch (HistoryStore.BadItemException ex) {
			if (isMerged(ex)) {
				throw ex;
			}
			this.warnings.add(ex.getMessage() + " It has only later commits.");
		}
	}

	private void warnIfEstimated(Entry next) {
		if (next.isEstimated()) {
			this.warnings
				.add("The leader at that time was of an earlier release, and gave its commits no time. Those that"
						+ " were noticed from " + Micros.instant(next.time()) + " on are left out, but may be older.");
		}
	}

	private List<Entry> commits(Item log) throws IOException {
		return this.history.commits(log, this.directory);
	}

	private Replayed replayTo(long target) throws IOException {
		Item base = this.catalog.baseFor(target).orElse(null);
		if (base == null || target == 0 || this.catalog.reach(base.last()) < target) {
			throw unreachable(target);
		}
		List<Item> route = new ArrayList<>(this.catalog.lineage(base));
		for (Item log : this.catalog.chain(base.last())) {
			if (route.get(route.size() - 1).last() < target) {
				route.add(log);
			}
		}
		this.reached = 0;
		DatabaseFiles files = new DatabaseFiles(this.directory);
		try (files) {
			apply(route, target, files);
			files.remove(CLUSTER_DATABASE);
			this.reached = (this.reached != 0) ? this.reached : timeOf(base);
		}
		catch (IOException | RuntimeException ex) {
			for (String name : files.byName().keySet()) {
				files.remove(name);
			}
			throw ex;
		}
		return new Replayed(this.history.id(), target, Micros.instant(this.reached), files.byName(),
				List.copyOf(this.warnings));
	}

	/**
	 * Return the time of the last commit in a base, whose snapshot may have been written
	 * much later.
	 */
	private long timeOf(Item base) throws IOException {
		List<Item> logs = this.catalog.logs()
			.stream()
			.filter((log) -> log.hasData() && log.first() <= base.last())
			.toList();
		for (int i = logs.size() - 1; i >= 0 && this.catalog.reach(logs.get(i).last()) >= base.last(); i--) {
			Optional<Entry> last = commits(logs.get(i)).stream()
				.filter((entry) -> entry.index() <= base.last())
				.reduce((older, newer) -> newer);
			if (last.isPresent()) {
				return last.get().time();
			}
		}
		return base.latest();
	}

	private void apply(List<Item> route, long target, DatabaseFiles files) throws IOException {
		long total = route.stream().mapToLong(Item::size).sum();
		this.progress.report(0, total);
		List<Item> stored = route.subList((this.rebuiltBase != null) ? 1 : 0, route.size());
		try (Downloads downloads = new Downloads(this.history, stored, this.directory)) {
			Item before = route.get(0);
			load(before, downloads, files, total);
			long done = before.size();
			for (Item item : route.subList(1, route.size())) {
				long earlier = done;
				this.progress.report(earlier, total);
				CheckedFile file = downloads.next((bytes) -> this.progress.report(earlier + bytes, total));
				if (item.isIncrement()) {
					applyIncrement(item, file, files);
				}
				else {
					applyLog(item, file, before, target, files);
				}
				before = item;
				done += item.size();
			}
		}
		this.progress.report(total, total);
	}

	/**
	 * Fetching a whole base and unpacking it each count as half of its bytes. Unpacking
	 * compares the checksum at its end.
	 */
	private void load(Item base, Downloads downloads, DatabaseFiles files, long total) throws IOException {
		Path file = (this.rebuiltBase != null) ? this.rebuiltBase
				: downloads.next((bytes) -> this.progress.report(bytes / 2, total)).path();
		double content = Math.max(1, RaftDirectory.snapshotContentSize(file));
		files.load(file,
				(bytes) -> this.progress.report((long) (base.size() * (1 + Math.min(1, bytes / content)) / 2), total));
	}

	private void applyIncrement(Item increment, CheckedFile file, DatabaseFiles files) throws IOException {
		try {
			Increment.apply(file, files);
		}
		catch (PageChange.MismatchException ex) {
			throw this.history.bad(increment, MISFIT + ex.getMessage());
		}
	}

	private void applyLog(Item log, CheckedFile file, Item before, long target, DatabaseFiles files)
			throws IOException {
		long mark = LogReader.read(log, file, before.last(), (entry, pages) -> {
			try {
				files.apply(entry, pages);
			}
			catch (PageChange.MismatchException ex) {
				if (before.contradicts(LogReader.read(log, file, before.last(), (first, unread) -> false))) {
					throw this.history.bad(log, DIVERGED);
				}
				throw blameMismatch(log, entry.index(), target, ex.getMessage() + " at entry " + entry.index());
			}
			this.reached = entry.hasData() ? entry.time() : this.reached;
			return entry.index() < target;
		});
		if (before.contradicts(mark)) {
			throw this.history.bad(log, DIVERGED);
		}
	}

	/**
	 * A wrong checksum does not tell whether the change or the page before it is wrong.
	 * All members have the same entries, but a base has the pages of just one. So the
	 * base is given up first, as long as an older one leads to the target.
	 */
	private IOException blameMismatch(Item log, long entry, long target, String mismatch) {
		if (this.reached != 0 && (this.beforeMismatch == null || this.beforeMismatch.lastEntry() < entry)) {
			Instant time = Micros.instant(this.reached);
			this.beforeMismatch = new History.Span(time, time, entry - 1, entry - 1);
		}
		Item base = this.catalog.baseFor(target).orElseThrow();
		Catalog others = this.catalog.without(base);
		if (others.baseFor(target).filter((older) -> others.reach(older.last()) >= target).isPresent()) {
			return this.history.bad(base, "does not fit the log after it: " + mismatch);
		}
		return this.history.bad(log, MISFIT + mismatch);
	}

	private UnreachableMomentException unreachable(long target) {
		List<History.Span> spans = this.catalog.spans();
		History.Span before = Stream
			.concat(spans.stream().filter((span) -> span.firstEntry() <= target && target > 0),
					Stream.ofNullable(this.beforeMismatch))
			.max(Comparator.comparingLong(History.Span::lastEntry))
			.orElse(null);
		List<String> text = new ArrayList<>(this.faults);
		text.add(0, "The history " + this.history.id() + " in " + this.history.store() + " can't be restored to "
				+ this.moment + ".");
		if (before != null) {
			long lacking = before.lastEntry() + 1;
			if (this.faults.isEmpty() && lacking <= this.end) {
				text.add(this.catalog.isRecordedGap(lacking)
						? "It has a gap: the cluster could not archive entry " + lacking + "."
						: "The object with entry " + lacking + " is missing.");
			}
			text.add("The last moment that can be reached before that is " + before.to() + " (entry "
					+ before.lastEntry() + ").");
		}
		spans.stream()
			.filter((span) -> before == null || span.firstEntry() > target)
			.findFirst()
			.ifPresent((span) -> text.add("The first later moment that can be reached is " + span.from() + "."));
		if (spans.isEmpty() && before == null) {
			text.add("It lacks a sound base or its first log, so no moment can be reached."
					+ " 'dqlite archive' lists the others. " + HistoryChoice.HOW_TO_NAME);
		}
		return new UnreachableMomentException(String.join(" ", text), (before != null) ? before.to() : null);
	}

}
