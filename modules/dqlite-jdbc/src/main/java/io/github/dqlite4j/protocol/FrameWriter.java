package io.github.dqlite4j.protocol;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;

/**
 * Writes messages to a reusable buffer. A message has a header of eight bytes (the length
 * of the body in words of eight bytes, type and schema) and a body of whole words, all
 * little-endian.
 * <p>
 * Not thread-safe.
 */
public final class FrameWriter {

	/**
	 * The version that all releases since 1.0 support.
	 */
	private static final long PROTOCOL_VERSION = 1;

	private static final int HEADER = 8;

	private static final int INITIAL_CAPACITY = 1024;

	private static final int MAX_CAPACITY = Integer.MAX_VALUE - Words.WORD;

	private static final int RETAINED_CAPACITY = 256 * 1024;

	private final int maxMessageSize;

	private byte[] buffer = new byte[INITIAL_CAPACITY];

	private int position;

	private int frameStart;

	/**
	 * Create a writer.
	 * @param maxMessageSize the largest body of a message in bytes
	 */
	public FrameWriter(int maxMessageSize) {
		this.maxMessageSize = maxMessageSize;
	}

	/**
	 * Append a request. If it can't be encoded, the buffer is unchanged.
	 * @param request the request
	 * @throws IllegalArgumentException if a value of the request can't be sent
	 */
	public void append(Request request) {
		int start = this.position;
		try {
			begin();
			request.body().accept(this);
			end(request.type(), request.schema());
		}
		catch (RuntimeException ex) {
			this.position = start;
			throw ex;
		}
	}

	/**
	 * Append either all or none of the requests.
	 * @param requests the requests, in order
	 * @throws IllegalArgumentException if a value of a request can't be sent; the buffer
	 * is unchanged then
	 */
	public void append(List<Request> requests) {
		int start = this.position;
		try {
			requests.forEach(this::append);
		}
		catch (RuntimeException ex) {
			this.position = start;
			throw ex;
		}
	}

	/**
	 * Append the protocol version, which must be the first data on a connection.
	 */
	public void appendHandshake() {
		putLong(PROTOCOL_VERSION);
	}

	/**
	 * Begin a message. Its header is written at the end.
	 */
	void begin() {
		this.frameStart = this.position;
		putLong(0);
	}

	/**
	 * Put the last 15 bits of a version of the schema into the last bytes of the header.
	 */
	void markSchema(int version) {
		this.buffer[this.frameStart + 6] = (byte) version;
		this.buffer[this.frameStart + 7] = (byte) (version >> 8 | 0x80);
	}

	/**
	 * End a message by writing its header.
	 * @param type the type of the message
	 * @param schema the version of the message's format
	 */
	void end(int type, int schema) {
		int length = this.position - this.frameStart - HEADER;
		if (length > this.maxMessageSize) {
			throw tooLarge();
		}
		Words.putInt(this.buffer, this.frameStart, length / Words.WORD);
		this.buffer[this.frameStart + 4] = (byte) type;
		this.buffer[this.frameStart + 5] = (byte) schema;
	}

	/**
	 * Return the number of buffered bytes.
	 * @return the number of bytes
	 */
	public int size() {
		return this.position;
	}

	/**
	 * Send all buffered bytes and clear the buffer.
	 * @param out the stream to write to
	 * @throws IOException if sending fails; the buffer is cleared anyway
	 */
	public void flushTo(OutputStream out) throws IOException {
		int length = this.position;
		this.position = 0;
		out.write(this.buffer, 0, length);
		if (this.buffer.length > RETAINED_CAPACITY) {
			this.buffer = new byte[INITIAL_CAPACITY];
		}
	}

	/**
	 * Return the only buffered message instead of sending it.
	 * @param type the type of the message
	 */
	Frame toFrame(int type) {
		return new Frame(type, 0, this.buffer, HEADER, this.position - HEADER);
	}

	/**
	 * Append the answer of a node that refuses a client before the engine hears of it.
	 * @param failure the answer
	 */
	public void appendFailure(Response.Failure failure) {
		// requests and responses have the same header
		append(new Request(0, 0, (writer) -> {
			writer.putLong(failure.code());
			writer.putText(failure.message());
		}));
	}

	void putByte(int value) {
		ensure(1);
		this.buffer[this.position++] = (byte) value;
	}

	void putInt(int value) {
		ensure(4);
		Words.putInt(this.buffer, this.position, value);
		this.position += 4;
	}

	void putLong(long value) {
		ensure(Words.WORD);
		Words.putLong(this.buffer, this.position, value);
		this.position += Words.WORD;
	}

	void putDouble(double value) {
		putLong(Double.doubleToRawLongBits(value));
	}

	void putBlob(byte[] value) {
		if (value.length > this.maxMessageSize) {
			throw tooLarge();
		}
		putLong(value.length);
		ensure(value.length);
		System.arraycopy(value, 0, this.buffer, this.position, value.length);
		this.position += value.length;
		pad();
	}

	/**
	 * Append text and a terminating NUL.
	 * @param value the text
	 * @throws IllegalArgumentException if the text contains U+0000, which would end it
	 * early, or an unpaired surrogate, which UTF-8 can't encode
	 */
	void putText(String value) {
		if (value.length() > this.maxMessageSize) {
			throw tooLarge();
		}
		ensure((int) Math.min(3L * value.length() + 1, MAX_CAPACITY));
		this.position = Utf8.encode(value, this.buffer, this.position);
		this.buffer[this.position++] = 0;
		pad();
	}

	/**
	 * Append zeros up to the next full word.
	 */
	void pad() {
		ensure(Words.WORD);
		while (((this.position - this.frameStart) & (Words.WORD - 1)) != 0) {
			this.buffer[this.position++] = 0;
		}
	}

	private void ensure(int more) {
		long needed = (long) this.position + more;
		if (needed <= this.buffer.length) {
			return;
		}
		if (needed > MAX_CAPACITY) {
			throw tooLarge();
		}
		this.buffer = Arrays.copyOf(this.buffer,
				(int) Math.min(Math.max(needed, 2L * this.buffer.length), MAX_CAPACITY));
	}

	private IllegalArgumentException tooLarge() {
		return new IllegalArgumentException("the message is larger than the limit of " + this.maxMessageSize
				+ " bytes: send the data in smaller parts or raise maxMessageSize");
	}

}
