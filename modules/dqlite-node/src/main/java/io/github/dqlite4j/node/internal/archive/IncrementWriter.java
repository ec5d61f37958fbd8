package io.github.dqlite4j.node.internal.archive;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.databases.ChangedPages;
import io.github.dqlite4j.node.internal.raft.FormatException;
import io.github.dqlite4j.node.internal.raft.PageChange;
import io.github.dqlite4j.node.internal.spool.Spool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes an incremental base from the archived logs since an earlier base. They say
 * exactly which pages have changed, and any member can read them.
 */
final class IncrementWriter {

	private static final Logger logger = LoggerFactory.getLogger(IncrementWriter.class);

	private static final int MOST_INCREMENTS = 7;

	/** A smaller base is not worth an increment. */
	private static final long SMALLEST_WHOLE = 4 << 20;

	private final HistoryStore history;

	private final Spool spool;

	private int format = HistoryName.PARTS_FORMAT;

	private @Nullable CheckedFile content;

	IncrementWriter(HistoryStore history, Spool spool) {
		this.history = history;
		this.spool = spool;
	}

	/**
	 * Tell from their names whether a whole base and its increments may get another.
	 */
	static boolean canFollow(List<Item> lineage) {
		return lineage.size() <= MOST_INCREMENTS && lineage.get(0).size() >= SMALLEST_WHOLE;
	}

	/**
	 * Write the changes up to an archived entry, unless a whole base is better.
	 * @param lineage a whole base, and the increments on which the new one builds
	 * @param target an entry at which no large transaction is unfinished
	 * @param dataSize the bytes of all databases at that entry
	 * @return whether the file is an increment to store
	 */
	boolean write(List<Item> lineage, long target, long dataSize, Path file) throws IOException {
		Item whole = lineage.get(0);
		// the logs since the whole base are kept for as long as it is needed
		List<Item> logs = Catalog.widest(this.history.list(Item.Kind.LOG, whole.last() + 1));
		if (logs.stream().mapToLong(Item::size).sum() > whole.size()) {
			return false;
		}
		try (ChangedPages changes = new ChangedPages(this.spool)) {
			if (!collect(lineage.get(lineage.size() - 1), logs, target, dataSize / 2, changes, file)) {
				return false;
			}
			this.content = CheckedFile.create(file);
			try (OutputStream stored = this.content.output(); DataOutputStream out = LogWriter.compressing(stored)) {
				changes.writeTo(out);
			}
			this.format = changes.hasPartialPages() ? HistoryName.CHANGES_FORMAT : HistoryName.PARTS_FORMAT;
		}
		catch (HistoryStore.BadItemException | FormatException ex) {
			logger.atLevel((ex instanceof FormatException) ? Level.DEBUG : Level.WARN)
				.log("{} The archive {} gets a whole base.", ex.getMessage(), this.history.store());
			return false;
		}
		return lineage.stream().skip(1).mapToLong(Item::size).sum() + content().size() <= whole.size() / 2;
	}

	/**
	 * Return the written increment.
	 */
	CheckedFile content() {
		return Objects.requireNonNull(this.content);
	}

	/**
	 * Return the format of the archive that the written increment needs.
	 */
	int format() {
		return this.format;
	}

	/**
	 * Return whether the logs reach the target, with changes that are few enough.
	 * @throws FormatException if the earlier base has a draft that the logs continue
	 */
	private boolean collect(Item earlier, List<Item> logs, long target, long mostBytes, ChangedPages changes,
			Path scratch) throws IOException {
		AtomicLong reached = new AtomicLong(earlier.last());
		Item before = earlier;
		for (Item listed : logs) {
			if (listed.last() <= before.last()) {
				continue;
			}
			if (reached.get() == target || reached.get() < before.last() || listed.first() > before.last() + 1) {
				break;
			}
			Fetched fetched = fetch(listed, scratch);
			Item log = fetched.log();
			long mark = LogReader.read(log, fetched.content(), before.last(), (entry, pages) -> {
				try {
					changes.apply(entry, pages);
				}
				catch (PageChange.MismatchException ex) {
					throw this.history.bad(log, Replay.MISFIT + ex.getMessage() + " at entry " + entry.index());
				}
				if (changes.bytes() > mostBytes || !this.spool.hasRoomFor(changes.diskBytes())) {
					return false;
				}
				reached.set(entry.index());
				return entry.index() < target;
			});
			if (before.contradicts(mark)) {
				throw this.history.bad(log, Replay.DIVERGED);
			}
			before = log;
		}
		return reached.get() == target;
	}

	/**
	 * Fetch a log, or the one into which it has been merged, and return that.
	 */
	private Fetched fetch(Item log, Path file) throws IOException {
		if (Thread.currentThread().isInterrupted()) {
			throw new InterruptedIOException("Writing a base was interrupted");
		}
		try {
			return new Fetched(log, this.history.get(log, file));
		}
		catch (HistoryStore.BadItemException ex) {
			Item merged = this.history.mergedInto(ex).orElseThrow(() -> ex);
			return new Fetched(merged, this.history.get(merged, file));
		}
	}

	private record Fetched(Item log, CheckedFile content) {
	}

}
