package io.github.dqlite4j.node.internal.transport;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import io.github.dqlite4j.client.internal.NodePassword;
import io.github.dqlite4j.node.internal.engine.LibC;
import io.github.dqlite4j.node.internal.tls.SocketSettings;
import io.github.dqlite4j.protocol.FrameReader;
import io.github.dqlite4j.protocol.FrameWriter;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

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

	private static final int SO_RCVTIMEO = 20;

	private static final int SO_SNDTIMEO = 21;

	private static final int MSG_NOSIGNAL = 0x4000;

	private static final int LONGEST_ANSWER = 8192;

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
			socket.setTimeout(SO_SNDTIMEO, CONNECT_SECONDS);
			if (libc.connect(descriptor, address, length) != 0) {
				return -1;
			}
			socket.setTimeout(SO_SNDTIMEO, 0);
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

	/**
	 * Send the {@link NodePassword} of another node. The engine reads no answers, so a
	 * question of ours finds out whether the node wants one.
	 * @param libc the C library
	 * @param descriptor a new socket, which is closed unless this returns {@code true}
	 * @param node its other end
	 * @return {@code false} if the node needs no password, and the question has used the
	 * socket up
	 * @throws IOException if it does not answer in time, or refuses this user
	 */
	static boolean sendPassword(LibC libc, int descriptor, InetSocketAddress node) throws IOException {
		boolean sent = false;
		try {
			PeerSocket socket = new PeerSocket(libc, descriptor);
			if (socket.askForLeader() instanceof Response.Failure refusal) {
				byte[] password = NodePassword.find(refusal, node);
				if (password == null) {
					throw new IOException(refusal.message());
				}
				socket.send(password);
				sent = true;
			}
			return sent;
		}
		finally {
			if (!sent) {
				libc.close(descriptor);
			}
		}
	}

	private Response askForLeader() throws IOException {
		FrameWriter writer = new FrameWriter(LONGEST_ANSWER);
		writer.appendHandshake();
		writer.append(Request.leader());
		ByteArrayOutputStream question = new ByteArrayOutputStream();
		writer.flushTo(question);
		send(question.toByteArray());
		setTimeout(SO_RCVTIMEO, CONNECT_SECONDS);
		// so short an answer arrives in one piece on loopback
		byte[] answer = new byte[LONGEST_ANSWER];
		int length = checked(this.libc.recv(this.descriptor, answer, answer.length, 0));
		setTimeout(SO_RCVTIMEO, 0);
		return Response.decode(new FrameReader(LONGEST_ANSWER).read(new ByteArrayInputStream(answer, 0, length)));
	}

	private void send(byte[] bytes) throws IOException {
		checked(this.libc.send(this.descriptor, bytes, bytes.length, MSG_NOSIGNAL));
	}

	private int checked(long count) throws SocketException {
		if (count < 0) {
			throw new SocketException(this.libc.strerror(Native.getLastError()));
		}
		return (int) count;
	}

	private void setTimeout(int option, int seconds) {
		try (Memory time = new Memory(2L * Native.LONG_SIZE)) {
			time.clear();
			time.setNativeLong(0, new NativeLong(seconds));
			this.libc.setsockopt(this.descriptor, SOL_SOCKET, option, time, (int) time.size());
		}
	}

}
