package io.github.dqlite4j.node.internal.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;

import io.github.dqlite4j.node.internal.tls.Turns.Turn;
import org.jspecify.annotations.Nullable;

/**
 * A socket whose handshake computes only in its {@link Turn}. Whatever performs the
 * handshake computes between two reads, so the turn is passed on while a read waits.
 */
final class AcceptedSocket extends Socket {

	private InputStream unread = InputStream.nullInputStream();

	private volatile @Nullable Turn turn;

	/**
	 * Let the next reads return these bytes again.
	 */
	void unread(byte[] bytes) {
		this.unread = new ByteArrayInputStream(bytes);
	}

	/**
	 * Wait for a turn, and go by it until {@link #endTurns()}.
	 */
	void takeTurns(Turn own) throws IOException {
		this.turn = own;
		if (isClosed()) {
			own.end();
		}
		own.take();
	}

	void endTurns() {
		Turn own = this.turn;
		this.turn = null;
		if (own != null) {
			own.end();
		}
	}

	@Override
	public InputStream getInputStream() throws IOException {
		return new Input(super.getInputStream());
	}

	@Override
	public void close() throws IOException {
		try {
			super.close();
		}
		finally {
			endTurns();
		}
	}

	/**
	 * Accepts such sockets.
	 */
	static class Server extends ServerSocket {

		Server() throws IOException {
			// it is bound later
		}

		@Override
		public AcceptedSocket accept() throws IOException {
			AcceptedSocket socket = new AcceptedSocket();
			implAccept(socket);
			return socket;
		}

	}

	private final class Input extends InputStream {

		private final InputStream in;

		Input(InputStream in) {
			this.in = in;
		}

		@Override
		public int read() throws IOException {
			byte[] one = new byte[1];
			return (read(one, 0, 1) > 0) ? Byte.toUnsignedInt(one[0]) : -1;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			if (AcceptedSocket.this.unread.available() > 0) {
				return AcceptedSocket.this.unread.read(bytes, offset, length);
			}
			Turn own = AcceptedSocket.this.turn;
			if (own == null || this.in.available() > 0) {
				return this.in.read(bytes, offset, length);
			}
			own.pause();
			int count = this.in.read(bytes, offset, length);
			own.take();
			return count;
		}

		@Override
		public int available() throws IOException {
			return AcceptedSocket.this.unread.available() + this.in.available();
		}

		@Override
		public void close() throws IOException {
			AcceptedSocket.this.close();
		}

	}

}
