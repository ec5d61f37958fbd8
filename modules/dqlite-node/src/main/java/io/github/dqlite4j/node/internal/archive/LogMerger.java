package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.spool.Spool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces many small logs by one ordinary log with all their entries. That needs no lock
 * and no record of its progress, because of three rules:
 * <ul>
 * <li>A node deletes a log only after it has itself stored one that covers it, and has
 * read that back. So a crash at any point only leaves logs that overlap.</li>
 * <li>The covering log must be longer. So two nodes that merge at once never delete each
 * other's result for the same entries.</li>
 * <li>The deletion waits. A listing is no snapshot, and could otherwise miss both the new
 * log and the old ones. Most restores that have listed the old ones end by then too.</li>
 * </ul>
 */
final class LogMerger {

	/** Fewer are not worth it, so the large logs of a busy cluster stay as they are. */
	static final int FEWEST_LOGS = 16;

	private static final Logger logger = LoggerFactory.getLogger(LogMerger.class);

	/** The pause between two looks, and before a deletion, is this part of a span. */
	private static final int PAUSES_PER_SPAN = 4;

	private static final int RETRY_INTERVALS = 5;

	/** A failed merge may have cost many downloads. */
	private static final int MERGE_RETRY_INTERVALS = 150;

	private final HistoryStore history;

	private final ArchiveSettings settings;

	private final Spool spool;

	private final RecentLogs recent;

	private final int fewestLogs;

	private final LongSupplier nanoTime;

	private final Deque<MergeGroup> planned = new ArrayDeque<>();

	private final Deque<Merged> merged = new ArrayDeque<>();

	private final Set<Item> unusable = new HashSet<>();

	/** The entry up to which the logs need not be listed again. */
	private long settled;

	/** The shipper's cursor at the last look, or -1 if another look is needed. */
	private long lookedAt = -1;

	private long nextLook;

	private long nextAttempt;

	private boolean hasFailed;

	LogMerger(HistoryStore history, ArchiveSettings settings, Spool spool, RecentLogs recent, int fewestLogs,
			LongSupplier nanoTime) {
		this.history = history;
		this.settings = settings;
		this.spool = spool;
		this.recent = recent;
		this.fewestLogs = fewestLogs;
		this.nanoTime = nanoTime;
		this.nextLook = nanoTime.getAsLong();
		this.nextAttempt = this.nextLook;
	}

	/**
	 * Take one step if any is due.
	 * @param uploads whether it falls to this node to upload
	 * @param cursor how far the log is in the store
	 * @return whether anything was due
	 */
	boolean run(boolean uploads, long cursor) throws IOException {
		if (!isOver(this.nextAttempt)) {
			return false;
		}
		if (!uploads && !this.planned.isEmpty()) {
			planAgain(this.planned.element().first());
		}
		Duration retry = this.settings.interval().multipliedBy(RETRY_INTERVALS);
		try {
			if (!this.merged.isEmpty() && isOver(this.merged.element().due)) {
				deleteCovered(this.merged.element());
				this.merged.remove();
			}
			else if (!this.planned.isEmpty()) {
				retry = this.settings.interval().multipliedBy(MERGE_RETRY_INTERVALS);
				merge(this.planned.element());
				this.planned.remove();
			}
			else if (uploads && cursor != this.lookedAt && isOver(this.nextLook)) {
				look();
				this.lookedAt = cursor;
			}
			else if (!this.hasFailed) {
				return false;
			}
		}
		catch (HistoryStore.BadItemException ex) {
			doWithout(ex);
		}
		catch (IOException | RuntimeException ex) {
			this.hasFailed = true;
			this.nextAttempt = after((retry.compareTo(pause()) < 0) ? retry : pause());
			throw ex;
		}
		this.hasFailed = false;
		return true;
	}

	private void look() throws IOException {
		List<Item> logs = this.history.list(Item.Kind.LOG, this.settled + 1)
			.stream()
			.filter((log) -> !this.unusable.contains(log))
			.toList();
		List<MergeGroup> groups = MergeGroup.of(logs, TimeUnit.MICROSECONDS.convert(this.settings.mergeSpan()));
		for (MergeGroup group : groups.subList(0, Math.max(0, groups.size() - 1))) {
			if (group.covered().size() >= this.fewestLogs) {
				this.planned.add(group);
			}
			this.settled = group.last();
		}
		this.recent.forget(this.planned.isEmpty() ? this.settled : this.planned.element().first() - 1);
		this.nextLook = after(pause());
	}

	private void merge(MergeGroup group) throws IOException {
		this.spool.requireRoomFor(2 * group.sources().stream().mapToLong(Item::size).sum());
		Path source = this.spool.temporary();
		Path target = this.spool.temporary();
		try {
			CheckedFile content = CheckedFile.create(target);
			Item stored = this.history.put(write(group, source, content), content);
			this.unusable.remove(stored);
			this.merged
				.add(new Merged(stored, group.covered().stream().filter(stored::replaces).toList(), after(pause())));
			this.recent.forget(stored.last());
		}
		finally {
			this.spool.discard(source);
			this.spool.discard(target);
		}
	}

	/**
	 * The marks of all logs must agree. A restore could otherwise no longer see that two
	 * copies of a cluster have written them.
	 */
	private Item write(MergeGroup group, Path scratch, CheckedFile target) throws IOException {
		Map<Long, List<Item>> endings = group.covered().stream().collect(Collectors.groupingBy(Item::last));
		Item first = group.sources().get(0);
		CheckedFile source = fetch(first, scratch);
		long markBefore = LogReader.read(first, source, first.first() - 1, (entry, pages) -> false);
		try (OutputStream out = target.output(); LogWriter writer = new LogWriter(out, first.first() - 1, markBefore)) {
			for (Item log : group.sources()) {
				if (!log.equals(first)) {
					source = fetch(log, scratch);
				}
				Item before = writer.item();
				long mark = LogReader.read(log, source, before.last(), (entry, pages) -> {
					for (Item ending : endings.getOrDefault(entry.index(), List.of())) {
						requireSameLog(ending, entry.mark(), ending);
					}
					writer.write(entry, pages);
					return true;
				});
				requireSameLog(before, mark, log);
			}
			return writer.item();
		}
	}

	private void requireSameLog(Item ending, long mark, Item suspect) throws IOException {
		if (ending.contradicts(mark)) {
			throw this.history.bad(suspect, Replay.DIVERGED);
		}
	}

	private CheckedFile fetch(Item log, Path file) throws IOException {
		requireNoInterrupt();
		CheckedFile copy = this.recent.copy(log, file);
		return (copy != null) ? copy : this.history.get(log, file);
	}

	/**
	 * The oldest go first. A restore of an earlier release that misses one of them then
	 * passes over the rest, and does not begin again for each.
	 */
	private void deleteCovered(Merged next) throws IOException {
		Path scratch = this.spool.temporary();
		try {
			this.history.get(next.log, scratch);
		}
		catch (HistoryStore.BadItemException ex) {
			this.merged.remove();
			throw ex;
		}
		finally {
			this.spool.discard(scratch);
		}
		for (Item log : next.covered) {
			requireNoInterrupt();
			this.history.delete(log);
		}
	}

	/**
	 * A missing log is no fault here: another node may have merged or pruned it.
	 */
	private void doWithout(HistoryStore.BadItemException bad) {
		if (!bad.isMissing()) {
			logger.error("{} The archive {} merges its logs without it. Run 'dqlite archive --verify'.",
					bad.getMessage(), this.history.store());
			this.unusable.add(bad.item());
		}
		planAgain(
				Math.min(bad.item().first(), this.planned.isEmpty() ? Long.MAX_VALUE : this.planned.element().first()));
	}

	private void planAgain(long from) {
		this.planned.clear();
		this.settled = Math.min(this.settled, from - 1);
		this.lookedAt = -1;
	}

	private static void requireNoInterrupt() throws InterruptedIOException {
		if (Thread.currentThread().isInterrupted()) {
			throw new InterruptedIOException("Merging the logs was interrupted");
		}
	}

	private Duration pause() {
		return this.settings.mergeSpan().dividedBy(PAUSES_PER_SPAN);
	}

	private long after(Duration pause) {
		return this.nanoTime.getAsLong() + pause.toNanos();
	}

	private boolean isOver(long time) {
		return this.nanoTime.getAsLong() - time >= 0;
	}

	/**
	 * A log that this node has stored, and the logs to delete when their time is due.
	 */
	private record Merged(Item log, List<Item> covered, long due) {
	}

}
