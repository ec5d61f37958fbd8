package io.github.dqlite4j.development;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;

/**
 * The requests of a client. While one of them runs, its thread reads ahead from time to
 * time, to see whether the client has left.
 */
final class ClientInput extends InputStream {

	static final int INTERVAL_MILLIS = 100;

	private static final int MAX_AHEAD = 16 * 1024 * 1024;

	private final Socket socket;

	private final Runnable whileIdle;

	private ByteArrayInputStream ahead = new ByteArrayInputStream(new byte[0]);

	private long lookedAt = System.nanoTime();

	/**
	 * Create the input.
	 * @param socket the connection
	 * @param whileIdle called from time to time while no request arrives
	 */
	ClientInput(Socket socket, Runnable whileIdle) {
		this.socket = socket;
		this.whileIdle = whileIdle;
	}

	@Override
	public int read() throws IOException {
		byte[] single = new byte[1];
		return (read(single, 0, 1) < 0) ? -1 : single[0] & 0xff;
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		if (this.ahead.available() > 0) {
			return this.ahead.read(bytes, offset, length);
		}
		this.socket.setSoTimeout(INTERVAL_MILLIS);
		while (true) {
			try {
				int count = this.socket.getInputStream().read(bytes, offset, length);
				this.lookedAt = System.nanoTime();
				return count;
			}
			catch (SocketTimeoutException ex) {
				this.whileIdle.run();
			}
		}
	}

	/**
	 * Return whether the client has closed the connection or its output. Most calls
	 * return {@code false} without looking.
	 */
	boolean hasEnded() {
		if (System.nanoTime() - this.lookedAt < TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLIS)) {
			return false;
		}
		this.lookedAt = System.nanoTime();
		ByteArrayOutputStream received = new ByteArrayOutputStream();
		received.writeBytes(this.ahead.readAllBytes());
		try {
			this.socket.setSoTimeout(1);
			byte[] buffer = new byte[16 * 1024];
			while (received.size() < MAX_AHEAD) {
				int count = this.socket.getInputStream().read(buffer);
				if (count < 0) {
					return true;
				}
				received.write(buffer, 0, count);
			}
			return false;
		}
		catch (IOException ex) {
			return !(ex instanceof SocketTimeoutException);
		}
		finally {
			this.ahead = new ByteArrayInputStream(received.toByteArray());
		}
	}

}
