package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * A request or a response on its way through a {@link Relay}, which may change it.
 */
public final class Message {

	/**
	 * The size of a header, and the unit of a body's size.
	 */
	public static final int WORD = 8;

	private static final int TYPE = 4;

	private static final int SCHEMA = 5;

	private final byte[] bytes;

	private Message(byte[] bytes) {
		this.bytes = bytes;
	}

	/**
	 * Forward the version of the protocol, which a client sends before its first request.
	 */
	public static void forwardVersion(InputStream client, OutputStream node) throws IOException {
		node.write(client.readNBytes(WORD));
	}

	/**
	 * Read a message.
	 * @return the message, or {@code null} if the stream ends before it is complete
	 */
	public static @Nullable Message read(InputStream in) throws IOException {
		byte[] header = in.readNBytes(WORD);
		if (header.length < WORD) {
			return null;
		}
		int length = WORD * ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt();
		byte[] bytes = Arrays.copyOf(header, WORD + length);
		return (in.readNBytes(bytes, WORD, length) == length) ? new Message(bytes) : null;
	}

	/**
	 * Return the type, as the protocol numbers it.
	 */
	public int type() {
		return this.bytes[TYPE];
	}

	public void setType(int type) {
		this.bytes[TYPE] = (byte) type;
	}

	/**
	 * Return the version of the body's layout.
	 */
	public int schema() {
		return this.bytes[SCHEMA];
	}

	/**
	 * Return the body. A change of its content changes the message.
	 */
	public ByteBuffer body() {
		return ByteBuffer.wrap(this.bytes).position(WORD).slice().order(ByteOrder.LITTLE_ENDIAN);
	}

	/**
	 * Send the message in one piece.
	 */
	public void writeTo(OutputStream out) throws IOException {
		out.write(this.bytes);
	}

}
