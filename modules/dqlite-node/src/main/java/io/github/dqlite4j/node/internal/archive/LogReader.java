package io.github.dqlite4j.node.internal.archive;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.PageChange;

/**
 * Reads a log object whose checksum is right.
 */
final class LogReader implements Entry.Pages {

	private static final int BUFFER = 1 << 15;

	private final DataInputStream in;

	private final PageImages images = new PageImages();

	private int pagesLeft;

	private LogReader(DataInputStream in) {
		this.in = in;
	}

	/**
	 * Pass on the entries that follow a given one.
	 * @param after that entry, which is in the log or just before it
	 * @return the mark that the log has for it, or 0 if it has none
	 */
	static long read(Item log, CheckedFile file, long after, Entry.Visitor visitor) throws IOException {
		try (InputStream stored = file.input();
				DataInputStream in = new DataInputStream(
						new BufferedInputStream(new GZIPInputStream(stored, BUFFER), BUFFER))) {
			return new LogReader(in).read(log, after, visitor);
		}
	}

	private long read(Item log, long after, Entry.Visitor visitor) throws IOException {
		long mark = this.in.readLong();
		byte[] skipped = new byte[Entry.PAGE_SIZE];
		for (long index = log.first(); index <= log.last(); index++) {
			Entry.Kind kind = Entry.Kind.values()[this.in.readByte()];
			Entry entry = new Entry(index, this.in.readLong(), kind, this.in.readLong(), this.in.readBoolean(),
					this.in.readUTF(), this.in.readUTF(), this.in.readInt(),
					(kind == Entry.Kind.PART) ? readPart() : null);
			this.pagesLeft = entry.pages();
			if (index <= after) {
				mark = entry.mark();
			}
			else if (!visitor.visit(entry, this)) {
				break;
			}
			while (this.pagesLeft > 0) {
				if (kind == Entry.Kind.CHANGES) {
					nextChange();
				}
				else {
					next(skipped);
				}
			}
		}
		return mark;
	}

	private Entry.Part readPart() throws IOException {
		return new Entry.Part(Integer.toUnsignedLong(this.in.readInt()), this.in.readBoolean(), this.in.readBoolean());
	}

	@Override
	public PageChange nextChange() throws IOException {
		this.pagesLeft--;
		return PageChange.read(this.in);
	}

	@Override
	public int next(byte[] page) throws IOException {
		this.pagesLeft--;
		return this.images.read(this.in, page);
	}

}
