package io.github.dqlite4j.node.internal.raft;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;

/**
 * The checksum of the Raft library: the CRC-32 polynomial with the highest bit first,
 * starting from zero and not inverted. {@link CRC32}, which the processor computes, takes
 * the lowest bit first, so it is given the mirror image of each byte.
 */
public final class Checksum {

	/**
	 * The bytes that take {@link CRC32} from its start value to zero.
	 */
	private static final byte[] TO_ZERO = { -1, -1, -1, -1 };

	private final CRC32 crc = new CRC32();

	private final ByteBuffer mirrored = ByteBuffer.allocate(4096);

	/**
	 * Begin a checksum.
	 */
	public Checksum() {
		reset();
	}

	/**
	 * Return the checksum of some bytes.
	 */
	public static int of(byte[] bytes, int start, int length) {
		Checksum checksum = new Checksum();
		checksum.update(ByteBuffer.wrap(bytes, start, length));
		return checksum.value();
	}

	/**
	 * Begin again.
	 */
	public void reset() {
		this.crc.reset();
		this.crc.update(TO_ZERO);
	}

	/**
	 * Add bytes.
	 * @param bytes the remaining bytes of this buffer are consumed
	 */
	public void update(ByteBuffer bytes) {
		bytes.order(ByteOrder.LITTLE_ENDIAN);
		while (bytes.remaining() >= Long.BYTES) {
			int length = Math.min(bytes.remaining() & -Long.BYTES, this.mirrored.capacity());
			for (int at = 0; at < length; at += Long.BYTES) {
				// the other byte order of the target puts the bytes back in their places
				this.mirrored.putLong(at, Long.reverse(bytes.getLong()));
			}
			this.crc.update(this.mirrored.array(), 0, length);
		}
		while (bytes.hasRemaining()) {
			this.crc.update(Integer.reverse(bytes.get()) >>> 24);
		}
	}

	/**
	 * Return the checksum of the bytes so far.
	 */
	public int value() {
		return Integer.reverse(~(int) this.crc.getValue());
	}

}
