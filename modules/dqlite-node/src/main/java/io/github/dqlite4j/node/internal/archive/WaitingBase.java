package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.spool.Spool;
import org.jspecify.annotations.Nullable;

/**
 * Holds the base that is written to the spool and not yet stored. It stays after a failed
 * upload: writing all data for each attempt would wear the disk out, and a store can only
 * go on with an upload of the same object. Thread-safe.
 */
final class WaitingBase {

	private final Spool spool;

	private final AtomicReference<@Nullable Base> base = new AtomicReference<>();

	private volatile boolean hasEnded;

	WaitingBase(Spool spool) {
		this.spool = spool;
	}

	/**
	 * Take over the file of a base, in place of any other.
	 */
	Base keep(Base next) {
		discard();
		this.base.set(next);
		if (this.hasEnded) {
			discard();
		}
		return next;
	}

	/**
	 * Return the base if the archive still has use for it, and else discard it. It must
	 * be newer than the stored one, and the uploaded log must go on from it.
	 * @param newest the newest usable base in the store
	 * @param cursor how far the log should be in the store
	 */
	@Nullable Base ifUseful(Catalog tail, @Nullable Item newest, long cursor) {
		Base kept = this.base.get();
		if (kept == null) {
			return null;
		}
		Item item = kept.item();
		boolean follows = item.isIncrement() ? newest != null && newest.last() + 1 == item.first()
				: newest == null || newest.last() < item.last();
		if (follows && tail.reach(item.last()) >= cursor) {
			return kept;
		}
		discard();
		return null;
	}

	/**
	 * Free the disk before the spool must drop segments. Those can't be written again.
	 */
	void makeRoomForTheLog() throws IOException {
		if (this.base.get() != null && !this.spool.hasRoomFor(this.spool.bytes())) {
			discard();
		}
	}

	void discard() {
		Base kept = this.base.getAndSet(null);
		if (kept != null) {
			this.spool.discard(kept.content().path());
		}
	}

	/**
	 * Discard this base and any later one, because the next start can't check them.
	 */
	void end() {
		this.hasEnded = true;
		discard();
	}

	/**
	 * A base that is ready for its upload.
	 *
	 * @param item its name, without the checksum
	 * @param content its file in the spool
	 * @param format the format of the archive that it needs
	 */
	record Base(Item item, CheckedFile content, int format) {
	}

}
