package io.github.dqlite4j.node.internal.tls;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.tls.TlsException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections for the engine. Only clients with a certificate of a trusted
 * authority are connected to the engine.
 */
final class TlsListener implements Closeable {

	private static final Logger logger = LoggerFactory.getLogger(TlsListener.class);

	private static final int BACKLOG = 128;

	private static final long PAUSE_NANOS = 100_000_000;

	private final AcceptedSocket.Server server;

	private final String engine;

	private final @Nullable DirectLinks direct;

	private final Handshakes handshakes;

	private final ReaderGate readers;

	private final TlsLinks links;

	private final Duration keepalive;

	/**
	 * Create a listener.
	 * @param server an unbound socket
	 * @param engine the local socket on which the engine listens
	 * @param direct takes the connections that need no relay, if the engine can
	 * @param handshakes performs the handshakes
	 * @param readers admits the clients that have a token
	 * @param links the connections of the node
	 * @param keepalive how long the machine of a client may be silent
	 */
	TlsListener(AcceptedSocket.Server server, String engine, @Nullable DirectLinks direct, Handshakes handshakes,
			ReaderGate readers, TlsLinks links, Duration keepalive) {
		this.server = server;
		this.engine = engine;
		this.direct = direct;
		this.handshakes = handshakes;
		this.readers = readers;
		this.links = links;
		this.keepalive = keepalive;
	}

	/**
	 * Accept connections until the links are closed.
	 */
	void listen(InetSocketAddress address) throws IOException {
		boolean listening = false;
		try {
			this.server.setReuseAddress(true);
			this.server.bind(address, BACKLOG);
			this.links.remember(this);
			this.links.startLoop(this::accept, "dqlite-tls-" + this.server.getLocalPort());
			listening = true;
		}
		finally {
			if (!listening) {
				this.server.close();
			}
		}
	}

	private void accept() {
		while (!this.server.isClosed()) {
			try {
				admit(this.server.accept());
			}
			catch (IOException ex) {
				if (this.links.isClosed() || this.server.isClosed()) {
					return;
				}
				// probably too many open files, some of which may be closed soon
				this.links.failures().report("a new client of port " + this.server.getLocalPort(), ex);
				LockSupport.parkNanos(PAUSE_NANOS);
			}
		}
	}

	private void admit(AcceptedSocket socket) throws IOException {
		boolean served = false;
		try {
			SocketSettings.apply(socket, this.keepalive);
			this.links.remember(socket);
			this.handshakes.admit(socket);
			this.links.start(() -> serve(socket), "dqlite-tls-from-" + socket.getPort());
			served = true;
		}
		finally {
			if (!served) {
				close(socket);
			}
		}
	}

	private void serve(AcceptedSocket socket) {
		String peer = "a client";
		boolean relayed = false;
		try {
			peer = "the client at " + socket.getInetAddress().getHostAddress();
			Secured secured = this.handshakes.run(socket, this.direct != null);
			if (secured instanceof TlsChannel channel) {
				relay(peer, channel);
				relayed = true;
			}
			else {
				Objects.requireNonNull(this.direct).admit(peer, (DirectChannel) secured, this.readers);
			}
		}
		catch (TlsException ex) {
			this.links.failures().report(peer, ex);
		}
		catch (IOException ex) {
			logger.debug("No connection with {}: {}", peer, ex.getMessage());
		}
		finally {
			if (!relayed) {
				close(socket);
			}
		}
	}

	/**
	 * Pass on the requests of a client until it ends them.
	 */
	private void relay(String peer, TlsChannel channel) throws IOException {
		Socket socket = channel.socket();
		NativeSocket local = NativeSocket.connect(this.engine,
				nameOf(socket.getLocalPort(), socket.getInetAddress(), socket.getPort()), true);
		TlsLink link = null;
		boolean served = false;
		try {
			if (channel.reader() != null) {
				this.readers.admit(channel.reader(), channel, local);
			}
			this.handshakes.release(socket);
			link = new TlsLink(peer, channel, local, this.links);
			this.links.remember(link);
			this.links.start(link::encrypt, "dqlite-tls-to-" + socket.getPort());
			this.links.forget(socket);
			if (channel.reader() != null) {
				this.readers.serve(channel.reader(), link);
			}
			else {
				link.decrypt();
			}
			served = true;
		}
		finally {
			if (!served) {
				this.links.discard((link != null) ? link : local);
			}
		}
	}

	/**
	 * Name the local socket after the connection that it carries. The engine lists the
	 * client by this address, and finds the client's socket by it to see whether its
	 * machine answers ({@code client_machine.c}). The random end keeps other processes
	 * from taking the name.
	 */
	static String nameOf(int nodePort, InetAddress client, int clientPort) {
		String hostWithoutScope = client.getHostAddress().replaceFirst("%.*", "");
		return "client " + nodePort + " " + hostWithoutScope + " " + clientPort + " " + UUID.randomUUID();
	}

	private void close(Socket socket) {
		this.handshakes.release(socket);
		this.links.discard(socket);
	}

	/**
	 * Stop accepting connections.
	 */
	@Override
	public void close() throws IOException {
		this.server.close();
	}

}
