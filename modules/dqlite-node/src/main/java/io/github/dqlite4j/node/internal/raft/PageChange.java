package io.github.dqlite4j.node.internal.raft;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The changed bytes of a page, and the checksum of the result. It stays in the encoding
 * of the engine, so archiving a commit only copies it.
 * <p>
 * That encoding is little-endian: the page's number (4 bytes), the checksum (4), the
 * number of runs (2) and flags (2). Each run has an offset (2), a length (2) and its
 * bytes.
 */
public final class PageChange {

	private static final int CHECKSUM_OFFSET = 4;

	private static final int RUNS_OFFSET = 8;

	private static final int FLAGS_OFFSET = 10;

	private static final int HEADER = 12;

	private static final int RUN_HEADER = 4;

	private static final int BEGINS_AS_ZEROS = 1;

	/** The size with a run for each byte. */
	public static final int LARGEST = HEADER + (RUN_HEADER + 1) * Entry.PAGE_SIZE;

	private final ByteBuffer encoded;

	private PageChange(ByteBuffer encoded) {
		this.encoded = encoded;
	}

	/**
	 * Take the next change from a buffer, whose array it shares.
	 * @throws FormatException if it is cut off, or does not fit into a page
	 */
	public static PageChange parse(ByteBuffer changes) throws FormatException {
		ByteBuffer in = changes.slice().order(ByteOrder.LITTLE_ENDIAN);
		require(in.limit() >= HEADER && in.getInt(0) > 0 && in.getChar(RUNS_OFFSET) <= Entry.PAGE_SIZE
				&& in.getChar(FLAGS_OFFSET) <= BEGINS_AS_ZEROS);
		int at = HEADER;
		int end = 0;
		for (int runs = in.getChar(RUNS_OFFSET); runs > 0; runs--) {
			require(at + RUN_HEADER <= in.limit() && in.getChar(at) >= end);
			int length = in.getChar(at + Short.BYTES);
			end = in.getChar(at) + length;
			at += RUN_HEADER + length;
		}
		require(end <= Entry.PAGE_SIZE && at <= in.limit());
		changes.position(changes.position() + at);
		return new PageChange(in.limit(at));
	}

	private static void require(boolean isSound) throws FormatException {
		if (!isSound) {
			throw new FormatException("the change of a page is malformed");
		}
	}

	/**
	 * Return the change that writes some bytes of a page, and leaves the others.
	 */
	public static PageChange of(int number, int checksum, byte[] page, BitSet bytes) {
		ByteBuffer out = ByteBuffer.allocate(HEADER + (RUN_HEADER + 1) * bytes.cardinality())
			.order(ByteOrder.LITTLE_ENDIAN);
		out.putInt(number).putInt(checksum).position(HEADER);
		short runs = 0;
		for (int start = bytes.nextSetBit(0); start >= 0; runs++) {
			int end = bytes.nextClearBit(start);
			out.putShort((short) start).putShort((short) (end - start)).put(page, start, end - start);
			start = bytes.nextSetBit(end);
		}
		return new PageChange(out.putShort(RUNS_OFFSET, runs).flip());
	}

	/**
	 * Read a change from an object of the archive.
	 */
	public static PageChange read(DataInput in) throws IOException {
		byte[] bytes = new byte[in.readUnsignedShort()];
		in.readFully(bytes);
		return parse(ByteBuffer.wrap(bytes));
	}

	/**
	 * Write the change to an object of the archive.
	 */
	public void write(DataOutput out) throws IOException {
		out.writeShort(this.encoded.limit());
		out.write(this.encoded.array(), this.encoded.arrayOffset(), this.encoded.limit());
	}

	/**
	 * Return the number of the page.
	 */
	public int number() {
		return this.encoded.getInt(0);
	}

	/**
	 * Return the checksum of the page after the change.
	 */
	public int checksum() {
		return this.encoded.getInt(CHECKSUM_OFFSET);
	}

	/**
	 * Return whether the change ignores the earlier content of the page.
	 */
	public boolean beginsAsZeros() {
		return this.encoded.getChar(FLAGS_OFFSET) == BEGINS_AS_ZEROS;
	}

	/**
	 * Turn the earlier content of the page into the new one.
	 * @throws MismatchException if the change was made for another content
	 */
	public void apply(String database, byte[] page) throws MismatchException {
		if (beginsAsZeros()) {
			Arrays.fill(page, (byte) 0);
		}
		copyRuns(page);
		XxHash hash = new XxHash();
		hash.update(page, 0, page.length);
		if (hash.value() != checksum()) {
			throw new MismatchException("page " + number() + " of the database " + database + " gets a wrong checksum");
		}
	}

	/**
	 * Write the runs into a page without a check, and return which bytes they cover.
	 */
	public BitSet copyRuns(byte[] page) {
		BitSet covered = new BitSet(Entry.PAGE_SIZE);
		int at = HEADER;
		while (at < this.encoded.limit()) {
			int offset = this.encoded.getChar(at);
			int length = this.encoded.getChar(at + Short.BYTES);
			this.encoded.get(at + RUN_HEADER, page, offset, length);
			covered.set(offset, offset + length);
			at += RUN_HEADER + length;
		}
		return covered;
	}

	/**
	 * Thrown if a changed page differs from the one that the leader had.
	 */
	public static final class MismatchException extends IOException {

		private static final long serialVersionUID = 1L;

		private MismatchException(String message) {
			super(message);
		}

	}

}
