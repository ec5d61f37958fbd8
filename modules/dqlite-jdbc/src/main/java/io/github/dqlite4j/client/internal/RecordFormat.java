package io.github.dqlite4j.client.internal;

import java.nio.ByteBuffer;

/**
 * The header of a <a href="https://sqlite.org/fileformat2.html#record_format">record</a>
 * in SQLite's files: its own size, and the serial type of each value. These are varints,
 * which have seven bits in each byte but the ninth.
 */
public final class RecordFormat {

	/** The most bytes of a varint. */
	public static final int LONGEST_VARINT = 9;

	private static final int[] FIXED_SIZES = { 0, 1, 2, 3, 4, 6, 8, 8, 0, 0, 0, 0 };

	private RecordFormat() {
	}

	/**
	 * Read a varint.
	 */
	public static long readVarint(ByteBuffer in) {
		long value = 0;
		for (int i = 1; i < LONGEST_VARINT; i++) {
			byte next = in.get();
			value = value << 7 | next & 0x7f;
			if (next >= 0) {
				return value;
			}
		}
		return value << Byte.SIZE | in.get() & 0xff;
	}

	/**
	 * Return the bytes of a value with a serial type.
	 */
	public static int sizeOf(long type) {
		return (type < FIXED_SIZES.length) ? FIXED_SIZES[(int) type] : (int) ((type - FIXED_SIZES.length) / 2);
	}

}
