package io.github.dqlite4j.testing;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import org.jspecify.annotations.Nullable;

/**
 * Sends raw requests to a node, without the checks of the driver. It shares no code with
 * the driver.
 */
public final class RawClient implements AutoCloseable {

	private static final int TIMEOUT_MILLIS = 60_000;

	private static final int QUIET_MILLIS = 1_000;

	private static final int FAILURE = 0;

	private static final int ROWS = 7;

	private static final long MORE = 0xeeeeeeeeeeeeeeeeL;

	private final Socket plain = new Socket();

	private final Socket socket;

	private int mark;

	public RawClient(String address) throws IOException {
		this(address, null);
	}

	public RawClient(String address, @Nullable ClientTls tls) throws IOException {
		NodeAddress node = NodeAddress.parse(address);
		this.plain.connect(new InetSocketAddress(node.host(), node.port()), TIMEOUT_MILLIS);
		this.socket = (tls != null) ? tls.secure(this.plain, node.host(), node.port()) : this.plain;
		this.socket.setTcpNoDelay(true);
		this.socket.setSoTimeout(TIMEOUT_MILLIS);
		this.socket.getOutputStream().write(words(1));
	}

	/**
	 * Set the timeout for responses.
	 * @param millis the timeout; a minute by default
	 * @return this
	 */
	public RawClient timeout(int millis) throws IOException {
		this.socket.setSoTimeout(millis);
		return this;
	}

	/**
	 * Set the last two bytes of the header of all further requests.
	 * @param mark the mark of a schema, or 0
	 * @return this
	 */
	public RawClient mark(int mark) {
		this.mark = mark;
		return this;
	}

	/**
	 * Open a database, whose name is not checked.
	 */
	public RawClient open(String database) throws IOException {
		request(3, text(database), words(0), text("volatile"));
		return this;
	}

	public String exec(String sql) throws IOException {
		return request(8, words(0), text(sql));
	}

	/**
	 * Run a statement with one parameter.
	 * @param type the type of the parameter in the protocol
	 * @param value the encoded parameter
	 */
	public String exec(String sql, int type, byte[] value) throws IOException {
		return request(8, words(0), text(sql), words(1 + (type << 8)), value);
	}

	public String query(String sql) throws IOException {
		return request(9, words(0), text(sql));
	}

	/**
	 * Run a query.
	 * @param parameters numbers, texts, arrays of bytes or nulls
	 * @return the values of all rows, with a blob as {@code x'00ff'}; or the description
	 * of a failure alone
	 */
	public List<Object> values(String sql, Object... parameters) throws IOException {
		sendQuery(sql, parameters);
		return receiveValues();
	}

	/**
	 * Wait for the {@link #values values} of the oldest query.
	 */
	public List<Object> receiveValues() throws IOException {
		List<Object> values = new ArrayList<>();
		Message message;
		do {
			message = read();
			if (message.type == FAILURE) {
				return List.of(message.failure());
			}
			message.addValuesTo(values);
		}
		while (message.lastWord() == MORE);
		return values;
	}

	/**
	 * Send a request whose response is one word.
	 */
	public long word(int type, byte[]... parts) throws IOException {
		send(type, parts);
		return read().lastWord();
	}

	/**
	 * Ask whether a session of this cluster has committed after an index.
	 * @return the outcome, rowid, count and failure
	 */
	public List<Object> outcomeSoFar(long session, long after) throws IOException {
		send(108, words(0));
		long cluster = (Long) receiveValues().get(1);
		send(110, words(session, 0, cluster, after));
		return receiveValues();
	}

	/**
	 * Wait until the {@link #outcomeSoFar} is decided.
	 */
	public List<Object> outcome(long session, long after) throws IOException {
		Awaiting.until("the outcome is decided", () -> !outcomeSoFar(session, after).contains("pending"));
		return outcomeSoFar(session, after);
	}

	private static byte[] tuple(Object[] values) {
		byte[] types = new byte[(values.length + 8) / 8 * 8];
		types[0] = (byte) values.length;
		ByteArrayOutputStream encoded = new ByteArrayOutputStream();
		for (int i = 0; i < values.length; i++) {
			if (values[i] instanceof Double number) {
				types[i + 1] = 2;
				encoded.writeBytes(words(Double.doubleToLongBits(number)));
			}
			else if (values[i] instanceof String text) {
				types[i + 1] = 3;
				encoded.writeBytes(text(text));
			}
			else if (values[i] instanceof byte[] blob) {
				types[i + 1] = 4;
				encoded.writeBytes(buffer(8 + (blob.length + 7) / 8 * 8).putLong(blob.length).put(blob).array());
			}
			else {
				types[i + 1] = (byte) ((values[i] != null) ? 1 : 5);
				encoded.writeBytes(words((values[i] != null) ? ((Number) values[i]).longValue() : 0));
			}
		}
		return buffer(types.length + encoded.size()).put(types).put(encoded.toByteArray()).array();
	}

	/**
	 * Send a query without waiting for the response.
	 */
	public void sendQuery(String sql) throws IOException {
		send(9, words(0), text(sql));
	}

	/**
	 * Send a query with parameters, without waiting for the response.
	 */
	public void sendQuery(String sql, Object[] parameters) throws IOException {
		send(9, words(0), text(sql), tuple(parameters));
	}

	/**
	 * Send a request and wait for the complete response.
	 * @return a description of the response
	 * @throws EOFException if the node closes the connection or crashes
	 * @throws SocketTimeoutException if there is no response
	 */
	public String request(int type, byte[]... parts) throws IOException {
		send(type, parts);
		return receive();
	}

	/**
	 * Send a request without waiting for the response.
	 */
	public void send(int type, byte[]... parts) throws IOException {
		ByteArrayOutputStream body = new ByteArrayOutputStream();
		for (byte[] part : parts) {
			body.write(part);
		}
		ByteBuffer message = buffer(8 + body.size());
		message.putInt(body.size() / 8).put((byte) type).put((byte) 0).putShort((short) this.mark);
		message.put(body.toByteArray());
		this.socket.getOutputStream().write(message.array());
	}

	/**
	 * Send raw bytes.
	 */
	public void sendBytes(byte[] bytes) throws IOException {
		this.socket.getOutputStream().write(bytes);
	}

	/**
	 * Send bytes past the encryption.
	 */
	public void sendRecord(byte[] bytes) throws IOException {
		this.plain.getOutputStream().write(bytes);
	}

	/**
	 * Change the keys of TLS, and ask the node to change its own.
	 */
	public void renewKeys() throws IOException {
		((SSLSocket) this.socket).startHandshake();
	}

	/**
	 * Send a statement without waiting for the response.
	 */
	public void sendExec(String sql) throws IOException {
		send(8, words(0), text(sql));
	}

	/**
	 * Return the number of bytes that have arrived, and were not read.
	 */
	public int unread() throws IOException {
		return this.socket.getInputStream().available();
	}

	/**
	 * Tell the node who this is.
	 */
	public RawClient introduce(String name, boolean mayIdle, long lockWaitMillis) throws IOException {
		request(104, text(name), words(mayIdle ? 1 : 0, lockWaitMillis));
		return this;
	}

	/**
	 * End the stream to the node. Responses can still be received.
	 */
	public void hangUp() throws IOException {
		this.socket.shutdownOutput();
	}

	public int localPort() {
		return this.socket.getLocalPort();
	}

	/**
	 * Wait for the complete response to the oldest request.
	 * @return a description of the response
	 */
	public String receive() throws IOException {
		try {
			Message message = read();
			int batches = 1;
			while (message.type == ROWS && message.lastWord() == MORE) {
				message = read();
				batches++;
				if (batches > 1000) {
					return "endless batches";
				}
			}
			return (message.type == FAILURE) ? message.failure() : "type " + message.type;
		}
		catch (SocketException ex) {
			throw new EOFException(ex.getMessage());
		}
	}

	private Message read() throws IOException {
		InputStream in = this.socket.getInputStream();
		ByteBuffer header = buffer(8).put(0, readFully(in, 8));
		int length = header.getInt(0) * 8;
		return new Message(header.get(4), readFully(in, length));
	}

	private static byte[] readFully(InputStream in, int length) throws IOException {
		byte[] bytes = in.readNBytes(length);
		if (bytes.length < length) {
			throw new EOFException("closed by the node");
		}
		return bytes;
	}

	/**
	 * Return whether the node neither responds nor closes the connection.
	 */
	public boolean isIdle() throws IOException {
		this.socket.setSoTimeout(QUIET_MILLIS);
		try {
			this.socket.getInputStream().read();
			return false;
		}
		catch (SocketTimeoutException ex) {
			return true;
		}
		finally {
			this.socket.setSoTimeout(TIMEOUT_MILLIS);
		}
	}

	public static byte[] words(long... values) {
		ByteBuffer words = buffer(8 * values.length);
		for (long value : values) {
			words.putLong(value);
		}
		return words.array();
	}

	public static byte[] text(String value) {
		byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
		return buffer((bytes.length + 8) / 8 * 8).put(bytes).array();
	}

	private static ByteBuffer buffer(int length) {
		return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

	private record Message(int type, byte[] body) {

		long lastWord() {
			return ByteBuffer.wrap(this.body).order(ByteOrder.LITTLE_ENDIAN).getLong(this.body.length - 8);
		}

		void addValuesTo(List<Object> values) {
			ByteBuffer in = ByteBuffer.wrap(this.body).order(ByteOrder.LITTLE_ENDIAN);
			int columns = (int) in.getLong();
			for (int i = 0; i < columns; i++) {
				getText(in);
			}
			while (in.remaining() > 8) {
				byte[] types = getPadded(in, (columns + 1) / 2);
				for (int i = 0; i < columns; i++) {
					values.add(switch (types[i / 2] >> 4 * (i % 2) & 0xf) {
						case 1 -> in.getLong();
						case 2 -> in.getDouble();
						case 3 -> getText(in);
						case 4 -> "x'" + HexFormat.of().formatHex(getPadded(in, (int) in.getLong())) + "'";
						default -> {
							in.getLong();
							yield null;
						}
					});
				}
			}
		}

		private static String getText(ByteBuffer in) {
			int length = 0;
			while (in.get(in.position() + length) != 0) {
				length++;
			}
			return new String(getPadded(in, length + 1), 0, length, StandardCharsets.UTF_8);
		}

		private static byte[] getPadded(ByteBuffer in, int length) {
			byte[] bytes = new byte[length];
			in.get(bytes).position(in.position() + (-length & 7));
			return bytes;
		}

		/**
		 * The rows of a failed query may come first. The code is the last word before the
		 * end whose highest byte is 0.
		 */
		String failure() {
			int code = this.body.length - 16;
			while (this.body[code + 7] != 0) {
				code -= 8;
			}
			ByteBuffer words = ByteBuffer.wrap(this.body).order(ByteOrder.LITTLE_ENDIAN);
			String message = new String(this.body, code + 8, this.body.length - code - 8, StandardCharsets.UTF_8);
			return "failure " + words.getLong(code) + " " + message.split("\0", 2)[0];
		}

	}

}
