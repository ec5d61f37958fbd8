package io.github.dqlite4j.development;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;

import io.github.dqlite4j.protocol.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Builds responses, one after the other in the same buffer.
 */
final class ResponseBuffer {

	private static final int WORD = 8;

	private static final int HEADER = 8;

	private static final int CAPACITY = 128 * 1024;

	private final Socket client;

	private ByteBuffer bytes = allocate(CAPACITY);

	ResponseBuffer(Socket client) {
		this.client = client;
		this.bytes.position(HEADER);
	}

	private static ByteBuffer allocate(int capacity) {
		return ByteBuffer.allocate(capacity).order(ByteOrder.LITTLE_ENDIAN);
	}

	int size() {
		return this.bytes.position();
	}

	/**
	 * Discard the current response.
	 */
	ResponseBuffer discard() {
		this.bytes.position(HEADER);
		return this;
	}

	ResponseBuffer putInt(int value) {
		room(Integer.BYTES).putInt(value);
		return this;
	}

	ResponseBuffer putLong(long value) {
		room(Long.BYTES).putLong(value);
		return this;
	}

	/**
	 * Append text up to its first U+0000, which terminates text in the protocol.
	 */
	ResponseBuffer putText(String text) {
		int end = text.indexOf(0);
		byte[] encoded = ((end < 0) ? text : text.substring(0, end)).getBytes(StandardCharsets.UTF_8);
		room(encoded.length + 1).put(encoded).put((byte) 0);
		return pad();
	}

	private ResponseBuffer putBytes(byte[] value) {
		room(value.length).put(value);
		return pad();
	}

	/**
	 * Append a row: the types of its values, with four bits each, followed by the values.
	 * @param values the values
	 * @param declared the declared types of the columns
	 */
	ResponseBuffer putRow(@Nullable Object[] values, String[] declared) {
		for (int i = 0; i < values.length; i += 2) {
			int next = (i + 1 < values.length) ? typeOf(values[i + 1], declared[i + 1]).code() : 0;
			room(1).put((byte) (typeOf(values[i], declared[i]).code() | next << 4));
		}
		pad();
		for (Object value : values) {
			if (value instanceof String text) {
				putText(text);
			}
			else if (value instanceof byte[] blob) {
				putLong(blob.length).putBytes(blob);
			}
			else if (value instanceof Double number) {
				putLong(Double.doubleToRawLongBits(number));
			}
			else {
				putLong((value instanceof Long number) ? number : 0);
			}
		}
		return this;
	}

	private static ValueType typeOf(@Nullable Object value, String declared) {
		boolean moment = declared.equals("DATE") || declared.equals("DATETIME") || declared.equals("TIMESTAMP");
		if (value instanceof Long) {
			return moment ? ValueType.UNIXTIME : declared.equals("BOOLEAN") ? ValueType.BOOLEAN : ValueType.INTEGER;
		}
		if (value instanceof String) {
			return moment ? ValueType.ISO8601 : ValueType.TEXT;
		}
		if (value instanceof Double) {
			return ValueType.FLOAT;
		}
		return (value instanceof byte[]) ? ValueType.BLOB : ValueType.NULL;
	}

	private ResponseBuffer pad() {
		while (this.bytes.position() % WORD != 0) {
			room(1).put((byte) 0);
		}
		return this;
	}

	private ByteBuffer room(int length) {
		if (length > this.bytes.remaining()) {
			int capacity = Math.max(Math.addExact(this.bytes.position(), length + WORD), 2 * this.bytes.capacity());
			this.bytes = allocate(capacity).put(this.bytes.flip());
		}
		return this.bytes;
	}

	/**
	 * Send the response with the given type.
	 */
	void send(int type) throws IOException {
		int length = this.bytes.position();
		this.bytes.putInt(0, (length - HEADER) / WORD).putInt(Integer.BYTES, type);
		this.client.getOutputStream().write(this.bytes.array(), 0, length);
		reset();
	}

	/**
	 * Send the response with a file in it, which need not fit into the heap.
	 * @param position where the file belongs, as {@link #size()} has told
	 * @param file whole words
	 */
	void send(int type, int position, FileChannel file) throws IOException {
		int length = this.bytes.position();
		// the number of words has no sign
		this.bytes.putInt(0, (int) ((length - HEADER + file.size()) / WORD)).putInt(Integer.BYTES, type);
		OutputStream out = this.client.getOutputStream();
		out.write(this.bytes.array(), 0, position);
		Channels.newInputStream(file).transferTo(out);
		out.write(this.bytes.array(), position, length - position);
		reset();
	}

	private void reset() {
		if (this.bytes.capacity() > CAPACITY) {
			this.bytes = allocate(CAPACITY);
		}
		this.bytes.clear().position(HEADER);
	}

}
