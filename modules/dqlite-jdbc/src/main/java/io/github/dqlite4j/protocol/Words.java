package io.github.dqlite4j.protocol;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Access to the words of eight bytes that messages consist of. Numbers are little-endian.
 */
final class Words {

	/**
	 * The size of a word.
	 */
	static final int WORD = 8;

	private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

	private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

	private static final long LOW_BITS = 0x0101010101010101L;

	private static final long HIGH_BITS = 0x8080808080808080L;

	private Words() {
	}

	static int getInt(byte[] buffer, int at) {
		return (int) INT.get(buffer, at);
	}

	static void putInt(byte[] buffer, int at, int value) {
		INT.set(buffer, at, value);
	}

	static long getLong(byte[] buffer, int at) {
		return (long) LONG.get(buffer, at);
	}

	static void putLong(byte[] buffer, int at, long value) {
		LONG.set(buffer, at, value);
	}

	/**
	 * Return the length of a text without the terminating NUL. Checks a whole word at a
	 * time.
	 * @param buffer the buffer
	 * @param start the start of the text
	 * @param end the end of the message, a whole number of words after the start
	 * @return the number of bytes
	 * @throws ProtocolException if there is no NUL before the end
	 */
	static int textLength(byte[] buffer, int start, int end) throws ProtocolException {
		for (int at = start; at + WORD <= end; at += WORD) {
			long word = getLong(buffer, at);
			long zeros = (word - LOW_BITS) & ~word & HIGH_BITS;
			if (zeros != 0) {
				return at - start + (Long.numberOfTrailingZeros(zeros) >>> 3);
			}
		}
		throw new ProtocolException("a text is not terminated");
	}

	/**
	 * Round up to a full word.
	 * @param length a number of bytes
	 * @return the number of bytes with padding
	 */
	static int padded(int length) {
		return (length + WORD - 1) & -WORD;
	}

}
