package io.github.dqlite4j.node.internal.raft;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The checksum of LZ4 frames: XXH32 with the seed 0.
 */
public final class XxHash {

	private static final int PRIME_1 = 0x9E3779B1;

	private static final int PRIME_2 = 0x85EBCA77;

	private static final int PRIME_3 = 0xC2B2AE3D;

	private static final int PRIME_4 = 0x27D4EB2F;

	private static final int PRIME_5 = 0x165667B1;

	private static final int STRIPE = 16;

	private final int[] lanes = { PRIME_1 + PRIME_2, PRIME_2, 0, -PRIME_1 };

	/**
	 * The bytes that do not fill a stripe yet.
	 */
	private final ByteBuffer rest = ByteBuffer.allocate(STRIPE).order(ByteOrder.LITTLE_ENDIAN);

	private long length;

	/**
	 * Add bytes.
	 */
	public void update(byte[] bytes, int start, int count) {
		this.length += count;
		ByteBuffer input = ByteBuffer.wrap(bytes, start, count).order(ByteOrder.LITTLE_ENDIAN);
		while (input.hasRemaining()) {
			if (this.rest.position() == 0 && input.remaining() >= STRIPE) {
				addStripe(input);
			}
			else if (!this.rest.put(input.get()).hasRemaining()) {
				addStripe(this.rest.flip());
				this.rest.clear();
			}
		}
	}

	private void addStripe(ByteBuffer input) {
		for (int i = 0; i < this.lanes.length; i++) {
			this.lanes[i] = Integer.rotateLeft(this.lanes[i] + input.getInt() * PRIME_2, 13) * PRIME_1;
		}
	}

	/**
	 * Return the checksum of the bytes so far.
	 */
	public int value() {
		int hash = (this.length < STRIPE) ? PRIME_5
				: Integer.rotateLeft(this.lanes[0], 1) + Integer.rotateLeft(this.lanes[1], 7)
						+ Integer.rotateLeft(this.lanes[2], 12) + Integer.rotateLeft(this.lanes[3], 18);
		hash += (int) this.length;
		ByteBuffer tail = this.rest.duplicate().flip().order(ByteOrder.LITTLE_ENDIAN);
		while (tail.remaining() >= Integer.BYTES) {
			hash = Integer.rotateLeft(hash + tail.getInt() * PRIME_3, 17) * PRIME_4;
		}
		while (tail.hasRemaining()) {
			hash = Integer.rotateLeft(hash + (tail.get() & 0xff) * PRIME_5, 11) * PRIME_1;
		}
		hash = (hash ^ hash >>> 15) * PRIME_2;
		hash = (hash ^ hash >>> 13) * PRIME_3;
		return hash ^ hash >>> 16;
	}

}
