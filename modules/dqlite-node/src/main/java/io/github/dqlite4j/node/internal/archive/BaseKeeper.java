package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.internal.log.LocalLog;
import io.github.dqlite4j.node.internal.log.LogFile;
import io.github.dqlite4j.node.internal.log.Seed;
import io.github.dqlite4j.node.internal.log.Spool;
import io.github.dqlite4j.node.raft.FormatException;
import io.github.dqlite4j.node.raft.RaftDirectory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees to it that the uploaded log leads back to a base without a hole. It has a thread
 * of its own, so that commits do not wait for a large base.
 */
final class BaseKeeper {

	private static final Logger logger = LoggerFactory.getLogger(BaseKeeper.class);

	private static final int AUDIT_INTERVALS = 150;

	private static final int UPLOADER_AUDIT_INTERVALS = 15;

	/** How long the status shows a loss: a new base is there too soon to be noticed. */
	private static final int LOSS_INTERVALS = 1800;

	private static final int WAIT_INTERVALS = 5;

	private static final long WAIT_PAUSE_NANOS = 20_000_000;

	/** A log of this size, and of twice that of its base, gets a new base early. */
	private static final long LONG_LOG = 64L << 20;

	/** The log tells when the work on a base of this size begins. */
	private static final long LARGE = 64L << 20;

	/** The clock of a file system is up to one tick behind that of the entries. */
	private static final long TICK_MICROS = 10_000;

	private static final int NAMES_PER_REQUEST = 1000;

	private final HistoryStore history;

	private final ArchiveSettings settings;

	private final CommitWatch commits;

	private final LogShipper shipper;

	private final LocalLog log;

	private final Spool spool;

	private final long begun;

	private final SnapshotSource snapshots;

	private final Set<Long> gaps = ConcurrentHashMap.newKeySet();

	/**
	 * The shipper's breaks when the history was last found whole, or -1 if it was not.
	 */
	private volatile long checkedBreaks = -1;

	private volatile boolean hasLastAudit;

	private final AtomicBoolean isUnnamed = new AtomicBoolean();

	private final AtomicLong losses = new AtomicLong();

	/** Whether the history has been whole since the start, or since its last loss. */
	private boolean wasWhole;

	/** What the last audit has missed in a history that had been whole. */
	private volatile @Nullable String hole;

	/** The last entry that the shipper was told to send again. */
	private volatile long resent = -1;

	private volatile Deadline lossShown = Deadline.within(Duration.ZERO);

	private long auditedCursor = -1;

	/** Whether the last audit has asked for a snapshot, which the next one stores. */
	private boolean awaitsSnapshot;

	private Deadline nextAttempt = Deadline.within(Duration.ZERO);

	private Deadline nextAudit = this.nextAttempt;

	private Deadline nextIdleAudit = this.nextAttempt;

	/** Until when a follower leaves a hole to the leader. */
	private @Nullable Deadline patience;

	/** The base that needs a whole one as its successor. Finding that out is costly. */
	private @Nullable Item lastOfLineage;

	BaseKeeper(HistoryStore history, ArchiveSettings settings, CommitWatch commits, LogShipper shipper, LocalLog log,
			Spool spool, long begun, SnapshotSource snapshots) {
		this.snapshots = snapshots;
		this.history = history;
		this.settings = settings;
		this.commits = commits;
		this.shipper = shipper;
		this.log = log;
		this.spool = spool;
		this.begun = begun;
	}

	/**
	 * Return the last entry that can be restored, or 0 while that is unknown.
	 * Thread-safe.
	 */
	long archived() {
		long checked = this.checkedBreaks;
		long cursor = this.shipper.cursor();
		return (checked == this.shipper.breaks()) ? cursor : 0;
	}

	/**
	 * Return whether the history was found whole after the node had stopped. Thread-safe.
	 */
	boolean hasFinished() {
		return this.hasLastAudit && archived() >= this.commits.committed();
	}

	long gaps() {
		return this.gaps.size() + losses();
	}

	/**
	 * Return how often the history has lost all its bases. Thread-safe.
	 */
	long losses() {
		return this.losses.get();
	}

	/**
	 * Return what the history lacks, or has lately lost. Thread-safe.
	 */
	@Nullable String problem() {
		String current = this.hole;
		long cursor = this.shipper.cursor();
		if (current == null && cursor < this.resent) {
			return holeAfter(cursor);
		}
		return (current != null || this.lossShown.isOver()) ? current
				: loss() + " It has a new base with all data, but earlier moments may be gone.";
	}

	private String holeAfter(long entry) {
		return "The archive " + this.history.store() + " lacks entry " + (entry + 1)
				+ ", so later commits can't be restored until the leader has mended that.";
	}

	private String loss() {
		return "The archive " + this.history.store() + " has lost its base. Check what deletes from the store.";
	}

	/**
	 * Hear that the folder of histories lacks this one, and check it soon. Thread-safe.
	 */
	void noteUnnamed() {
		this.isUnnamed.set(true);
	}

	/**
	 * Do what is due.
	 * @param isLast whether the node has stopped, so that only a hole matters
	 * @return whether anything was due
	 */
	boolean run(boolean isLast) throws IOException {
		if (isLast && !this.hasLastAudit) {
			this.checkedBreaks = -1;
			this.hasLastAudit = true;
		}
		boolean isInDoubt = this.checkedBreaks != this.shipper.breaks();
		boolean isAuditDue = this.isUnnamed.get() || this.nextIdleAudit.isOver()
				|| this.nextAudit.isOver() && this.shipper.cursor() != this.auditedCursor;
		if (!this.shipper.hasRun() || !(isLast ? isInDoubt : this.nextAttempt.isOver())) {
			return false;
		}
		if (!isInDoubt && !isAuditDue) {
			return false;
		}
		this.nextAttempt = this.settings.afterIntervals(1);
		Path scratch = this.spool.temporary();
		try {
			audit(isLast, scratch);
			return true;
		}
		finally {
			this.spool.discard(scratch);
		}
	}

	private void audit(boolean isLast, Path scratch) throws IOException {
		long breaks = this.shipper.breaks();
		long cursor = this.shipper.cursor();
		Catalog tail = this.history.tail();
		Item base = tail.baseFor(Long.MAX_VALUE).orElse(null);
		boolean isOurs = isLast || this.commits.leads() || this.shipper.uploads();
		if (base == null || tail.reach(base.last()) < cursor) {
			if (this.wasWhole) {
				noteHole(tail, base);
			}
			this.checkedBreaks = -1;
			this.patience = (this.patience != null) ? this.patience : this.settings.afterIntervals(AUDIT_INTERVALS);
			if (isOurs || this.patience.isOver()) {
				mend(tail, base, scratch);
			}
			return;
		}
		if (this.isUnnamed.get() || this.checkedBreaks != breaks) {
			HistoryName.announce(this.history, this.begun, this.spool, this.commits.archiveFormat());
			this.isUnnamed.set(false);
		}
		if (!this.wasWhole && losses() > 0) {
			this.lossShown = this.settings.afterIntervals(LOSS_INTERVALS);
		}
		this.wasWhole = true;
		this.hole = null;
		this.checkedBreaks = breaks;
		this.patience = null;
		this.awaitsSnapshot = false;
		if (isOurs && !isLast) {
			// the commits are safe, so a failure from here on need not be tried again
			// soon
			this.nextAttempt = this.settings.afterIntervals(WAIT_INTERVALS);
			renewIfDue(tail, base, scratch);
		}
		this.auditedCursor = cursor;
		// a short log is cheap to list, so the uploader soon notices a lost object
		int requests = 1 + tail.logs().size() / NAMES_PER_REQUEST;
		this.nextAudit = this.settings.withinBasePeriod(
				isOurs ? Math.min(AUDIT_INTERVALS, UPLOADER_AUDIT_INTERVALS * requests) : AUDIT_INTERVALS);
		this.nextIdleAudit = this.settings.afterIntervals(this.awaitsSnapshot ? WAIT_INTERVALS : AUDIT_INTERVALS);
	}

	private void noteHole(Catalog tail, @Nullable Item base) {
		if (base != null) {
			this.hole = holeAfter(tail.reach(base.last()));
			return;
		}
		this.hole = loss() + " Nothing can be restored until the leader has sent a new base.";
		this.wasWhole = false;
		this.losses.incrementAndGet();
		logger.warn("{}", this.hole);
	}

	/**
	 * A node has a snapshot and all later entries. So it can either fill a hole, or store
	 * a base behind it.
	 */
	private void mend(Catalog tail, @Nullable Item base, Path scratch) throws IOException {
		long reach = tail.reach((base != null) ? base.last() : 0);
		LogFile snapshot = this.log.snapshot().orElse(null);
		if (base == null && (reach > 0 || snapshot == null)) {
			Seed.writeEmptySnapshot(scratch);
			this.history.put(Item.of(Item.Kind.BASE, 0, 0, Micros.now()), scratch);
		}
		else if (snapshot == null || snapshot.last() <= reach) {
			logger.warn("The archive {} lacks the object with entry {}. The node sends it again.", this.history.store(),
					reach + 1);
			this.resent = Math.max(this.resent, this.shipper.cursor());
			this.shipper.rewind(reach);
		}
		else {
			boolean hasDraft = hasDraft(snapshot);
			Path held = whole(snapshot);
			try {
				if (hasDraft) {
					HistoryName.announceFormat(this.history, this.begun, this.spool, HistoryName.PARTS_FORMAT);
				}
				if (base != null) {
					recordGap(reach + 1, snapshot.last(), scratch);
				}
				putBase(0, snapshot.last(), timeOf(held), held);
			}
			finally {
				this.spool.discard(held);
			}
		}
	}

	private void recordGap(long first, long last, Path scratch) throws IOException {
		Files.writeString(scratch, "Some of the entries " + first + " to " + last + " are not in this archive.\n");
		this.history.put(Item.of(Item.Kind.GAP, first, last, 0), scratch);
		if (this.gaps.add(first)) {
			logger.warn(
					"The archive {} has a gap from entry {} to {}, whose moments can't be restored. It gets a new base"
							+ " with all data. If the store was down or slow, a larger archive-spool avoids this.",
					this.history.store(), first, last);
		}
	}

	/**
	 * Verify a snapshot, and return whether it has an unfinished transaction.
	 */
	private boolean hasDraft(LogFile snapshot) throws IOException {
		try {
			return RaftDirectory.snapshotDatabases(snapshot.path()).stream().anyMatch(RaftDirectory::isDraft);
		}
		catch (FormatException ex) {
			this.snapshots.replace().run();
			throw new IOException("The node's snapshot at entry " + snapshot.last() + " is damaged: " + ex.getMessage(),
					ex);
		}
	}

	/**
	 * Return a temporary file with a verified snapshot and all its pages, and with its
	 * time.
	 */
	private Path whole(LogFile snapshot) throws IOException {
		Path held = this.spool.hold(snapshot.path());
		Path whole = null;
		try {
			whole = RaftDirectory.isPaged(held) ? export(snapshot, held) : held;
			return whole;
		}
		finally {
			if (!held.equals(whole)) {
				this.spool.discard(held);
			}
		}
	}

	private Path export(LogFile snapshot, Path held) throws IOException {
		long size = RaftDirectory.snapshotContentSize(held);
		this.spool.requireRoomFor(size);
		if (size >= LARGE) {
			logger.info("Writing {} MB of data as a base for the archive {}", size >> 20, this.history.store());
		}
		Path target = this.spool.temporary();
		try {
			this.snapshots.export().write(snapshot.path(), target);
			return Files.setLastModifiedTime(target, Files.getLastModifiedTime(held));
		}
		catch (IOException ex) {
			this.spool.discard(target);
			throw ex;
		}
	}

	private static long timeOf(Path snapshot) throws IOException {
		return Math.max(0, Micros.of(Files.getLastModifiedTime(snapshot).toInstant())) + TICK_MICROS;
	}

	private void putBase(long first, long last, long time, Path content) throws IOException {
		long size = Files.size(content);
		if (size >= LARGE) {
			logger.info("Uploading a base of {} MB to the archive {}", size >> 20, this.history.store());
		}
		Item base = this.history.put(Item.of(Item.Kind.BASE, first, last, time), content);
		logger.info("The archive {} has a new base at entry {}{}", this.history.store(), last,
				base.isIncrement() ? ", with the changes since entry " + (first - 1) : "");
	}

	private void renewIfDue(Catalog tail, Item base, Path scratch) throws IOException {
		List<Item> lineage = tail.lineage(base);
		boolean isOld = Math.abs(Micros.now() - base.latest()) >= TimeUnit.MICROSECONDS
			.convert(this.settings.basePeriod());
		boolean isLong = tail.logs().stream().mapToLong(Item::size).sum() >= Math.max(LONG_LOG,
				2 * lineage.stream().mapToLong(Item::size).sum());
		if (!isOld && !isLong) {
			return;
		}
		LogFile snapshot = this.log.snapshot().orElse(null);
		long time;
		long size;
		try {
			if (snapshot == null || snapshot.last() <= base.last() || hasDraft(snapshot)) {
				requestSnapshot(tail, base);
				return;
			}
			time = timeOf(snapshot.path());
			size = RaftDirectory.snapshotContentSize(snapshot.path());
		}
		catch (NoSuchFileException ex) {
			// a busy engine has replaced it
			return;
		}
		if (!this.commits.hasNewFormat() || !IncrementWriter.canFollow(lineage) || base.equals(this.lastOfLineage)) {
			renewWhole(snapshot);
			return;
		}
		if (!awaitArchived(snapshot.last())) {
			return;
		}
		IncrementWriter increment = new IncrementWriter(this.history, this.spool);
		if (increment.write(lineage, snapshot.last(), size, scratch)) {
			HistoryName.announceFormat(this.history, this.begun, this.spool, increment.format());
			putBase(base.last() + 1, snapshot.last(), time, scratch);
		}
		else {
			this.lastOfLineage = base;
			this.spool.discard(scratch);
			renewIfDue(tail, base, scratch);
		}
	}

	/**
	 * Ask only after new commits, so that an idle cluster writes nothing. A failing store
	 * causes no further request, because the snapshot stays newer than the base.
	 */
	private void requestSnapshot(Catalog tail, Item base) {
		long seen = Math.max(base.last(), this.auditedCursor);
		if (tail.logs().stream().anyMatch((each) -> each.hasData() && each.last() > seen)) {
			this.snapshots.request().run();
			this.awaitsSnapshot = true;
		}
	}

	private void renewWhole(LogFile snapshot) throws IOException {
		Path held = whole(snapshot);
		try {
			if (awaitArchived(snapshot.last())) {
				putBase(0, snapshot.last(), timeOf(held), held);
			}
		}
		finally {
			this.spool.discard(held);
		}
	}

	/**
	 * A base beyond the uploaded log would look like a lost object.
	 */
	private boolean awaitArchived(long entry) {
		Deadline deadline = this.settings.afterIntervals(WAIT_INTERVALS);
		while (this.shipper.cursor() < entry && !deadline.isOver() && !Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(WAIT_PAUSE_NANOS);
		}
		return archived() >= entry;
	}

}
