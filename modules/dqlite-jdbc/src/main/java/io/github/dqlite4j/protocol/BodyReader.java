package io.github.dqlite4j.protocol;

import java.nio.charset.StandardCharsets;

/**
 * Reads the fields of a message's body in order and checks its bounds.
 */
final class BodyReader {

	private final byte[] buffer;

	private final int end;

	private int position;

	BodyReader(Frame frame) {
		this.buffer = frame.buffer();
		this.position = frame.offset();
		this.end = frame.offset() + frame.length();
	}

	int position() {
		return this.position;
	}

	int getInt() throws ProtocolException {
		require(4);
		int value = Words.getInt(this.buffer, this.position);
		this.position += 4;
		return value;
	}

	long getLong() throws ProtocolException {
		require(Words.WORD);
		long value = Words.getLong(this.buffer, this.position);
		this.position += Words.WORD;
		return value;
	}

	/**
	 * Read the number of following elements, each at least one word long. A number that
	 * exceeds the rest of the body is rejected, so that no memory is allocated for it.
	 * @param what the elements, for the message of the exception
	 * @return the number
	 * @throws ProtocolException if the number is too large
	 */
	int getCount(String what) throws ProtocolException {
		long count = getLong();
		if (count < 0 || count > (this.end - this.position) / Words.WORD) {
			throw new ProtocolException("a message of " + (this.end - this.position) + " remaining bytes declares "
					+ Long.toUnsignedString(count) + " " + what);
		}
		return (int) count;
	}

	String getText() throws ProtocolException {
		int length = Words.textLength(this.buffer, this.position, this.end);
		String text = new String(this.buffer, this.position, length, StandardCharsets.UTF_8);
		this.position += Words.padded(length + 1);
		return text;
	}

	int remaining() {
		return this.end - this.position;
	}

	void expectEnd() throws ProtocolException {
		if (this.position != this.end) {
			throw new ProtocolException("a message has " + (this.end - this.position) + " unexpected bytes at its end");
		}
	}

	private void require(int length) throws ProtocolException {
		if (length > this.end - this.position) {
			throw new ProtocolException("a message ends in the middle of a field");
		}
	}

}
