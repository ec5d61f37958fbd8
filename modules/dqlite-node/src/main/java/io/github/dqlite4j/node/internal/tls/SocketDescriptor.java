package io.github.dqlite4j.node.internal.tls;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

import com.sun.jna.Native;
import io.github.dqlite4j.node.internal.engine.LibC;
import org.jspecify.annotations.Nullable;

/**
 * The descriptor of a connected socket. Java does not tell it, so this looks for the
 * descriptor of the process that has the same two ends.
 *
 * @param socket the socket
 * @param number its descriptor, until it is closed
 */
record SocketDescriptor(Socket socket, int number) {

	private static final int AF_INET = 2;

	private static final int AF_INET6 = 10;

	private static final int SOCKADDR_IN6_SIZE = 28;

	private static final int F_DUPFD_CLOEXEC = 1030;

	/**
	 * libuv never closes the descriptors of the standard streams.
	 */
	private static final int LOWEST_COPY = 3;

	/**
	 * Find the descriptor of a socket.
	 * @return {@code null} if it was reset, goes through a SOCKS proxy, or the process
	 * can't list its descriptors
	 */
	static @Nullable SocketDescriptor of(Socket socket) throws IOException {
		for (String name : Objects.requireNonNullElse(new File("/proc/self/fd").list(), new String[0])) {
			int number = Integer.parseInt(name);
			if (hasEndsOf(socket, number)) {
				return new SocketDescriptor(socket, number);
			}
		}
		return null;
	}

	/**
	 * Take the connection away from the socket, which is then closed.
	 * @return a descriptor that the caller must close
	 */
	int detach() throws IOException {
		int copy = LibC.INSTANCE.fcntl(this.number, F_DUPFD_CLOEXEC, LOWEST_COPY);
		if (copy < 0) {
			throw new SocketException("the socket can't be copied: " + LibC.INSTANCE.strerror(Native.getLastError()));
		}
		boolean detached = false;
		try {
			// another thread may have closed it, and the number may mean another file
			if (!hasEndsOf(this.socket, copy)) {
				throw new SocketException("the socket is closed");
			}
			// otherwise Java would shut the connection down, also for the copy
			this.socket.setSoLinger(true, 0);
			this.socket.close();
			SocketSettings.closeGracefully(copy);
			detached = true;
			return copy;
		}
		finally {
			if (!detached) {
				LibC.INSTANCE.close(copy);
			}
		}
	}

	private static boolean hasEndsOf(Socket socket, int descriptor) throws IOException {
		byte[] address = new byte[SOCKADDR_IN6_SIZE];
		return LibC.INSTANCE.getpeername(descriptor, address, new int[] { address.length }) == 0
				&& matches(address, socket.getRemoteSocketAddress())
				&& LibC.INSTANCE.getsockname(descriptor, address, new int[] { address.length }) == 0
				&& matches(address, socket.getLocalSocketAddress());
	}

	/**
	 * A {@code sockaddr} begins with its family and port. For IPv6, four more bytes come
	 * before the host.
	 */
	private static boolean matches(byte[] address, SocketAddress expected) throws IOException {
		int family = ByteBuffer.wrap(address).order(ByteOrder.nativeOrder()).getShort();
		int port = ByteBuffer.wrap(address).getChar(Short.BYTES);
		byte[] host = (family == AF_INET) ? Arrays.copyOfRange(address, 4, 8) : Arrays.copyOfRange(address, 8, 24);
		return (family == AF_INET || family == AF_INET6)
				&& new InetSocketAddress(InetAddress.getByAddress(host), port).equals(expected);
	}

}
