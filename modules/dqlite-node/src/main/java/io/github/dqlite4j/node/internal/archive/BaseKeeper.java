package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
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

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.internal.raft.FormatException;
import io.github.dqlite4j.node.internal.raft.LogFile;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.Seed;
import io.github.dqlite4j.node.internal.spool.LocalLog;
import io.github.dqlite4j.node.internal.spool.Spool;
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

	/** The longest pause between two attempts to write or store a base. */
	private static final int LONGEST_PAUSE_INTERVALS = 150;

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

	private final WaitingBase waiting;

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

	/** The pause after the last attempt at a base, or 0 if that has not failed. */
	private int pauseIntervals;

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
		this.waiting = new WaitingBase(spool);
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
	 * Free the disk of a base that was not stored. Thread-safe.
	 */
	void end() {
		this.waiting.end();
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
		this.waiting.makeRoomForTheLog();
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
		WaitingBase.Base kept = this.waiting.ifUseful(tail, base, cursor);
		if (base == null || tail.reach(base.last()) < cursor) {
			if (this.wasWhole) {
				noteHole(tail, base);
			}
			this.checkedBreaks = -1;
			this.patience = (this.patience != null) ? this.patience : this.settings.afterIntervals(AUDIT_INTERVALS);
			if (isOurs || this.patience.isOver()) {
				withGrowingPauses(1, () -> mend(tail, base, kept, scratch));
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
			withGrowingPauses(WAIT_INTERVALS, () -> renew(tail, base, kept));
		}
		else {
			this.waiting.discard();
		}
		this.auditedCursor = cursor;
		// a short log is cheap to list, so the uploader soon notices a lost object
		int requests = 1 + tail.logs().size() / NAMES_PER_REQUEST;
		this.nextAudit = this.settings.withinBasePeriod(
				isOurs ? Math.min(AUDIT_INTERVALS, UPLOADER_AUDIT_INTERVALS * requests) : AUDIT_INTERVALS);
		this.nextIdleAudit = this.settings.afterIntervals(this.awaitsSnapshot ? WAIT_INTERVALS : AUDIT_INTERVALS);
	}

	/**
	 * An attempt may write or send all data, so each failure doubles the pause.
	 */
	private void withGrowingPauses(int firstIntervals, Attempt attempt) throws IOException {
		try {
			attempt.run();
			this.pauseIntervals = 0;
		}
		catch (IOException | RuntimeException | OutOfMemoryError ex) {
			this.pauseIntervals = Math.max(firstIntervals, Math.min(2 * this.pauseIntervals, LONGEST_PAUSE_INTERVALS));
			this.nextAttempt = this.settings.afterIntervals(this.pauseIntervals);
			throw ex;
		}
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
	private void mend(Catalog tail, @Nullable Item base, WaitingBase.@Nullable Base kept, Path scratch)
			throws IOException {
		long reach = tail.reach((base != null) ? base.last() : 0);
		LogFile snapshot = this.log.snapshot().orElse(null);
		if (base == null && (reach > 0 || snapshot == null)) {
			Seed.writeEmptySnapshot(scratch);
			this.history.put(Item.of(Item.Kind.BASE, 0, 0, Micros.now()), verified(scratch));
		}
		else if (snapshot == null || snapshot.last() <= reach) {
			logger.warn("The archive {} lacks the object with entry {}. The node sends it again.", this.history.store(),
					reach + 1);
			this.resent = Math.max(this.resent, this.shipper.cursor());
			this.shipper.rewind(reach);
		}
		else {
			boolean closesHole = kept != null && !kept.item().isIncrement() && kept.item().last() > reach;
			WaitingBase.Base next = (kept != null && closesHole) ? kept
					: whole(snapshot, hasDraft(snapshot) ? HistoryName.PARTS_FORMAT : HistoryName.FIRST_FORMAT);
			if (base != null) {
				recordGap(reach + 1, next.item().last(), scratch);
			}
			upload(next);
		}
	}

	private void recordGap(long first, long last, Path scratch) throws IOException {
		CheckedFile text = CheckedFile.create(scratch);
		try (OutputStream out = text.output()) {
			out.write(("Some of the entries " + first + " to " + last + " are not in this archive.\n")
				.getBytes(StandardCharsets.US_ASCII));
		}
		this.history.put(Item.of(Item.Kind.GAP, first, last, 0), text);
		if (this.gaps.add(first)) {
			logger
				.warn("The archive {} has a gap from entry {} to {}, whose moments can't be restored. It gets a new base"
						+ " with all data. If the store was down or slow, a larger archive-spool or disk avoids this.",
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
	 * Make a snapshot with all its pages the waiting base.
	 */
	private WaitingBase.Base whole(LogFile snapshot, int format) throws IOException {
		this.waiting.discard();
		Path held = this.spool.hold(snapshot.path());
		Path file = held;
		try {
			if (RaftDirectory.isPaged(held)) {
				file = export(snapshot, held);
				this.spool.discard(held);
			}
			return this.waiting.keep(new WaitingBase.Base(Item.of(Item.Kind.BASE, 0, snapshot.last(), timeOf(file)),
					verified(file), format));
		}
		catch (IOException | RuntimeException | OutOfMemoryError ex) {
			this.spool.discard(file);
			throw ex;
		}
	}

	/**
	 * A snapshot ends with a checksum that its writer has computed in memory.
	 */
	private static CheckedFile verified(Path snapshot) throws IOException {
		CheckedFile content = CheckedFile.of(snapshot);
		try {
			RaftDirectory.verifySnapshot(snapshot);
			return content;
		}
		catch (FormatException ex) {
			throw new IOException("The base in " + snapshot + " is damaged: " + ex.getMessage() + ". Check the disk",
					ex);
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

	private void upload(WaitingBase.Base base) throws IOException {
		if (base.format() > HistoryName.FIRST_FORMAT) {
			HistoryName.announceFormat(this.history, this.begun, this.spool, base.format());
		}
		Item item = seal(base);
		if (item.size() >= LARGE) {
			logger.info("Uploading a base of {} MB to the archive {}", item.size() >> 20, this.history.store());
		}
		this.history.putSealed(item, base.content());
		this.waiting.discard();
		logger.info("The archive {} has a new base at entry {}{}", this.history.store(), item.last(),
				item.isIncrement() ? ", with the changes since entry " + (item.first() - 1) : "");
	}

	/**
	 * This reads the file before each upload, so a base that has gone bad while it waited
	 * is written anew.
	 */
	private Item seal(WaitingBase.Base base) throws IOException {
		try {
			return base.item().sealed(this.history.id(), base.content());
		}
		catch (IOException ex) {
			this.waiting.discard();
			throw ex;
		}
	}

	private void renew(Catalog tail, Item base, WaitingBase.@Nullable Base kept) throws IOException {
		if (kept != null) {
			uploadAfterItsLog(kept);
		}
		else {
			renewIfDue(tail, base);
		}
	}

	private void renewIfDue(Catalog tail, Item base) throws IOException {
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
			uploadAfterItsLog(whole(snapshot, HistoryName.FIRST_FORMAT));
			return;
		}
		if (!awaitArchived(snapshot.last())) {
			return;
		}
		WaitingBase.Base increment = increment(lineage, Item.of(Item.Kind.BASE, base.last() + 1, snapshot.last(), time),
				size);
		if (increment != null) {
			upload(increment);
		}
		else {
			this.lastOfLineage = base;
			renewIfDue(tail, base);
		}
	}

	/**
	 * Make an increment the waiting base, or return {@code null} if a whole one is
	 * better.
	 */
	private WaitingBase.@Nullable Base increment(List<Item> lineage, Item item, long dataSize) throws IOException {
		Path file = this.spool.temporary();
		WaitingBase.Base written = null;
		try {
			IncrementWriter writer = new IncrementWriter(this.history, this.spool);
			if (writer.write(lineage, item.last(), dataSize, file)) {
				written = this.waiting.keep(new WaitingBase.Base(item, writer.content(), writer.format()));
			}
			return written;
		}
		finally {
			if (written == null) {
				this.spool.discard(file);
			}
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

	private void uploadAfterItsLog(WaitingBase.Base base) throws IOException {
		if (awaitArchived(base.item().last())) {
			upload(base);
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

	@FunctionalInterface
	private interface Attempt {

		void run() throws IOException;

	}

}
