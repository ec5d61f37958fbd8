package io.github.dqlite4j.node.internal.transport;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import io.github.dqlite4j.node.internal.engine.LibC;
import io.github.dqlite4j.node.internal.tls.SocketSettings;

/**
 * A socket of the C library to another node. The engine only writes to it, so it notices
 * a lost connection only when messages are lost, and followers only send votes to each
 * other. Therefore the kernel probes idle connections. The engine can then reconnect
 * before the next vote, instead of losing two messages and a round of the election.
 */
final class PeerSocket {

	private static final int CONNECT_SECONDS = 2;

	private static final int SOCK_STREAM = 1;

	private static final int SOCK_CLOEXEC = 02000000;

	private static final int SOL_SOCKET = 1;

	private static final int SO_SNDTIMEO = 21;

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
		boolean connected = false;
		try {
			PeerSocket socket = new PeerSocket(libc, descriptor);
			// also limits the time to connect
			socket.setSendTimeout(CONNECT_SECONDS);
			if (libc.connect(descriptor, address, length) != 0) {
				return -1;
			}
			socket.setSendTimeout(0);
			SocketSettings.applyToPeer(descriptor);
			connected = true;
			return descriptor;
		}
		finally {
			if (!connected) {
				int error = Native.getLastError();
				libc.close(descriptor);
				Native.setLastError(error);
			}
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
