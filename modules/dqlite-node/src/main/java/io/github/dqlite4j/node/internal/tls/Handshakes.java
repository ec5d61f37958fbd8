package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;

import io.github.dqlite4j.client.tls.TlsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the TLS handshakes with clients. A client needs a thread and some memory
 * before its certificate is known, so the number and duration of handshakes are limited.
 * If there are too many, the oldest one is dropped, because real clients are faster.
 * <p>
 * They take {@link Turns} on half of the cores. Members have turns of their own, so an
 * election never waits for clients.
 */
final class Handshakes {

	private static final Logger logger = LoggerFactory.getLogger(Handshakes.class);

	private static final int DRAIN_MILLIS = 500;

	private static final int DRAIN_BYTES = 64 * 1024;

	private final ServerTls tls;

	private final TlsLinks links;

	private final Duration timeout;

	private final int limit;

	private final Queue<Socket> pending = new ConcurrentLinkedQueue<>();

	private final Turns clients;

	private final Turns members;

	Handshakes(ServerTls tls, TlsLinks links, Duration timeout, int limit) {
		int cores = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
		this.clients = new Turns(cores, timeout.dividedBy(2));
		this.members = new Turns(cores, timeout.dividedBy(2));
		this.tls = tls;
		this.links = links;
		this.timeout = timeout;
		this.limit = limit;
	}

	/**
	 * Admit a connection to the handshake. Drops the oldest one if there are too many.
	 * @param socket the connection
	 * @throws IOException if the dropped connection can't be closed
	 */
	void admit(Socket socket) throws IOException {
		this.pending.add(socket);
		Socket oldest = (this.pending.size() > this.limit) ? this.pending.poll() : null;
		if (oldest != null) {
			oldest.close();
		}
	}

	/**
	 * Stop counting a connection, because it is closed or the engine has it.
	 */
	void release(Socket socket) {
		this.pending.remove(socket);
	}

	/**
	 * Read what a rejected client still sends. Closing a socket with unread data could
	 * discard the alert before the client receives it.
	 */
	static void drain(Socket socket) {
		try {
			socket.shutdownOutput();
			socket.setSoTimeout(DRAIN_MILLIS);
			socket.getInputStream().readNBytes(DRAIN_BYTES);
		}
		catch (IOException ex) {
			logger.debug("A rejected client did not wait for the reason: {}", ex.getMessage());
		}
	}

	/**
	 * Perform the handshake on an admitted connection.
	 * @param socket the connection
	 * @param direct whether the engine can take it over
	 * @return the encrypted connection
	 * @throws IOException if the handshake fails; the message continues a sentence about
	 * the client
	 */
	Secured run(AcceptedSocket socket, boolean direct) throws IOException {
		long start = System.nanoTime();
		ScheduledFuture<?> end = this.links.closeAfter(socket, this.timeout);
		try {
			return inTurns(socket, direct);
		}
		catch (IOException ex) {
			boolean late = System.nanoTime() - start >= this.timeout.toNanos();
			drain(socket);
			if (late) {
				throw new IOException("it did not complete the TLS handshake within " + this.timeout.toMillis()
						+ " ms: it does not speak TLS, the network is slow, or this process is short of CPU time", ex);
			}
			if (!this.pending.remove(socket)) {
				throw new IOException(
						"it was dropped during the TLS handshake, because " + this.limit + " newer ones were waiting",
						ex);
			}
			throw (ex instanceof TlsException) ? ex : TlsException.explain(ex);
		}
		finally {
			if (end != null) {
				end.cancel(false);
			}
		}
	}

	private Secured inTurns(AcceptedSocket socket, boolean direct) throws IOException {
		ClientHello hello = ClientHello.read(socket);
		if (hello.asksAboutRestore()) {
			throw new IOException("it only asks whether this node is restoring");
		}
		socket.unread(hello.bytes());
		try {
			if (hello.isTls()) {
				socket.takeTurns((hello.isOfMember() ? this.members : this.clients).newTurn());
			}
			return this.tls.accept(socket, direct);
		}
		finally {
			socket.endTurns();
		}
	}

}
