package io.github.dqlite4j.node.internal.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Runs an {@link SSLEngine} on a blocking socket, before the engine gets it. It reads one
 * record at a time, so all that follows the handshake is still in the socket. Its
 * failures have the messages of an {@code SSLSocket}.
 */
final class RecordExchange {

	static final int HEADER = 5;

	private static final int FIRST_TYPE = 20;

	private static final int LAST_TYPE = 23;

	private final SSLEngine cipher;

	private final Socket socket;

	private final ByteBuffer result;

	private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();

	RecordExchange(SSLEngine cipher, Socket socket) {
		this.cipher = cipher;
		this.socket = socket;
		this.result = ByteBuffer.allocate(cipher.getSession().getPacketBufferSize());
	}

	/**
	 * Perform the handshake. If it fails, the peer gets the alert that says why.
	 * @param input the socket's input, with any bytes that were taken from it
	 */
	void shakeHands(InputStream input) throws IOException {
		try {
			this.cipher.beginHandshake();
			while (true) {
				switch (this.cipher.getHandshakeStatus()) {
					case NEED_TASK -> this.cipher.getDelegatedTask().run();
					case NEED_WRAP -> requireOpen(wrap(ByteBuffer.allocate(0)));
					case NEED_UNWRAP -> {
						flush();
						unwrap(readRecord(input));
					}
					default -> {
						flush();
						return;
					}
				}
			}
		}
		catch (SSLException ex) {
			sendAlert(ex);
			throw ex;
		}
	}

	void send(byte[] content) throws IOException {
		ByteBuffer rest = ByteBuffer.wrap(content);
		while (rest.hasRemaining()) {
			requireOpen(wrap(rest));
		}
		flush();
	}

	private void sendAlert(SSLException failure) {
		try {
			int produced = 1;
			while (produced > 0 && !this.cipher.isOutboundDone()) {
				produced = wrap(ByteBuffer.allocate(0)).bytesProduced();
			}
			flush();
		}
		catch (IOException ex) {
			failure.addSuppressed(ex);
		}
	}

	private SSLEngineResult wrap(ByteBuffer content) throws SSLException {
		SSLEngineResult outcome = this.cipher.wrap(content, this.result.clear());
		this.unsent.write(this.result.array(), 0, this.result.position());
		return outcome;
	}

	private void unwrap(ByteBuffer record) throws SSLException {
		requireOpen(this.cipher.unwrap(record, this.result.clear()));
		if (record.hasRemaining() || this.result.position() > 0) {
			throw new SSLHandshakeException("Unexpected record during the handshake");
		}
	}

	private void flush() throws IOException {
		this.unsent.writeTo(this.socket.getOutputStream());
		this.unsent.reset();
	}

	private static ByteBuffer readRecord(InputStream input) throws IOException {
		byte[] header = read(input, HEADER);
		if (header[0] < FIRST_TYPE || header[0] > LAST_TYPE) {
			throw new SSLException("Unsupported or unrecognized SSL message");
		}
		byte[] body = read(input, bodyLength(header));
		return ByteBuffer.allocate(HEADER + body.length).put(header).put(body).flip();
	}

	static int bodyLength(byte[] header) {
		return ByteBuffer.wrap(header).getChar(HEADER - Character.BYTES);
	}

	private static byte[] read(InputStream input, int length) throws IOException {
		byte[] bytes = input.readNBytes(length);
		if (bytes.length < length) {
			throw terminated();
		}
		return bytes;
	}

	private static void requireOpen(SSLEngineResult outcome) throws SSLException {
		if (outcome.getStatus() != Status.OK) {
			throw (outcome.getStatus() == Status.CLOSED) ? terminated()
					: new SSLException("A record does not fit: " + outcome.getStatus());
		}
	}

	private static SSLException terminated() {
		return new SSLHandshakeException("Remote host terminated the handshake");
	}

}
