package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.internal.spool.Spool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes what has expired from the node's own history. It needs no upload to succeed, so
 * it also makes room in a store that is full.
 */
final class Pruner {

	private static final Logger logger = LoggerFactory.getLogger(Pruner.class);

	private static final int LOOK_INTERVALS = 150;

	private static final int RETRY_INTERVALS = 5;

	private static final int DELETIONS_AT_ONCE = 100;

	private final HistoryStore history;

	private final ArchiveSettings settings;

	private final LogShipper shipper;

	private final Spool spool;

	private final Deque<Item> expired = new ArrayDeque<>();

	private Deadline nextLook = Deadline.within(Duration.ZERO);

	private boolean hasFailed;

	/** The shipper's cursor at the last look. */
	private long cursor = -1;

	/** The {@link System#nanoTime()} of the first look that found this cursor. */
	private long cursorSince;

	Pruner(HistoryStore history, ArchiveSettings settings, LogShipper shipper, Spool spool) {
		this.history = history;
		this.settings = settings;
		this.shipper = shipper;
		this.spool = spool;
	}

	/**
	 * Do what is due.
	 * @param isBehind whether commits wait for the archive
	 * @return whether anything was due
	 */
	boolean run(boolean isBehind) throws IOException {
		boolean isWanted = this.shipper.uploads() && (isBehind || this.shipper.cursor() != this.cursor);
		if (this.settings.retention().isZero() || !this.nextLook.isOver()
				|| !isWanted && !this.hasFailed && this.expired.isEmpty()) {
			return false;
		}
		this.hasFailed = true;
		this.nextLook = this.settings.afterIntervals(RETRY_INTERVALS);
		if (this.expired.isEmpty() && this.shipper.uploads()) {
			findExpired();
		}
		for (int i = 0; i < DELETIONS_AT_ONCE && !this.expired.isEmpty(); i++) {
			this.history.delete(this.expired.element());
			this.expired.remove();
		}
		this.hasFailed = false;
		this.nextLook = this.settings.withinBasePeriod(this.expired.isEmpty() ? LOOK_INTERVALS : 1);
		return true;
	}

	/**
	 * Queue what is older than the oldest whole base that is needed, if that is sound.
	 * Bases come first, so that none is ever left without its log.
	 */
	private void findExpired() throws IOException {
		long reached = this.shipper.cursor();
		if (reached != this.cursor) {
			this.cursor = reached;
			this.cursorSince = System.nanoTime();
		}
		long now = Micros.now();
		long retention = TimeUnit.MICROSECONDS.convert(this.settings.retention());
		List<Item> bases = this.history.list(Item.Kind.BASE, 0);
		long oldest = bases.isEmpty() ? 0 : bases.get(0).last();
		if (bases.stream()
			.noneMatch((base) -> !base.isIncrement() && base.last() > oldest && base.latest() <= now - retention)) {
			return;
		}
		Catalog catalog = this.history.catalog();
		// a pause that this process has lived through is no jump of a clock
		long waited = (catalog.end() > reached) ? 0
				: TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - this.cursorSince);
		Item kept = catalog.oldestNeeded(now, retention, waited).map(catalog::foundation).orElse(null);
		if (kept == null || kept.last() <= oldest) {
			return;
		}
		Path scratch = this.spool.temporary();
		try {
			this.spool.requireRoomFor(kept.size());
			this.history.get(kept, scratch);
			catalog.all().filter((item) -> item.last() < kept.last()).forEach(this.expired::add);
		}
		catch (HistoryStore.BadItemException ex) {
			logger.error("{} The archive {} keeps the base before it.", ex.getMessage(), this.history.store());
		}
		finally {
			this.spool.discard(scratch);
		}
	}

}
