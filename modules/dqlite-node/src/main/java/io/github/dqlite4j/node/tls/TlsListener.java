package io.github.dqlite4j.node.tls;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.tls.TlsException;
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

	private final ServerSocket server;

	private final String engine;

	private final Handshakes handshakes;

	private final ReaderGate readers;

	private final TlsLinks links;

	/**
	 * Start to listen.
	 * @param address the address
	 * @param engine the local socket on which the engine listens
	 * @param handshakes performs the handshakes
	 * @param readers admits the clients that have a token
	 * @param links the connections of the node
	 * @throws IOException if it is not possible to listen on the address
	 */
	TlsListener(InetSocketAddress address, String engine, Handshakes handshakes, ReaderGate readers, TlsLinks links)
			throws IOException {
		this.engine = engine;
		this.handshakes = handshakes;
		this.readers = readers;
		this.links = links;
		this.server = new ServerSocket();
		boolean listening = false;
		try {
			this.server.setReuseAddress(true);
			this.server.bind(address, BACKLOG);
			links.remember(this);
			links.start(this::accept, "dqlite-tls-" + this.server.getLocalPort());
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
				if (!this.server.isClosed()) {
					// probably too many open files, some of which may be closed soon
					logger.warn("The dqlite node at {} could not accept a connection and will try again", this.server,
							ex);
					LockSupport.parkNanos(PAUSE_NANOS);
				}
			}
		}
	}

	private void admit(Socket socket) throws IOException {
		boolean served = false;
		try {
			SocketSettings.apply(socket);
			this.links.remember(socket);
			this.handshakes.admit(socket);
			this.links.start(() -> serve(socket), "dqlite-tls-from-" + socket.getPort());
			served = true;
		}
		finally {
			if (!served) {
				this.links.forget(socket);
				socket.close();
			}
		}
	}

	private void serve(Socket socket) {
		String peer = "the client at " + socket.getInetAddress().getHostAddress();
		boolean linked = false;
		try {
			TlsChannel channel = this.handshakes.run(socket);
			TlsLink link = new TlsLink(peer, channel, connectEngine(channel), this.links);
			this.links.remember(link);
			this.links.start(link::encrypt, "dqlite-tls-to-" + socket.getPort());
			linked = true;
			this.links.forget(socket);
			if (channel.reader() != null) {
				this.readers.serve(channel.reader(), link);
			}
			else {
				link.decrypt();
			}
		}
		catch (TlsException ex) {
			this.links.failures().report(peer, ex);
		}
		catch (IOException ex) {
			logger.debug("No connection with {}: {}", peer, ex.getMessage());
		}
		finally {
			if (!linked) {
				close(socket);
			}
		}
	}

	private NativeSocket connectEngine(TlsChannel client) throws IOException {
		NativeSocket local = NativeSocket.connect(this.engine, nameOf(client.socket()));
		try {
			if (client.reader() != null) {
				this.readers.admit(client.reader(), client, local);
			}
			return local;
		}
		catch (IOException | RuntimeException ex) {
			local.close();
			throw ex;
		}
	}

	/**
	 * Name the local socket after the connection that it carries. The engine lists the
	 * client by this address, and finds the client's socket by it to see whether its
	 * machine answers ({@code client_machine.c}). The random end keeps other processes
	 * from taking the name.
	 */
	private static String nameOf(Socket socket) {
		String hostWithoutScope = socket.getInetAddress().getHostAddress().replaceFirst("%.*", "");
		return "client " + socket.getLocalPort() + " " + hostWithoutScope + " " + socket.getPort() + " "
				+ UUID.randomUUID();
	}

	private void close(Socket socket) {
		this.links.forget(socket);
		try {
			socket.close();
		}
		catch (IOException ex) {
			logger.debug("A connection can't be closed", ex);
		}
	}

	/**
	 * Stop accepting connections.
	 */
	@Override
	public void close() throws IOException {
		this.server.close();
	}

}
