package io.github.dqlite4j.roundtrip;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import org.jspecify.annotations.Nullable;

/**
 * Splits a stream into messages.
 */
final class Frames {

	static final int LEADER = 0;

	static final int PREPARE = 4;

	static final int FINALIZE = 7;

	static final int INTRODUCE = 104;

	private static final int ROWS = 7;

	private static final int HEADER = 8;

	/**
	 * Large enough for everything that is sent at once.
	 */
	private static final int BUFFER = 256 * 1024;

	private static final long MORE = 0xeeeeeeeeeeeeeeeeL;

	private final DataInputStream in;

	Frames(InputStream in) {
		this.in = new DataInputStream(new BufferedInputStream(in, BUFFER));
	}

	/**
	 * Read the protocol version, which a client sends before its first message.
	 */
	byte[] handshake() throws IOException {
		byte[] handshake = new byte[HEADER];
		this.in.readFully(handshake);
		return handshake;
	}

	/**
	 * Read a message.
	 * @return the message with its header, or {@code null} at the end
	 */
	byte @Nullable [] next() throws IOException {
		byte[] header = new byte[HEADER];
		try {
			this.in.readFully(header);
		}
		catch (EOFException ex) {
			return null;
		}
		int length = words(header).getInt(0) * Long.BYTES;
		byte[] frame = new byte[HEADER + length];
		System.arraycopy(header, 0, frame, 0, HEADER);
		this.in.readFully(frame, HEADER, length);
		return frame;
	}

	/**
	 * Return whether more data has arrived.
	 */
	boolean hasMore() throws IOException {
		return this.in.available() > 0;
	}

	static int type(byte[] frame) {
		return frame[4];
	}

	/**
	 * Return whether a response contains rows and is followed by more.
	 */
	static boolean isContinued(byte[] answer) {
		// the header says whether the applied index follows the rows
		int end = answer.length - answer[6] * Long.BYTES;
		return type(answer) == ROWS && words(answer).getLong(end - Long.BYTES) == MORE;
	}

	private static ByteBuffer words(byte[] bytes) {
		return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
	}

}
