package io.github.dqlite4j.benchmarks;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteOrder;

import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.FrameWriter;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import jdk.net.ExtendedSocketOptions;

/**
 * A socket that sends prepared byte arrays and only reads the lengths and types of the
 * responses. The measured loop encodes nothing but single numbers, allocates nothing and
 * uses no locks. It has no socket timeout, which would cost a system call for each read;
 * the {@link Watchdog} closes it after a timeout.
 */
final class WireConnection implements Closeable {

	static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

	static final int HEADER = 8;

	static final int RESULT = 6;

	static final int ROWS = 7;

	/**
	 * The length of the response to an execution, with its header.
	 */
	static final int RESULT_LENGTH = 24;

	private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

	private static final int STATEMENT = 5;

	private static final int ACKNOWLEDGEMENT_DELAY_MILLIS = 1;

	private final Socket socket;

	private final InputStream in;

	private final OutputStream out;

	private final byte[] buffer = new byte[256 * 1024];

	private int limit;

	/**
	 * Connect and open the database.
	 * @param address the node
	 * @throws IOException if the response is not as expected
	 */
	WireConnection(String address) throws IOException {
		int colon = address.lastIndexOf(':');
		this.socket = new Socket(InetAddress.getByName(address.substring(0, colon)),
				Integer.parseInt(address.substring(colon + 1)));
		this.socket.setTcpNoDelay(true);
		this.in = this.socket.getInputStream();
		this.out = this.socket.getOutputStream();
		FrameWriter writer = new FrameWriter(Integer.MAX_VALUE);
		writer.appendHandshake();
		writer.append(Request.open(new DatabaseName(Database.NAME)));
		writer.flushTo(this.out);
		receive(4);
	}

	/**
	 * Encode a request in advance.
	 */
	static byte[] frame(Request request) throws IOException {
		FrameWriter writer = new FrameWriter(Integer.MAX_VALUE);
		writer.append(request);
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		writer.flushTo(bytes);
		return bytes.toByteArray();
	}

	int prepare(String sql) throws IOException {
		send(frame(Request.prepare(sql)));
		receive(STATEMENT);
		return (int) INT.get(this.buffer, HEADER + 4);
	}

	void execute(String sql) throws IOException {
		send(frame(Request.execute(sql, Parameters.NONE)));
		receive(RESULT);
	}

	void send(byte[] bytes) throws IOException {
		this.out.write(bytes);
	}

	void send(byte[] bytes, int length) throws IOException {
		this.out.write(bytes, 0, length);
	}

	/**
	 * Read a single message.
	 * @param type the expected type
	 * @return its length with its header; its bytes are at the start of {@link #buffer()}
	 * @throws IOException if another message arrives
	 */
	int receive(int type) throws IOException {
		int length = receiveNext(0, type);
		if (length != this.limit) {
			throw new IOException("Received more than one message");
		}
		this.limit = 0;
		return length;
	}

	/**
	 * Read one of several messages, all of which fit into the buffer.
	 * @param from the start of the message in the buffer
	 * @param type the expected type
	 * @return the end of the message
	 * @throws IOException if another message arrives
	 */
	int receiveNext(int from, int type) throws IOException {
		fill(from + HEADER);
		if (this.buffer[from + 4] != type) {
			throw new IOException(
					"Expected a message of type " + type + ", but received type " + this.buffer[from + 4]);
		}
		int end = from + HEADER + 8 * (int) INT.get(this.buffer, from);
		fill(end);
		return end;
	}

	/**
	 * Discard the messages that were read.
	 */
	void rewind(int end) {
		System.arraycopy(this.buffer, end, this.buffer, 0, this.limit - end);
		this.limit -= end;
	}

	/**
	 * Return the number of bytes in the buffer.
	 */
	int available() {
		return this.limit;
	}

	byte[] buffer() {
		return this.buffer;
	}

	/**
	 * Acknowledge data at once, as in the driver's {@code ResponseInputStream}.
	 * Otherwise, several small responses take 40 ms.
	 */
	void acknowledgeAtOnce() throws IOException {
		this.socket.setOption(ExtendedSocketOptions.TCP_QUICKACK, true);
	}

	/**
	 * Prepare for long results: only acknowledge data when no more arrives for a moment.
	 */
	void delayAcknowledgements() throws IOException {
		this.socket.setSoTimeout(ACKNOWLEDGEMENT_DELAY_MILLIS);
	}

	private int read() throws IOException {
		try {
			return this.in.read(this.buffer, this.limit, this.buffer.length - this.limit);
		}
		catch (SocketTimeoutException ex) {
			// see the driver's ResponseInputStream
			acknowledgeAtOnce();
			return read();
		}
	}

	private void fill(int needed) throws IOException {
		while (this.limit < needed) {
			int count = read();
			if (count < 0) {
				throw new EOFException("The node closed the connection");
			}
			this.limit += count;
		}
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
