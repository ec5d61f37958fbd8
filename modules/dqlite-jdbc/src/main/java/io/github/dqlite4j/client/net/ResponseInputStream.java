package io.github.dqlite4j.client.net;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;

import jdk.net.ExtendedSocketOptions;

/**
 * The responses of a node. A proxy, or an engine without the edit
 * {@code undelayed-responses}, delays a small message until the previous one is
 * acknowledged (Nagle's algorithm), and the client delays the acknowledgement to send it
 * with the next request. Without a next request both wait for 40 ms. The first reads
 * after a request are therefore acknowledged before waiting for more.
 * <p>
 * In a long result, this would make the server send each batch separately. Larger
 * segments are faster for both sides, so after many reads an acknowledgement is only sent
 * when no data arrives for a moment.
 */
final class ResponseInputStream extends FilterInputStream {

	/**
	 * The number of small reads that make a long result. The first read with a timeout
	 * makes all later reads of the socket slightly slower, so connections without long
	 * results must not use one.
	 */
	private static final int EAGER_READS = 64;

	/**
	 * Released engines send 4 KiB at a time, ours 256.
	 */
	private static final int SMALL_READ = 16 * 1024;

	private static final int PATIENCE_MILLIS = 1;

	private final Socket socket;

	private final boolean acknowledges;

	private final boolean patient;

	private int smallReads;

	/**
	 * Create a stream.
	 * @param in the input of the socket, decrypted if it uses TLS
	 * @param socket the underlying socket
	 * @param encrypted whether the connection uses TLS, which does not support read
	 * timeouts
	 */
	ResponseInputStream(InputStream in, Socket socket, boolean encrypted) {
		super(in);
		this.socket = socket;
		// by name, because a runtime may lack the module jdk.net
		this.acknowledges = socket.supportedOptions()
			.stream()
			.anyMatch((option) -> option.name().equals("TCP_QUICKACK"));
		this.patient = this.acknowledges && !encrypted;
	}

	/**
	 * Record that a request was sent. It also carried the acknowledgement.
	 */
	void requestSent() {
		this.smallReads = 0;
	}

	@Override
	public int read(byte[] buffer, int offset, int length) throws IOException {
		if (this.smallReads == 0) {
			this.smallReads = 1;
			return super.read(buffer, offset, length);
		}
		int count = (this.patient && this.smallReads > EAGER_READS) ? readPatiently(buffer, offset, length)
				: acknowledgeAndRead(buffer, offset, length);
		if (count < SMALL_READ) {
			this.smallReads++;
		}
		return count;
	}

	private int acknowledgeAndRead(byte[] buffer, int offset, int length) throws IOException {
		if (this.acknowledges) {
			this.socket.setOption(ExtendedSocketOptions.TCP_QUICKACK, true);
		}
		return super.read(buffer, offset, length);
	}

	private int readPatiently(byte[] buffer, int offset, int length) throws IOException {
		try {
			this.socket.setSoTimeout(PATIENCE_MILLIS);
			int count = super.read(buffer, offset, length);
			this.socket.setSoTimeout(0);
			return count;
		}
		catch (SocketTimeoutException ex) {
			// no data and nothing lost: the server probably waits for the acknowledgement
			this.socket.setSoTimeout(0);
			return acknowledgeAndRead(buffer, offset, length);
		}
	}

}
