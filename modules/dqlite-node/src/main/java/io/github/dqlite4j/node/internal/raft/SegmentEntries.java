package io.github.dqlite4j.node.internal.raft;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * Decodes entries that are known to be in a segment, in one pass and without holding
 * whole pages in memory. The checksum of a batch is compared after its entries were
 * passed on, so a visitor must drop its work after an exception.
 */
public final class SegmentEntries implements Entry.Pages {

	private static final int WORD = 8;

	private static final int ENTRY_HEADER = 16;

	private static final int MAX_ENTRIES = 1 << 20;

	private static final int LONGEST_NAME = 1 << 14;

	private static final int COMMAND = 1;

	private static final int PAGES = 2;

	private static final int COPY = 100;

	private static final int PART = 101;

	private static final int CHANGES = 102;

	private static final int MOST_CHANGES = 512;

	/** Open, undo and checkpoint, which the engine ignores. */
	private static final Set<Integer> IGNORED = Set.of(1, 3, 4);

	private final DataInputStream in;

	private final Checksum checksum = new Checksum();

	/** The bytes of the current entry or header that have not been read. */
	private long left;

	private ByteBuffer pageNumbers = ByteBuffer.allocate(0);

	private ByteBuffer changes = ByteBuffer.allocate(0);

	/**
	 * Begin at the first byte of a segment.
	 */
	public SegmentEntries(InputStream segment) {
		this.in = new DataInputStream(new BufferedInputStream(segment, 1 << 16));
	}

	/**
	 * Pass on the entries from one index to another.
	 * @param first the first index of the segment
	 * @return whether the visitor wants more
	 */
	public boolean read(long first, long from, long to, Entry.Visitor visitor) throws IOException {
		this.in.skipNBytes(WORD);
		boolean isWanted = true;
		long index = first;
		while (isWanted && index <= to) {
			long checksums = Long.reverseBytes(this.in.readLong());
			ByteBuffer headers = readHeaders((int) checksums);
			boolean isSkipped = index + headers.remaining() / ENTRY_HEADER <= from;
			for (; headers.hasRemaining(); index++) {
				long term = headers.getLong();
				boolean isCommand = (byte) headers.getInt() == COMMAND;
				this.left = Integer.toUnsignedLong(headers.getInt());
				if (isSkipped) {
					this.in.skipNBytes(this.left);
					continue;
				}
				if (isWanted && index >= from && index <= to) {
					isWanted = visitor.visit(isCommand ? readCommand(index, term) : nothing(index, term), this);
				}
				while (this.left > 0) {
					take(Math.min(this.left, Entry.PAGE_SIZE));
				}
			}
			if (!isSkipped) {
				compare((int) (checksums >>> Integer.SIZE));
			}
		}
		return isWanted;
	}

	private ByteBuffer readHeaders(int expected) throws IOException {
		this.left = WORD + MAX_ENTRIES * ENTRY_HEADER;
		long count = take(WORD).getLong();
		if (count <= 0) {
			throw new EOFException();
		}
		ByteBuffer headers = take(count * ENTRY_HEADER);
		compare(expected);
		return headers;
	}

	private void compare(int expected) throws FormatException {
		if (this.checksum.value() != expected) {
			throw new FormatException("a checksum is wrong");
		}
		this.checksum.reset();
	}

	private static Entry nothing(long index, long term) {
		return new Entry(index, term, Entry.Kind.NOTHING, 0, false, "", "", 0);
	}

	private Entry readCommand(long index, long term) throws IOException {
		int type = take(WORD).get(1);
		if (IGNORED.contains(type)) {
			return nothing(index, term);
		}
		if (type != PAGES && type != COPY && type != PART && type != CHANGES) {
			throw new FormatException("the entry " + index + " has the unknown type " + type);
		}
		String name = readName();
		if (type == COPY) {
			String target = readName();
			return new Entry(index, term, Entry.Kind.COPY, (this.left > 0) ? take(WORD).getLong() : 0, false, target,
					name, 0);
		}
		long time = take(WORD).getLong();
		if (type == CHANGES) {
			return new Entry(index, term, Entry.Kind.CHANGES, time, false, name, "", readChanges(index));
		}
		ByteBuffer flags = take(WORD);
		long size = Integer.toUnsignedLong(flags.getInt());
		boolean commits = flags.get() != 0;
		Entry.Part part = (type == PART) ? new Entry.Part(size, flags.get() != 0, commits) : null;
		ByteBuffer sizes = take(WORD);
		int pages = sizes.getInt();
		if (!commits && part == null || pages != 0 && sizes.getShort() != Entry.PAGE_SIZE
				|| this.left < (long) pages * Entry.PAGE_SIZE) {
			throw new FormatException("the entry " + index + " is no transaction with pages of 4096 bytes");
		}
		this.pageNumbers = take((long) pages * WORD);
		return new Entry(index, term, (part != null) ? Entry.Kind.PART : Entry.Kind.PAGES, time, false, name, "", pages,
				part);
	}

	/**
	 * Read the changes of an entry, and return their number.
	 */
	private int readChanges(long index) throws IOException {
		ByteBuffer sizes = take(WORD);
		int pages = sizes.getInt();
		int bytes = sizes.getInt();
		if (pages < 1 || pages > MOST_CHANGES || bytes > pages * PageChange.LARGEST + WORD) {
			throw new FormatException("the entry " + index + " claims " + bytes + " bytes for " + pages + " pages");
		}
		this.changes = take(bytes);
		return pages;
	}

	private String readName() throws IOException {
		ByteArrayOutputStream name = new ByteArrayOutputStream();
		while (name.size() < LONGEST_NAME) {
			for (byte each : take(WORD).array()) {
				if (each == 0) {
					return name.toString(StandardCharsets.UTF_8);
				}
				name.write(each);
			}
		}
		throw new FormatException("the name of a database has no end");
	}

	@Override
	public PageChange nextChange() throws IOException {
		return PageChange.parse(this.changes);
	}

	@Override
	public int next(byte[] page) throws IOException {
		fill(page);
		return (int) this.pageNumbers.getLong();
	}

	private ByteBuffer take(long count) throws IOException {
		if (count < 0 || count > this.left) {
			throw new EOFException();
		}
		byte[] bytes = new byte[(int) count];
		fill(bytes);
		return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
	}

	private void fill(byte[] bytes) throws IOException {
		this.in.readFully(bytes);
		this.checksum.update(ByteBuffer.wrap(bytes));
		this.left -= bytes.length;
	}

}
