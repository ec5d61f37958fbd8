package io.github.dqlite4j.node.internal.salvage;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.internal.RecordFormat;
import org.jspecify.annotations.Nullable;

/**
 * SQLite's encoding of a row: the size of the header, the type of each value, and the
 * values. {@link RecordFormat} reads sizes and types.
 */
final class Records {

	private static final int LONG = 6;

	private static final int ZERO = 8;

	private static final int ONE = 9;

	private static final int EMPTY_TEXT = 13;

	private Records() {
	}

	static byte[] varint(long value) {
		boolean isLongest = value >>> 56 != 0;
		int length = isLongest ? RecordFormat.LONGEST_VARINT
				: Math.max(1, (Long.SIZE - Long.numberOfLeadingZeros(value) + 6) / 7);
		byte[] bytes = new byte[length];
		bytes[length - 1] = (byte) (isLongest ? value : value & 0x7f);
		long rest = value >>> (isLongest ? Byte.SIZE : 7);
		for (int i = length - 2; i >= 0; i--) {
			bytes[i] = (byte) (rest | 0x80);
			rest >>>= 7;
		}
		return bytes;
	}

	/**
	 * Count the values of a record, as far as its beginning shows them.
	 */
	static int count(ByteBuffer beginning) {
		int count = 0;
		long end = (beginning.remaining() > 1) ? Math.min(RecordFormat.readVarint(beginning), beginning.limit()) : 0;
		while (beginning.position() < end) {
			count += (beginning.get() >= 0) ? 1 : 0;
		}
		return count;
	}

	static List<Value> decode(byte[] record) {
		ByteBuffer header = ByteBuffer.wrap(record);
		int end = (int) RecordFormat.readVarint(header);
		ByteBuffer body = ByteBuffer.wrap(record).position(end);
		List<Value> values = new ArrayList<>();
		while (header.position() < end) {
			long type = RecordFormat.readVarint(header);
			int size = RecordFormat.sizeOf(type);
			values.add(new Value(type, body.slice(body.position(), size)));
			body.position(body.position() + size);
		}
		return values;
	}

	static byte[] encode(List<Value> values) {
		ByteArrayOutputStream types = new ByteArrayOutputStream();
		values.forEach((value) -> types.writeBytes(varint(value.type())));
		// the size of the header includes its own bytes
		int size = types.size() + 1;
		while (varint(size).length + types.size() > size) {
			size++;
		}
		ByteBuffer record = ByteBuffer
			.allocate(size + values.stream().mapToInt((value) -> value.bytes().limit()).sum());
		record.put(varint(size)).put(types.toByteArray());
		values.forEach((value) -> record.put(value.bytes().duplicate()));
		return record.array();
	}

	/**
	 * A value as it is stored.
	 *
	 * @param type SQLite's serial type
	 * @param bytes its content
	 */
	record Value(long type, ByteBuffer bytes) {

		static final Value NULL = new Value(0, ByteBuffer.allocate(0));

		static Value of(long number) {
			return new Value(LONG, ByteBuffer.allocate(Long.BYTES).putLong(0, number));
		}

		static Value of(String text, Charset encoding) {
			byte[] bytes = text.getBytes(encoding);
			return new Value(EMPTY_TEXT + 2L * bytes.length, ByteBuffer.wrap(bytes));
		}

		boolean isInteger() {
			return this.type >= 1 && this.type <= LONG || this.type == ZERO || this.type == ONE;
		}

		/**
		 * Return an integer that is not negative.
		 */
		long number() {
			long number = (this.type == ONE) ? 1 : 0;
			for (int i = 0; i < this.bytes.limit(); i++) {
				number = number << Byte.SIZE | this.bytes.get(i) & 0xff;
			}
			return number;
		}

		/**
		 * Return the text, or {@code null} for a value of another type.
		 */
		@Nullable String text(Charset encoding) {
			return (this.type >= EMPTY_TEXT && this.type % 2 == 1) ? encoding.decode(this.bytes.duplicate()).toString()
					: null;
		}

	}

}
