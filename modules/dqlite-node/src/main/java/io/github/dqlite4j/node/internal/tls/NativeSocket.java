package io.github.dqlite4j.node.internal.tls;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import io.github.dqlite4j.node.internal.engine.LibC;
import org.jspecify.annotations.Nullable;

/**
 * A connected local socket of the C library. One thread can read and another one can
 * write, while any thread can close the socket, which wakes up the other two. The
 * descriptor is released after the last call that uses it has returned, so that it can't
 * be confused with a new one of the same number.
 */
public final class NativeSocket implements Closeable {

	static final int BUFFER_SIZE = 16 * 1024;

	static final int POLLIN = 1;

	static final int POLLOUT = 4;

	private static final int AF_UNIX = 1;

	private static final int SOCK_STREAM = 1;

	private static final int SOCK_CLOEXEC = 02000000;

	private static final int SOL_SOCKET = 1;

	private static final int SO_SNDTIMEO = 21;

	private static final int MSG_NOSIGNAL = 0x4000;

	private static final int MSG_DONTWAIT = 0x40;

	private static final int SHUT_WR = 1;

	private static final int SHUT_RDWR = 2;

	private static final int EINTR = 4;

	private static final int EAGAIN = 11;

	private static final long NANOS_OF_MICRO = 1000;

	private final LibC library = LibC.INSTANCE;

	private final int descriptor;

	private final Memory incoming = new Memory(BUFFER_SIZE);

	private final Memory outgoing = new Memory(BUFFER_SIZE);

	private final AtomicBoolean closed = new AtomicBoolean();

	/**
	 * The number of calls that use the descriptor, plus one while the socket is not
	 * closed.
	 */
	private final AtomicInteger users = new AtomicInteger(1);

	/**
	 * The {@code pollfd} of the reading thread.
	 */
	private final Memory readable = new Memory(2L * Integer.BYTES);

	private volatile int readTimeoutMillis = -1;

	NativeSocket(int descriptor) {
		this.descriptor = descriptor;
		this.readable.write(0, new int[] { descriptor, POLLIN }, 0, 2);
	}

	/**
	 * Connect to an abstract local address.
	 * @param name the address, without the leading NUL
	 * @return the connected socket
	 * @throws IOException if there is no listener
	 */
	public static NativeSocket connect(String name) throws IOException {
		return connect(name, null, true);
	}

	/**
	 * Connect to an abstract local address.
	 * @param name the address, without the leading NUL
	 * @param ownName the address that the listener sees, or {@code null} for none
	 * @param waits whether to wait if the backlog of the listener is full
	 * @return the connected socket
	 * @throws IOException if there is no listener
	 */
	static NativeSocket connect(String name, @Nullable String ownName, boolean waits) throws IOException {
		LibC library = LibC.INSTANCE;
		int descriptor = library.socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
		if (descriptor < 0) {
			throw failure("a local socket could not be created");
		}
		try (Memory address = address(name); Memory own = (ownName != null) ? address(ownName) : null) {
			if (own != null && library.bind(descriptor, own, (int) own.size()) != 0) {
				throw failure("a local socket could not be named @" + ownName);
			}
			// the timeout for sending also limits connect
			setSendTimeout(descriptor, Duration.ofMillis(waits ? 0 : 1));
			if (library.connect(descriptor, address, (int) address.size()) != 0) {
				throw failure("nothing listens on the local socket @" + name);
			}
			setSendTimeout(descriptor, Duration.ZERO);
			return new NativeSocket(descriptor);
		}
		catch (SocketException | OutOfMemoryError ex) {
			library.close(descriptor);
			throw ex;
		}
	}

	private static Memory address(String name) {
		byte[] path = name.getBytes(StandardCharsets.US_ASCII);
		Memory address = new Memory(Short.BYTES + 1L + path.length);
		address.clear();
		address.setShort(0, (short) AF_UNIX);
		address.write(Short.BYTES + 1L, path, 0, path.length);
		return address;
	}

	/**
	 * Create two connected sockets.
	 * @return both sockets
	 * @throws IOException if the limit of sockets is reached
	 */
	static Pair pair() throws IOException {
		int[] descriptors = new int[2];
		if (LibC.INSTANCE.socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, descriptors) != 0) {
			throw failure("a pair of local sockets could not be created");
		}
		try {
			return new Pair(new NativeSocket(descriptors[0]), descriptors[1]);
		}
		catch (OutOfMemoryError ex) {
			LibC.INSTANCE.close(descriptors[0]);
			LibC.INSTANCE.close(descriptors[1]);
			throw ex;
		}
	}

	private static SocketException failure(String what) {
		return new SocketException(what + ": " + LibC.INSTANCE.strerror(Native.getLastError()));
	}

	/**
	 * Limit how long a read waits.
	 * @param timeout the timeout; 0 for none
	 */
	public void setReadTimeout(Duration timeout) {
		this.readTimeoutMillis = timeout.isZero() ? -1 : (int) Math.min(timeout.toMillis() + 1, Integer.MAX_VALUE);
	}

	private static void setSendTimeout(int descriptor, Duration timeout) {
		try (Memory time = new Memory(2L * Long.BYTES)) {
			time.setLong(0, timeout.toSeconds());
			time.setLong(Long.BYTES, timeout.toNanosPart() / NANOS_OF_MICRO);
			LibC.INSTANCE.setsockopt(descriptor, SOL_SOCKET, SO_SNDTIMEO, time, (int) time.size());
		}
	}

	/**
	 * Return the input stream.
	 * @return the stream; closing it does nothing
	 */
	public InputStream input() {
		return new Input();
	}

	/**
	 * Return the output stream.
	 * @return the stream; closing it does nothing
	 */
	public OutputStream output() {
		return new Output();
	}

	/**
	 * Write as much as fits without waiting.
	 * @return the number of bytes written
	 */
	int offer(byte[] bytes, int offset, int length) throws IOException {
		if (!enter()) {
			throw closedFailure();
		}
		try {
			int most = Math.min(length, BUFFER_SIZE);
			this.outgoing.write(0, bytes, offset, most);
			int count = (int) Calls.send(this.descriptor, Pointer.nativeValue(this.outgoing), most,
					MSG_NOSIGNAL | MSG_DONTWAIT);
			if (count < 0 && Native.getLastError() != EAGAIN && Native.getLastError() != EINTR) {
				throw failure("Writing to the local socket failed");
			}
			return Math.max(count, 0);
		}
		finally {
			leave();
		}
	}

	/**
	 * Return whether the other side has closed the socket, even if data is left to read.
	 */
	boolean hasHungUp() {
		return poll(0, 0);
	}

	/**
	 * Wait until the socket is ready, or closed by either side. A signal can end the wait
	 * early.
	 * @param events any of {@link #POLLIN} and {@link #POLLOUT}
	 * @param millis the timeout; -1 for none
	 * @return whether it is ready or closed
	 */
	boolean poll(int events, int millis) {
		if (!enter()) {
			return true;
		}
		try {
			// a little-endian pollfd, which gets POLLHUP and POLLERR without asking
			return Calls.poll(new int[] { this.descriptor, events }, 1, millis) > 0;
		}
		finally {
			leave();
		}
	}

	/**
	 * Shut down the output.
	 */
	void shutdownOutput() {
		shutdown(SHUT_WR);
	}

	/**
	 * Shut down both directions. What has arrived can still be read.
	 */
	void hangUp() {
		shutdown(SHUT_RDWR);
	}

	private void shutdown(int directions) {
		if (enter()) {
			try {
				this.library.shutdown(this.descriptor, directions);
			}
			finally {
				leave();
			}
		}
	}

	@Override
	public void close() {
		if (this.closed.compareAndSet(false, true)) {
			this.library.shutdown(this.descriptor, SHUT_RDWR);
			leave();
		}
	}

	/**
	 * Start to use the descriptor.
	 * @return {@code false} if the socket is closed
	 */
	private boolean enter() {
		while (!this.closed.get()) {
			int current = this.users.get();
			if (current > 0 && this.users.compareAndSet(current, current + 1)) {
				return true;
			}
		}
		return false;
	}

	private void leave() {
		if (this.users.decrementAndGet() == 0) {
			this.library.close(this.descriptor);
			this.incoming.close();
			this.outgoing.close();
			this.readable.close();
		}
	}

	private static SocketException closedFailure() {
		return new SocketException("The local socket is closed");
	}

	/**
	 * Two connected sockets.
	 *
	 * @param own the socket for this process
	 * @param other the descriptor of the other socket, which the receiver must close
	 */
	record Pair(NativeSocket own, int other) {

		/**
		 * Close both sockets, if the other one was not handed out.
		 */
		void discard() {
			this.own.close();
			LibC.INSTANCE.close(this.other);
		}

	}

	/**
	 * The functions that each request calls, without the reflection of {@link LibC}. The
	 * engine only runs on 64 bits.
	 */
	private static final class Calls {

		static {
			Native.register(Calls.class, NativeLibrary.getProcess());
		}

		static native long recv(int socket, long buffer, long length, int flags);

		static native long send(int socket, long buffer, long length, int flags);

		static native int poll(int[] descriptors, long count, int timeout);

		static native int poll(long descriptors, long count, int timeout);

	}

	/**
	 * The input stream.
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
			if (length == 0) {
				return 0;
			}
			if (!enter()) {
				throw closedFailure();
			}
			try {
				int count = receive(Math.min(length, BUFFER_SIZE));
				NativeSocket.this.incoming.read(0, bytes, offset, count);
				return (count == 0) ? -1 : count;
			}
			finally {
				leave();
			}
		}

		/**
		 * This waits in {@code poll}. Linux would wake a thread that waits in
		 * {@code recv} for nothing whenever the other side reads.
		 */
		private int receive(int length) throws IOException {
			NativeSocket socket = NativeSocket.this;
			while (true) {
				if (Calls.poll(Pointer.nativeValue(socket.readable), 1, socket.readTimeoutMillis) == 0) {
					throw new SocketTimeoutException("Read from the local socket timed out");
				}
				int count = (int) Calls.recv(socket.descriptor, Pointer.nativeValue(socket.incoming), length,
						MSG_DONTWAIT);
				if (count >= 0) {
					return count;
				}
				if (Native.getLastError() != EAGAIN) {
					throw failure("Reading from the local socket failed");
				}
			}
		}

	}

	/**
	 * The output stream.
	 */
	private final class Output extends OutputStream {

		@Override
		public void write(int value) throws IOException {
			write(new byte[] { (byte) value }, 0, 1);
		}

		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			Objects.checkFromIndexSize(offset, length, bytes.length);
			if (!enter()) {
				throw closedFailure();
			}
			try {
				for (int done = 0; done < length;) {
					int count = Math.min(length - done, BUFFER_SIZE);
					NativeSocket.this.outgoing.write(0, bytes, offset + done, count);
					send(count);
					done += count;
				}
			}
			finally {
				leave();
			}
		}

		private void send(int length) throws IOException {
			NativeSocket socket = NativeSocket.this;
			int done = 0;
			while (done < length) {
				int count = (int) Calls.send(socket.descriptor, Pointer.nativeValue(socket.outgoing) + done,
						length - done, MSG_NOSIGNAL);
				if (count >= 0) {
					done += count;
				}
				else if (Native.getLastError() != EINTR) {
					throw failure("Writing to the local socket failed");
				}
			}
		}

	}

}
