package io.github.dqlite4j.node.raft;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Decompresses one LZ4 frame, as the engine writes it for a snapshot. A frame consists of
 * blocks. A compressed block alternates between literal bytes and matches, which repeat
 * earlier output, also that of earlier blocks. Checksums are left to the engine.
 */
final class Lz4Input extends InputStream {

	/**
	 * The first four bytes of a frame, in little-endian order.
	 */
	static final int MAGIC = 0x184D2204;

	private static final int HAS_BLOCK_CHECKSUMS = 0x10;

	private static final int HAS_CONTENT_SIZE = 0x08;

	private static final int HAS_DICTIONARY = 0x01;

	private static final int LARGEST_BLOCK = 4 << 20;

	private static final int LONG_LENGTH = 15;

	private static final int SHORTEST_MATCH = 4;

	private final InputStream frame;

	private final boolean hasBlockChecksums;

	/**
	 * The last output, as far back as a match can reach.
	 */
	private final byte[] window = new byte[1 << 16];

	private long position;

	private byte[] block = {};

	private int blockPosition;

	private int token;

	private long literals;

	private long matched;

	private int distance;

	private boolean matchFollows;

	private boolean ended;

	/**
	 * Read the header of a frame.
	 * @param frame the frame, from its magic number on
	 */
	Lz4Input(InputStream frame) throws IOException {
		this.frame = frame;
		int magic = readInt();
		int flags = frame.read();
		if (magic != MAGIC || (flags & HAS_DICTIONARY) != 0) {
			throw new FormatException("it is not an LZ4 frame without a dictionary");
		}
		this.hasBlockChecksums = (flags & HAS_BLOCK_CHECKSUMS) != 0;
		// the size of blocks, the size of the content, and the checksum of the header
		frame.skipNBytes(((flags & HAS_CONTENT_SIZE) != 0) ? 2 + Long.BYTES : 2);
	}

	@Override
	public int read() throws IOException {
		while (this.literals == 0 && this.matched == 0) {
			if (this.ended) {
				return -1;
			}
			advance();
		}
		int value;
		if (this.literals > 0) {
			this.literals--;
			value = nextOfBlock();
		}
		else {
			this.matched--;
			value = this.window[inWindow(this.position - this.distance)] & 0xff;
		}
		this.window[inWindow(this.position++)] = (byte) value;
		return value;
	}

	@Override
	public long skip(long count) throws IOException {
		long skipped = 0;
		while (skipped < count && read() >= 0) {
			skipped++;
		}
		return skipped;
	}

	private int inWindow(long index) {
		return (int) (index & (this.window.length - 1));
	}

	private void advance() throws IOException {
		if (this.blockPosition == this.block.length) {
			readBlock();
		}
		else if (this.matchFollows) {
			this.distance = nextOfBlock() | nextOfBlock() << 8;
			if (this.distance == 0 || this.distance > this.position) {
				throw new FormatException("it repeats bytes that it does not contain");
			}
			this.matched = length(this.token & 0x0f) + SHORTEST_MATCH;
			this.matchFollows = false;
		}
		else {
			this.token = nextOfBlock();
			this.literals = length(this.token >> 4);
			this.matchFollows = true;
		}
	}

	private void readBlock() throws IOException {
		int header = readInt();
		if (header == 0) {
			this.ended = true;
			return;
		}
		int size = header & Integer.MAX_VALUE;
		if (size > LARGEST_BLOCK) {
			throw new FormatException("it has a block of " + size + " bytes");
		}
		this.block = readFully(size);
		this.blockPosition = 0;
		this.matchFollows = false;
		// the highest bit marks a block that is not compressed
		this.literals = (header < 0) ? size : 0;
		if (this.hasBlockChecksums) {
			readInt();
		}
	}

	private long length(int start) throws FormatException {
		long length = start;
		boolean continues = start == LONG_LENGTH;
		while (continues) {
			int more = nextOfBlock();
			length += more;
			continues = more == 0xff;
		}
		return length;
	}

	private int nextOfBlock() throws FormatException {
		if (this.blockPosition == this.block.length) {
			throw new FormatException("one of its blocks is truncated");
		}
		return this.block[this.blockPosition++] & 0xff;
	}

	private int readInt() throws IOException {
		byte[] bytes = readFully(Integer.BYTES);
		return bytes[0] & 0xff | (bytes[1] & 0xff) << 8 | (bytes[2] & 0xff) << 16 | bytes[3] << 24;
	}

	private byte[] readFully(int size) throws IOException {
		byte[] bytes = this.frame.readNBytes(size);
		if (bytes.length < size) {
			throw new EOFException("it is truncated");
		}
		return bytes;
	}

}
