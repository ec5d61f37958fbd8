package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.FormatException;
import io.github.dqlite4j.node.internal.spool.LocalLog;
import io.github.dqlite4j.node.internal.spool.Spool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads the committed entries that a history lacks. The leader does so in each
 * interval. A follower looks how far the store has come, and uploads only if that stands
 * still. Committed entries are the same on all members, so uploads need no lock.
 */
final class LogShipper {

	private static final Logger logger = LoggerFactory.getLogger(LogShipper.class);

	private static final int OBJECT_SIZE = 8 << 20;

	private static final int FOLLOWER_INTERVALS = 2;

	private static final int LOOK_INTERVALS = 5;

	/** Nearly all logs have changes, and a listing for each would double the requests. */
	private static final int FORMAT_INTERVALS = 15;

	private static final int STILL_LOOKS = 2;

	private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

	/** A store that takes no object in this time counts as stuck. */
	private static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(30);

	private static final long WRITE_PAUSE_NANOS = 10_000_000;

	private static final Deadline NOW = Deadline.within(Duration.ZERO);

	private final HistoryStore history;

	private final ArchiveSettings settings;

	private final CommitWatch commits;

	private final LocalLog log;

	private final Spool spool;

	private final RecentLogs recent = new RecentLogs();

	private final long begun;

	private final AtomicLong rewind = new AtomicLong(Long.MAX_VALUE);

	private final AtomicLong breaks = new AtomicLong();

	/** The last entry that is in the store or given up, or -1 before the first look. */
	private volatile long cursor = -1;

	private volatile boolean uploads;

	private volatile boolean hasRun;

	/**
	 * Until when the running or failed round counts as progress, or else {@code null}.
	 */
	private volatile @Nullable Deadline progress;

	/** The mark of the entry at the cursor, or 0 if no object ends there. */
	private long mark;

	private int stillLooks;

	private boolean hasFailed;

	private Deadline leaderRound = NOW;

	private Deadline followerRound = NOW;

	private Deadline nextLook = NOW;

	private Deadline nextFormatCheck = NOW;

	LogShipper(HistoryStore history, ArchiveSettings settings, CommitWatch commits, LocalLog log, Spool spool,
			long begun) {
		this.history = history;
		this.settings = settings;
		this.commits = commits;
		this.log = log;
		this.spool = spool;
		this.begun = begun;
	}

	/**
	 * Do what is due.
	 * @param isLast whether the node has stopped, so that everything is due
	 * @return whether anything was due
	 */
	boolean run(boolean isLast) throws IOException {
		long back = this.rewind.get();
		if (back < this.cursor) {
			moveTo(back);
		}
		this.rewind.compareAndSet(back, Long.MAX_VALUE);
		long committed = this.commits.committed();
		boolean leads = this.commits.leads();
		if (!leads || isLast) {
			this.nextLook = NOW;
		}
		if (committed <= Math.max(0, this.cursor)) {
			this.followerRound = this.settings.afterIntervals(FOLLOWER_INTERVALS);
			return false;
		}
		boolean isFilling = leads && !this.hasFailed && this.spool.isFilling();
		if (!isLast && !isFilling && !(leads ? this.leaderRound : this.followerRound).isOver()) {
			return false;
		}
		this.leaderRound = leads ? this.settings.afterIntervals(1) : NOW;
		this.followerRound = this.settings.afterIntervals(FOLLOWER_INTERVALS);
		this.progress = this.hasFailed ? NOW : Deadline.within(PROGRESS_TIMEOUT);
		this.hasFailed = true;
		try {
			runRound(committed, leads, isLast);
			this.hasFailed = false;
		}
		finally {
			this.progress = this.hasFailed ? NOW : null;
		}
		this.hasRun = true;
		return true;
	}

	private void runRound(long committed, boolean leads, boolean isLast) throws IOException {
		long before = this.cursor;
		if (before < 0) {
			Origin.sendWaiting(this.history, this.spool);
			HistoryName.announce(this.history, this.begun, this.spool, this.commits.archiveFormat());
		}
		lookIfDue(committed);
		this.stillLooks = (this.cursor == before && !leads) ? this.stillLooks + 1 : 0;
		this.uploads = leads || isLast || this.stillLooks >= STILL_LOOKS;
		if (this.uploads) {
			ship(committed);
		}
	}

	/**
	 * Move the cursor past what the store has.
	 */
	private void lookIfDue(long committed) throws IOException {
		if (!this.nextLook.isOver()) {
			return;
		}
		long from = (this.cursor >= 0) ? this.cursor : Math.min(committed, beginning());
		Catalog stored = new Catalog(List.of(), List.of(), this.history.list(Item.Kind.LOG, from));
		requireSameLog(stored, committed);
		if (this.mark != 0 && stored.logs().stream().noneMatch((each) -> each.first() <= from)) {
			this.breaks.incrementAndGet();
		}
		long reach = stored.reach(from);
		long reached = Math.min(reach, committed);
		this.mark = stored.logs()
			.stream()
			.filter((each) -> each.last() == reached)
			.mapToLong(Item::mark)
			.findAny()
			.orElse(0);
		this.cursor = reached;
		this.nextLook = (stored.end() > reached) ? NOW : this.settings.afterIntervals(LOOK_INTERVALS);
	}

	/**
	 * Return the entry after which this node's log can be of use. Entries before the
	 * first base are not.
	 */
	private long beginning() throws IOException {
		List<Item> bases = this.history.list(Item.Kind.BASE, 0);
		long before = this.log.first() - 1;
		if (bases.isEmpty()) {
			return (before == 0) ? 0 : this.log.snapshotIndex();
		}
		return Math.max(before, bases.get(0).last());
	}

	/**
	 * A data directory that was copied or set back has the identity of its cluster, but
	 * other entries. Mixed with the archived ones, they would restore to garbage.
	 */
	private void requireSameLog(Catalog stored, long committed) throws IOException {
		AtomicBoolean differs = new AtomicBoolean(
				this.commits.leads() && stored.end() > Math.max(this.commits.committed(), this.log.written()));
		Item newest = stored.logs()
			.stream()
			.filter((each) -> each.hasData() && each.last() <= committed)
			.reduce((older, newer) -> newer)
			.orElse(null);
		if (!differs.get() && newest != null && newest.mark() != this.mark) {
			try {
				this.log.read(newest.last(), newest.last(), (entry, pages) -> {
					differs.set(newest.contradicts(entry.mark()));
					return false;
				});
			}
			catch (FormatException ex) {
				logger.warn("{}. It can't be compared with the archive.", ex.getMessage());
				differs.set(false);
			}
		}
		if (differs.get()) {
			this.uploads = false;
			throw new IOException("The history " + this.history.id() + " has commits that this node lacks. That"
					+ " passes if it was paused, and another node now leads. If it lasts, its data directory was copied or"
					+ " set back: give the cluster another archive, or restore it from this one");
		}
	}

	private void ship(long committed) throws IOException {
		Deadline written = Deadline.within(WRITE_TIMEOUT);
		while (this.cursor < committed) {
			long snapshot = this.log.snapshotIndex();
			if (uploadNext(committed, snapshot)) {
				written = Deadline.within(WRITE_TIMEOUT);
				this.progress = Deadline.within(PROGRESS_TIMEOUT);
			}
			else if (this.cursor < snapshot) {
				this.breaks.incrementAndGet();
				moveTo(snapshot);
				this.breaks.incrementAndGet();
			}
			else if (written.isOver() || Thread.currentThread().isInterrupted()) {
				throw new IOException("The committed entry " + (this.cursor + 1) + " is not on this node's disk");
			}
			else {
				LockSupport.parkNanos(WRITE_PAUSE_NANOS);
				continue;
			}
			if (this.cursor < committed) {
				lookIfDue(committed);
			}
		}
	}

	/**
	 * Upload one object, and return {@code false} if the node lacks its first entry.
	 */
	private boolean uploadNext(long committed, long snapshot) throws IOException {
		Path path = this.spool.temporary();
		try {
			CheckedFile file = CheckedFile.create(path);
			Item item = write(file, committed);
			if (item.last() == this.cursor) {
				return false;
			}
			Item stored = this.history.put(item, file);
			this.mark = item.mark();
			this.cursor = item.last();
			this.recent.add(stored, file);
			return true;
		}
		catch (FormatException ex) {
			if (this.cursor >= snapshot) {
				throw ex;
			}
			logger.warn("{}. The archive continues from a snapshot.", ex.getMessage());
			return false;
		}
		catch (IOException ex) {
			// the next round asks the store before it encodes all of this again
			this.nextLook = NOW;
			throw ex;
		}
		finally {
			this.spool.discard(path);
		}
	}

	private Item write(CheckedFile file, long committed) throws IOException {
		try (OutputStream out = file.output(); LogWriter writer = new LogWriter(out, this.cursor, this.mark)) {
			this.log.read(this.cursor + 1, committed, (entry, pages) -> {
				long size = (long) entry.pages() * Entry.PAGE_SIZE;
				if (size > OBJECT_SIZE) {
					this.spool.requireRoomFor(size);
				}
				writer.write((entry.hasData() && entry.time() == 0)
						? entry.noticedAt(this.commits.noticed(entry.index())) : entry, pages);
				return writer.size() < OBJECT_SIZE;
			});
			if (writer.hasParts()) {
				HistoryName.announceFormat(this.history, this.begun, this.spool, HistoryName.PARTS_FORMAT);
			}
			if (writer.hasChanges() && this.nextFormatCheck.isOver()) {
				HistoryName.announceFormat(this.history, this.begun, this.spool, HistoryName.CHANGES_FORMAT);
				this.nextFormatCheck = this.settings.afterIntervals(FORMAT_INTERVALS);
			}
			return writer.item();
		}
	}

	private void moveTo(long entry) {
		this.cursor = entry;
		this.mark = 0;
		this.nextLook = NOW;
	}

	/**
	 * Upload again what follows an entry. This and the methods below are thread-safe.
	 */
	void rewind(long entry) {
		this.rewind.accumulateAndGet(entry, Math::min);
	}

	RecentLogs recent() {
		return this.recent;
	}

	long cursor() {
		return Math.min(this.rewind.get(), this.cursor);
	}

	/**
	 * Return a number that changes whenever the log up to the cursor may have got a hole.
	 * It changes before and after the cursor jumps, so no reader of both misses that.
	 */
	long breaks() {
		return this.breaks.get();
	}

	/**
	 * Return {@code false} from a failure, or a long silence of the store, until the next
	 * success.
	 */
	boolean makesProgress() {
		Deadline until = this.progress;
		return until == null || !until.isOver();
	}

	/**
	 * Return whether it fell to this node to upload in the last round.
	 */
	boolean uploads() {
		return this.uploads;
	}

	/**
	 * Return whether a round has ended, so that a new history has what the node began
	 * with.
	 */
	boolean hasRun() {
		return this.hasRun;
	}

}
