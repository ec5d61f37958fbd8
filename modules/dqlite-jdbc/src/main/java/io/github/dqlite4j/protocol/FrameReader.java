package io.github.dqlite4j.protocol;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Splits a byte stream into messages. A message that fits the buffer is not copied. Large
 * ones share another buffer, which is kept until a small one arrives. It grows as bytes
 * arrive, so that a false length allocates no memory.
 * <p>
 * Not thread-safe.
 */
public final class FrameReader {

	private static final int HEADER = 8;

	/**
	 * The byte of the header that is 1 if the last word of the body is the applied index.
	 */
	private static final int HAS_INDEX = 6;

	/**
	 * The length of an alert.
	 */
	private static final int TLS_ALERT = 7;

	private static final int CAPACITY = 16 * 1024;

	/**
	 * The capacity for large messages: a batch of rows has 256 KiB and one row.
	 */
	private static final int LARGE_CAPACITY = 512 * 1024;

	/**
	 * The limit of an array with a header and preceding bytes, and more than the largest
	 * value of the engine.
	 */
	private static final int LARGEST_MESSAGE = 1024 * 1024 * 1024;

	private final int maxMessageSize;

	private byte[] ordinary = new byte[CAPACITY];

	private byte[] buffer = this.ordinary;

	private int position;

	private int limit;

	/**
	 * The remaining bytes of a message that is read in parts.
	 */
	private long remaining;

	private boolean expectsIndex;

	private long appliedIndex;

	/**
	 * Create a reader.
	 * @param maxMessageSize the largest body of a message in bytes, at most 1 GiB
	 */
	public FrameReader(int maxMessageSize) {
		this.maxMessageSize = Math.min(maxMessageSize, LARGEST_MESSAGE);
	}

	/**
	 * Read the next message. The previous message becomes invalid.
	 * @param in the stream to read from
	 * @return the message
	 * @throws EOFException if the stream ends
	 * @throws ProtocolException if the message is empty or too large
	 * @throws IOException if the stream can't be read
	 */
	public Frame read(InputStream in) throws IOException {
		FrameHead head = fillHead(in);
		int trailer = (this.expectsIndex && this.buffer[this.position + HAS_INDEX] == 1) ? Words.WORD : 0;
		if (head.length() - trailer > this.maxMessageSize) {
			throw new ProtocolException("a message of " + head.length() + " bytes is larger than the limit of "
					+ this.maxMessageSize + " bytes: read the data in smaller parts or raise maxMessageSize");
		}
		int length = (int) head.length();
		if (this.buffer != this.ordinary && HEADER + length <= CAPACITY && this.limit - this.position <= CAPACITY) {
			moveTo(this.ordinary);
		}
		fill(in, HEADER + length);
		Frame frame = new Frame(head.type(), head.schema(), this.buffer, this.position + HEADER, length - trailer);
		this.position += HEADER + length;
		this.appliedIndex = (trailer > 0) ? Words.getLong(this.buffer, this.position - trailer) : 0;
		return frame;
	}

	/**
	 * Take the applied index off the messages that follow a {@link Request#session}.
	 */
	public void expectAppliedIndex() {
		this.expectsIndex = true;
	}

	/**
	 * Return the index of the last log entry that the node had applied when it sent the
	 * last message, or 0 if it did not tell.
	 */
	public long appliedIndex() {
		return this.appliedIndex;
	}

	/**
	 * Read the header of the next message, which may have any size. Its whole body must
	 * then be read with {@link #readBody}.
	 * @param in the stream to read from
	 * @return the head
	 * @throws EOFException if the stream ends
	 * @throws ProtocolException if the message is empty
	 * @throws IOException if the stream can't be read
	 */
	public FrameHead readHead(InputStream in) throws IOException {
		FrameHead head = fillHead(in);
		this.position += HEADER;
		this.remaining = head.length();
		return head;
	}

	/**
	 * Read a part of the current body.
	 * @param in the stream to read from
	 * @param target the buffer to fill
	 * @param offset the position of the first byte in the buffer
	 * @param length the maximum number of bytes, at least 1
	 * @return the number of bytes read, at least 1
	 * @throws EOFException if the stream ends
	 * @throws ProtocolException if the body has no more bytes
	 * @throws IOException if the stream can't be read
	 */
	public int readBody(InputStream in, byte[] target, int offset, int length) throws IOException {
		if (this.remaining == 0) {
			throw new ProtocolException("a message ends in the middle of a field");
		}
		int wanted = (int) Math.min(length, this.remaining);
		int available = Math.min(this.limit - this.position, wanted);
		int count;
		if (available > 0) {
			System.arraycopy(this.buffer, this.position, target, offset, available);
			this.position += available;
			count = available;
		}
		else {
			count = in.read(target, offset, wanted);
			if (count < 0) {
				throw new EOFException("the connection was closed by the other side");
			}
		}
		this.remaining -= count;
		return count;
	}

	private FrameHead fillHead(InputStream in) throws IOException {
		if (this.remaining > 0) {
			throw new ProtocolException("a message was not read completely: " + this.remaining + " bytes remain");
		}
		if (this.position == this.limit) {
			this.buffer = (this.buffer.length <= LARGE_CAPACITY) ? this.buffer : this.ordinary;
			this.position = 0;
			this.limit = 0;
		}
		fill(in, HEADER);
		int words = Words.getInt(this.buffer, this.position);
		int type = this.buffer[this.position + 4] & 0xff;
		int schema = this.buffer[this.position + 5] & 0xff;
		if (words == 0) {
			throw new ProtocolException("a message of type " + type + " has no body");
		}
		return new FrameHead(type, schema, Integer.toUnsignedLong(words) * Words.WORD);
	}

	/**
	 * Leave the buffer to the last message, which then stays valid.
	 */
	public void leaveBuffer() {
		if (this.buffer == this.ordinary) {
			this.ordinary = new byte[CAPACITY];
		}
		int available = this.limit - this.position;
		moveTo((available <= CAPACITY) ? this.ordinary : new byte[available]);
	}

	/**
	 * Return whether bytes of another message are buffered.
	 * @return whether there are any
	 */
	public boolean hasBuffered() {
		return this.position != this.limit;
	}

	/**
	 * Return whether the rest of the received data is an alert of TLS, which a node with
	 * TLS sends to a client without.
	 * @return whether it is
	 */
	public boolean endsWithTlsAlert() {
		return this.limit - this.position == TLS_ALERT && this.buffer[this.position] == 21
				&& this.buffer[this.position + 1] == 3;
	}

	private void fill(InputStream in, int needed) throws IOException {
		int available = this.limit - this.position;
		if (available < needed && this.position + needed > this.buffer.length) {
			moveTo((needed <= this.buffer.length) ? this.buffer : new byte[largerCapacity(needed)]);
		}
		while (available < needed) {
			if (this.limit == this.buffer.length) {
				this.buffer = Arrays.copyOf(this.buffer, largerCapacity(needed));
			}
			int count = in.read(this.buffer, this.limit, this.buffer.length - this.limit);
			if (count < 0) {
				throw new EOFException("the connection was closed by the other side");
			}
			this.limit += count;
			available += count;
		}
	}

	private int largerCapacity(int needed) {
		return (int) Math.min(2L * this.buffer.length, Math.max(needed, LARGE_CAPACITY));
	}

	/**
	 * Move the received bytes to the start of a buffer.
	 */
	private void moveTo(byte[] target) {
		int available = this.limit - this.position;
		System.arraycopy(this.buffer, this.position, target, 0, available);
		this.buffer = target;
		this.position = 0;
		this.limit = available;
	}

}
