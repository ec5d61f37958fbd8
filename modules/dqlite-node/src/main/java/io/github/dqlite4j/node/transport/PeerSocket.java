package io.github.dqlite4j.node.transport;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import io.github.dqlite4j.node.engine.LibC;

/**
 * A socket of the C library to another node. The engine only writes to it, so it notices
 * a lost connection only when messages are lost, and followers only send votes to each
 * other. Therefore the kernel probes idle connections. The engine can then reconnect
 * before the next vote, instead of losing two messages and a round of the election.
 */
final class PeerSocket {

	private static final int CONNECT_SECONDS = 2;

	/**
	 * How long a connection is idle before the kernel probes the other side.
	 */
	private static final int IDLE_SECONDS = 2;

	private static final int INTERVAL_SECONDS = 2;

	private static final int PROBES = 4;

	/**
	 * How long sent data may stay unacknowledged. After a long network interruption, the
	 * next TCP retransmission could be minutes away.
	 */
	private static final int UNANSWERED_MILLIS = 10_000;

	private static final int SOCK_STREAM = 1;

	private static final int SOCK_CLOEXEC = 02000000;

	private static final int SOL_SOCKET = 1;

	private static final int SO_KEEPALIVE = 9;

	private static final int SO_SNDTIMEO = 21;

	private static final int IPPROTO_TCP = 6;

	private static final int TCP_NODELAY = 1;

	private static final int TCP_KEEPIDLE = 4;

	private static final int TCP_KEEPINTVL = 5;

	private static final int TCP_KEEPCNT = 6;

	private static final int TCP_USER_TIMEOUT = 18;

	private final LibC libc;

	private final int descriptor;

	private PeerSocket(LibC libc, int descriptor) {
		this.libc = libc;
		this.descriptor = descriptor;
	}

	/**
	 * Connect to a node.
	 * @param libc the C library
	 * @param family the address family
	 * @param address the address in the format of the C library
	 * @param length the length of the address in bytes
	 * @return the descriptor, which the caller must close, or -1 if the connection fails
	 * or times out, with the reason in {@link Native#getLastError()}
	 */
	static int connect(LibC libc, int family, Pointer address, int length) {
		int descriptor = libc.socket(family, SOCK_STREAM | SOCK_CLOEXEC, 0);
		if (descriptor < 0) {
			return -1;
		}
		PeerSocket socket = new PeerSocket(libc, descriptor);
		// also limits the time to connect
		socket.setSendTimeout(CONNECT_SECONDS);
		if (libc.connect(descriptor, address, length) != 0) {
			int error = Native.getLastError();
			libc.close(descriptor);
			Native.setLastError(error);
			return -1;
		}
		socket.setSendTimeout(0);
		socket.set(IPPROTO_TCP, TCP_NODELAY, 1);
		socket.set(SOL_SOCKET, SO_KEEPALIVE, 1);
		socket.set(IPPROTO_TCP, TCP_KEEPIDLE, IDLE_SECONDS);
		socket.set(IPPROTO_TCP, TCP_KEEPINTVL, INTERVAL_SECONDS);
		socket.set(IPPROTO_TCP, TCP_KEEPCNT, PROBES);
		socket.set(IPPROTO_TCP, TCP_USER_TIMEOUT, UNANSWERED_MILLIS);
		return descriptor;
	}

	private void set(int level, int option, int value) {
		try (Memory memory = new Memory(Integer.BYTES)) {
			memory.setInt(0, value);
			this.libc.setsockopt(this.descriptor, level, option, memory, Integer.BYTES);
		}
	}

	private void setSendTimeout(int seconds) {
		try (Memory time = new Memory(2L * Native.LONG_SIZE)) {
			time.clear();
			time.setNativeLong(0, new NativeLong(seconds));
			this.libc.setsockopt(this.descriptor, SOL_SOCKET, SO_SNDTIMEO, time, (int) time.size());
		}
	}

}
