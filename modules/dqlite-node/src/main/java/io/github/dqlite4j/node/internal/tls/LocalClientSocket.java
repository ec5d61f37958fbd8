package io.github.dqlite4j.node.internal.tls;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketOption;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/**
 * A connection to the engine's local socket that behaves like TCP, as far as the driver
 * uses a {@link Socket}. One thread at a time reads or writes. Any thread can close the
 * socket or its output.
 */
final class LocalClientSocket extends Socket {

	/**
	 * A wait for room does not end when another thread shuts the output down, so the
	 * writer tries again at this interval.
	 */
	private static final int WRITE_RETRY_MILLIS = 100;

	/**
	 * Bound, but never connected. Its port makes the client's address unique, by which
	 * the driver and operators find a connection in the engine's list.
	 */
	private final Socket reservation;

	private final NativeSocket engine;

	private final TlsLinks links;

	private final ExecutorService pollers;

	/**
	 * Ends the connection when the node stops. The last response can still be read.
	 */
	private final Closeable hangUp;

	private final ReadAhead readAhead;

	private volatile boolean outputShutdown;

	LocalClientSocket(Socket reservation, NativeSocket engine, TlsLinks links, ExecutorService pollers) {
		super(Proxy.NO_PROXY);
		this.reservation = reservation;
		this.engine = engine;
		this.links = links;
		this.pollers = pollers;
		this.hangUp = engine::hangUp;
		this.readAhead = new ReadAhead(engine, pollers);
	}

	/**
	 * Connect to the engine.
	 * @param node the address that the client wants to reach
	 * @param engineName the local socket on which the engine listens
	 * @param links the connections of the node
	 * @param pollers the threads that read ahead, or wait in place of virtual threads
	 * @throws IOException if the engine can't be reached at once
	 */
	static Socket open(InetSocketAddress node, String engineName, TlsLinks links, ExecutorService pollers)
			throws IOException {
		Socket reservation = new Socket(Proxy.NO_PROXY);
		NativeSocket engine = null;
		boolean opened = false;
		try {
			reservation.bind(new InetSocketAddress(node.getAddress(), 0));
			engine = NativeSocket.connect(engineName,
					TlsListener.nameOf(node.getPort(), node.getAddress(), reservation.getLocalPort()), false);
			LocalClientSocket socket = new LocalClientSocket(reservation, engine, links, pollers);
			links.remember(socket.hangUp);
			opened = true;
			return socket;
		}
		finally {
			if (!opened) {
				if (engine != null) {
					engine.close();
				}
				reservation.close();
			}
		}
	}

	@Override
	public InetAddress getLocalAddress() {
		return this.reservation.getLocalAddress();
	}

	@Override
	public int getLocalPort() {
		return this.reservation.getLocalPort();
	}

	@Override
	public Set<SocketOption<?>> supportedOptions() {
		return Set.of();
	}

	@Override
	public void setSoLinger(boolean on, int seconds) {
		// the engine sees the end of a local socket even behind unread requests
	}

	@Override
	public InputStream getInputStream() {
		return new Input();
	}

	@Override
	public OutputStream getOutputStream() {
		return new Output();
	}

	@Override
	public void shutdownOutput() {
		this.outputShutdown = true;
		this.engine.shutdownOutput();
	}

	@Override
	public void close() throws IOException {
		this.outputShutdown = true;
		this.links.forget(this.hangUp);
		this.engine.close();
		this.readAhead.release();
		this.reservation.close();
		super.close();
	}

	private int receive(byte[] bytes, int offset, int length) throws IOException {
		while (Thread.currentThread().isVirtual() && !this.engine.poll(NativeSocket.POLLIN, 0)) {
			await(NativeSocket.POLLIN, -1);
		}
		return this.engine.input().read(bytes, offset, length);
	}

	private void send(byte[] bytes, int offset, int length) throws IOException {
		this.readAhead.requestSent();
		try {
			int done = 0;
			while (done < length) {
				int count = this.engine.offer(bytes, offset + done, length - done);
				done += count;
				if (count == 0) {
					awaitRoom();
				}
			}
		}
		catch (SocketException ex) {
			// The engine says why it closes a connection, such as "too many connections".
			// As with TCP, the write succeeds, and the next read gets that or the end.
			if (this.outputShutdown || !this.engine.hasHungUp()) {
				throw ex;
			}
		}
	}

	/**
	 * A local socket holds only a few hundred messages, however small. When the responses
	 * to the start of a pipeline have filled it, the engine stops reading, and a client
	 * that is still writing that pipeline would wait forever. So a writer collects
	 * responses.
	 */
	private void awaitRoom() throws IOException {
		await(NativeSocket.POLLOUT | (this.readAhead.isFull() ? 0 : NativeSocket.POLLIN), WRITE_RETRY_MILLIS);
		this.readAhead.collect();
	}

	/**
	 * A virtual thread that waits in C keeps its carrier. A few that wait for the write
	 * lock would leave none for the thread that holds it, so a platform thread waits for
	 * them. As with the JDK's sockets, only a virtual thread reacts to an interrupt.
	 */
	private void await(int events, int millis) throws IOException {
		if (!Thread.currentThread().isVirtual()) {
			this.engine.poll(events, millis);
			return;
		}
		try {
			this.pollers.submit(() -> this.engine.poll(events, millis)).get();
		}
		catch (RejectedExecutionException ex) {
			// the node is stopping
			this.engine.hangUp();
		}
		catch (InterruptedException ex) {
			close();
			Thread.currentThread().interrupt();
			throw new SocketException("Closed by interrupt");
		}
		catch (ExecutionException ex) {
			throw new IOException("Waiting for the local socket failed", ex.getCause());
		}
	}

	/**
	 * The responses of the engine.
	 */
	private final class Input extends InputStream {

		@Override
		public int read() throws IOException {
			byte[] single = new byte[1];
			return (read(single, 0, 1) < 0) ? -1 : single[0] & 0xff;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			Objects.checkFromIndexSize(offset, length, bytes.length);
			LocalClientSocket socket = LocalClientSocket.this;
			return (length != 0) ? socket.readAhead.read(bytes, offset, length, socket::receive) : 0;
		}

	}

	/**
	 * The requests to the engine.
	 */
	private final class Output extends OutputStream {

		@Override
		public void write(int value) throws IOException {
			send(new byte[] { (byte) value }, 0, 1);
		}

		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			Objects.checkFromIndexSize(offset, length, bytes.length);
			send(bytes, offset, length);
		}

	}

}
