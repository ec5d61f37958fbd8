package io.github.dqlite4j.development;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import io.github.dqlite4j.protocol.Frame;
import io.github.dqlite4j.protocol.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a request in order.
 */
final class RequestBody {

	private static final int WORD = 8;

	private final ByteBuffer bytes;

	private final int schema;

	private final int mark;

	RequestBody(Frame frame) {
		this.bytes = ByteBuffer.wrap(frame.buffer(), frame.offset(), frame.length())
			.slice()
			.order(ByteOrder.LITTLE_ENDIAN);
		this.schema = frame.schema();
		// the end of the header, which precedes the body in the buffer
		this.mark = (frame.buffer()[frame.offset() - 1] & 0xff) << 8 | frame.buffer()[frame.offset() - 2] & 0xff;
	}

	int mark() {
		return this.mark;
	}

	boolean hasMore() {
		return this.bytes.hasRemaining();
	}

	int getInt() throws ProtocolException {
		need(Integer.BYTES);
		return this.bytes.getInt();
	}

	long getLong() throws ProtocolException {
		need(Long.BYTES);
		return this.bytes.getLong();
	}

	String getText() throws ProtocolException {
		int start = this.bytes.position();
		int end = start;
		while (end < this.bytes.limit() && this.bytes.get(end) != 0) {
			end++;
		}
		String text = StandardCharsets.UTF_8.decode(this.bytes.slice(start, end - start)).toString();
		skip(end + 1 - start);
		return text;
	}

	byte[] getBlob() throws ProtocolException {
		long length = getLong();
		need(length);
		byte[] blob = new byte[(int) length];
		this.bytes.get(this.bytes.position(), blob);
		skip(blob.length);
		return blob;
	}

	/**
	 * Read the parameter values. They are the last field and may be missing.
	 */
	@Nullable Object[] getParameters() throws ProtocolException {
		if (!this.bytes.hasRemaining()) {
			return new Object[0];
		}
		int start = this.bytes.position();
		int count = (this.schema == 0) ? this.bytes.get() & 0xff : getInt();
		need(count);
		byte[] types = new byte[count];
		this.bytes.get(types);
		int length = this.bytes.position() - start;
		this.bytes.position(start);
		skip(length);
		Object[] values = new Object[count];
		for (int i = 0; i < count; i++) {
			values[i] = getValue(types[i]);
		}
		return values;
	}

	private @Nullable Object getValue(int type) throws ProtocolException {
		return switch (type) {
			case 1 -> getLong();
			case 2 -> Double.longBitsToDouble(getLong());
			case 3, 10 -> getText();
			case 4 -> getBlob();
			case 5 -> {
				getLong();
				yield null;
			}
			case 11 -> (getLong() != 0) ? 1L : 0L;
			default -> throw new ProtocolException("a parameter has the unknown type " + type);
		};
	}

	/**
	 * Skip a number of bytes, rounded up to a whole word.
	 */
	private void skip(int length) throws ProtocolException {
		int padded = (length + WORD - 1) & -WORD;
		need(padded);
		this.bytes.position(this.bytes.position() + padded);
	}

	private void need(long length) throws ProtocolException {
		if (length < 0 || length > this.bytes.remaining()) {
			throw new ProtocolException("a request ends within a field");
		}
	}

}
