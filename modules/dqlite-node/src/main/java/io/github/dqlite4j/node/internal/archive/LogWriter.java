package io.github.dqlite4j.node.internal.archive;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

import io.github.dqlite4j.node.internal.raft.Entry;

/**
 * Writes consecutive entries as the content of a log object.
 */
final class LogWriter implements Closeable {

	private static final int BUFFER = 1 << 16;

	private final DataOutputStream out;

	private final PageImages images = new PageImages();

	private final byte[] page = new byte[Entry.PAGE_SIZE];

	private final long first;

	private long last;

	private long earliest = Long.MAX_VALUE;

	private long latest;

	private long mark;

	private boolean hasParts;

	private boolean hasChanges;

	/**
	 * Begin a log.
	 * @param after the entry before its first one
	 * @param markBefore the mark of that entry, or 0 if it is unknown
	 */
	LogWriter(OutputStream file, long after, long markBefore) throws IOException {
		this.out = compressing(file);
		this.first = after + 1;
		this.last = after;
		this.out.writeLong(markBefore);
	}

	static DataOutputStream compressing(OutputStream file) throws IOException {
		return new DataOutputStream(new BufferedOutputStream(new QuickGzip(file), BUFFER));
	}

	void write(Entry entry, Entry.Pages pages) throws IOException {
		this.out.writeByte(entry.kind().ordinal());
		this.out.writeLong(entry.term());
		this.out.writeLong(entry.time());
		this.out.writeBoolean(entry.isEstimated());
		this.out.writeUTF(entry.database());
		this.out.writeUTF(entry.source());
		this.out.writeInt(entry.pages());
		Entry.Part part = entry.part();
		if (part != null) {
			this.out.writeInt((int) part.size());
			this.out.writeBoolean(part.isFirst());
			this.out.writeBoolean(part.isLast());
			this.hasParts = true;
		}
		for (int i = 0; i < entry.pages(); i++) {
			if (entry.kind() == Entry.Kind.CHANGES) {
				pages.nextChange().write(this.out);
				this.hasChanges = true;
			}
			else {
				this.images.write(entry.database(), pages.next(this.page), this.page, this.out);
			}
		}
		if (entry.hasData()) {
			this.earliest = Math.min(this.earliest, entry.time());
			this.latest = Math.max(this.latest, entry.time());
		}
		this.last = entry.index();
		this.mark = entry.mark();
	}

	/**
	 * Return the bytes so far, before their compression.
	 */
	int size() {
		return this.out.size();
	}

	boolean hasParts() {
		return this.hasParts;
	}

	boolean hasChanges() {
		return this.hasChanges;
	}

	Item item() {
		return new Item(Item.Kind.LOG, this.first, this.last, Math.min(this.earliest, this.latest), this.latest,
				this.mark, 0, 0);
	}

	@Override
	public void close() throws IOException {
		this.out.close();
	}

	private static final class QuickGzip extends GZIPOutputStream {

		QuickGzip(OutputStream out) throws IOException {
			super(out, BUFFER);
			this.def.setLevel(Deflater.BEST_SPEED);
		}

	}

}
