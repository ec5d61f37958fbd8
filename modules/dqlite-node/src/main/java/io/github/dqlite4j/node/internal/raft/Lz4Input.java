package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Decompresses one LZ4 frame, as the engine writes it for a snapshot. A frame consists of
 * blocks. A compressed block alternates between literal bytes and matches, which repeat
 * earlier output, also that of earlier blocks. The checksum of the content is compared
 * when the end is read.
 */
final class Lz4Input extends InputStream {

	/**
	 * The first four bytes of a frame, in little-endian order.
	 */
	static final int MAGIC = 0x184D2204;

	private static final int HAS_BLOCK_CHECKSUMS = 0x10;

	private static final int HAS_CONTENT_SIZE = 0x08;

	private static final int HAS_CONTENT_CHECKSUM = 0x04;

	private static final int HAS_DICTIONARY = 0x01;

	/**
	 * How far back a match can reach.
	 */
	private static final int WINDOW = 1 << 16;

	private static final int LONG_LENGTH = 15;

	private static final int SHORTEST_MATCH = 4;

	private final InputStream frame;

	private final int flags;

	private final long contentSize;

	private final XxHash checksum = new XxHash();

	private final byte[] block;

	/**
	 * The end of the earlier output, followed by that of the current block.
	 */
	private final byte[] output;

	private int blockLength;

	private int blockPosition;

	private int position;

	private int end;

	private boolean ended;

	/**
	 * Read the header of a frame.
	 * @param frame the frame, from its magic number on
	 */
	Lz4Input(InputStream frame) throws IOException {
		this.frame = frame;
		int magic = readInt();
		byte[] header = new byte[2 + Long.BYTES + 1];
		readFully(header, 0, 2);
		this.flags = header[0];
		if (magic != MAGIC || has(HAS_DICTIONARY)) {
			throw new FormatException("it is not an LZ4 frame without a dictionary");
		}
		int length = has(HAS_CONTENT_SIZE) ? 2 + Long.BYTES : 2;
		readFully(header, 2, length - 1);
		XxHash hash = new XxHash();
		hash.update(header, 0, length);
		if (header[length] != (byte) (hash.value() >> 8)) {
			throw new FormatException("the checksum of its header is wrong");
		}
		this.contentSize = has(HAS_CONTENT_SIZE) ? ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getLong(2)
				: 0;
		this.block = new byte[1 << (8 + 2 * (header[1] >> 4 & 7))];
		this.output = new byte[WINDOW + this.block.length];
	}

	long contentSize() {
		return this.contentSize;
	}

	private boolean has(int flag) {
		return (this.flags & flag) != 0;
	}

	@Override
	public int read() throws IOException {
		return fill() ? this.output[this.position++] & 0xff : -1;
	}

	@Override
	public int read(byte[] bytes, int start, int count) throws IOException {
		if (count > 0 && !fill()) {
			return -1;
		}
		int step = Math.min(count, this.end - this.position);
		System.arraycopy(this.output, this.position, bytes, start, step);
		this.position += step;
		return step;
	}

	@Override
	public long skip(long count) throws IOException {
		long left = count;
		while (left > 0 && fill()) {
			int step = (int) Math.min(left, this.end - this.position);
			this.position += step;
			left -= step;
		}
		return count - left;
	}

	private boolean fill() throws IOException {
		while (this.position == this.end && !this.ended) {
			readBlock();
		}
		return this.position < this.end;
	}

	private void readBlock() throws IOException {
		int header = readInt();
		if (header == 0) {
			this.ended = true;
			if (has(HAS_CONTENT_CHECKSUM) && readInt() != this.checksum.value()) {
				throw new FormatException("its checksum is wrong");
			}
			return;
		}
		this.blockLength = header & Integer.MAX_VALUE;
		if (this.blockLength > this.block.length) {
			throw new FormatException("it has a block of " + this.blockLength + " bytes");
		}
		readFully(this.block, 0, this.blockLength);
		this.blockPosition = 0;
		int kept = Math.min(this.end, WINDOW);
		System.arraycopy(this.output, this.end - kept, this.output, 0, kept);
		this.position = kept;
		this.end = kept;
		// the highest bit marks a block that is not compressed
		if (header < 0) {
			copyLiterals(this.blockLength);
		}
		while (this.blockPosition < this.blockLength) {
			int token = nextOfBlock();
			copyLiterals(length(token >> 4));
			if (this.blockPosition < this.blockLength) {
				int distance = nextOfBlock() | nextOfBlock() << 8;
				copyMatch(distance, length(token & 0x0f) + SHORTEST_MATCH);
			}
		}
		this.checksum.update(this.output, kept, this.end - kept);
		if (has(HAS_BLOCK_CHECKSUMS)) {
			readInt();
		}
	}

	private void copyLiterals(int count) throws FormatException {
		if (count > this.blockLength - this.blockPosition || count > this.output.length - this.end) {
			throw new FormatException("one of its blocks is truncated");
		}
		System.arraycopy(this.block, this.blockPosition, this.output, this.end, count);
		this.blockPosition += count;
		this.end += count;
	}

	private void copyMatch(int distance, int count) throws FormatException {
		if (distance == 0 || distance > this.end || count > this.output.length - this.end) {
			throw new FormatException("it repeats bytes that it does not contain");
		}
		int from = this.end - distance;
		int target = this.end + count;
		// a match may repeat its own output, so each step can copy twice as much
		while (this.end < target) {
			int step = Math.min(this.end - from, target - this.end);
			System.arraycopy(this.output, from, this.output, this.end, step);
			this.end += step;
		}
	}

	private int length(int start) throws FormatException {
		int length = start;
		boolean continues = start == LONG_LENGTH;
		while (continues) {
			int more = nextOfBlock();
			length += more;
			continues = more == 0xff;
		}
		return length;
	}

	private int nextOfBlock() throws FormatException {
		if (this.blockPosition == this.blockLength) {
			throw new FormatException("one of its blocks is truncated");
		}
		return this.block[this.blockPosition++] & 0xff;
	}

	private int readInt() throws IOException {
		byte[] bytes = new byte[Integer.BYTES];
		readFully(bytes, 0, bytes.length);
		return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt();
	}

	private void readFully(byte[] bytes, int start, int count) throws IOException {
		if (this.frame.readNBytes(bytes, start, count) < count) {
			throw new FormatException("it is truncated");
		}
	}

}
