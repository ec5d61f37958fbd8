package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketOption;
import java.time.Duration;
import java.util.function.IntConsumer;

import com.sun.jna.Memory;
import io.github.dqlite4j.node.internal.engine.LibC;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Socket options for connections with nodes and clients. Small messages are sent
 * immediately, and a lost peer is noticed after the same time with and without TLS.
 */
public final class SocketSettings {

	private static final Logger logger = LoggerFactory.getLogger(SocketSettings.class);

	/**
	 * How long a link to a node is idle before each keepalive probe.
	 */
	private static final int PEER_PROBE_SECONDS = 2;

	private static final int PROBES = 4;

	private static final int INTERVALS_OF_KEEPALIVE = 6;

	/**
	 * How long data for a node may stay unacknowledged. Linux sends no probes meanwhile,
	 * and after a long interruption the next retransmission could be minutes away.
	 */
	private static final int UNANSWERED_MILLIS = 10_000;

	private static final int SOL_SOCKET = 1;

	private static final int SO_KEEPALIVE = 9;

	private static final int SO_LINGER = 13;

	private static final int IPPROTO_TCP = 6;

	private static final int TCP_NODELAY = 1;

	private static final int TCP_KEEPIDLE = 4;

	private static final int TCP_KEEPINTVL = 5;

	private static final int TCP_KEEPCNT = 6;

	private static final int TCP_USER_TIMEOUT = 18;

	private static final boolean HAS_EXTENDED_OPTIONS = ModuleLayer.boot().findModule("jdk.net").isPresent();

	private SocketSettings() {
	}

	/**
	 * Set the options that the engine gives a plain connection that it accepts
	 * ({@code client_machine.c}).
	 * @param keepalive the silence after which the connection ends, or 0 for no limit
	 */
	static void apply(Socket socket, Duration keepalive) throws IOException {
		socket.setTcpNoDelay(true);
		if (!keepalive.isZero()) {
			int seconds = (int) keepalive.toSeconds();
			int interval = Math.max(seconds / INTERVALS_OF_KEEPALIVE, 1);
			socket.setKeepAlive(true);
			setProbes(socket, Math.max(seconds - PROBES * interval, 1), interval);
		}
	}

	private static void setProbes(Socket socket, int idle, int interval) throws IOException {
		if (HAS_EXTENDED_OPTIONS) {
			set(socket, ExtendedSocketOptions.TCP_KEEPIDLE, idle);
			set(socket, ExtendedSocketOptions.TCP_KEEPINTERVAL, interval);
			set(socket, ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
		}
		else {
			withDescriptor(socket, (descriptor) -> setProbes(descriptor, idle, interval));
		}
	}

	private static void setProbes(int descriptor, int idle, int interval) {
		set(descriptor, IPPROTO_TCP, TCP_KEEPIDLE, idle);
		set(descriptor, IPPROTO_TCP, TCP_KEEPINTVL, interval);
		set(descriptor, IPPROTO_TCP, TCP_KEEPCNT, PROBES);
	}

	private static void set(Socket socket, SocketOption<Integer> option, int value) throws IOException {
		if (socket.supportedOptions().contains(option)) {
			socket.setOption(option, value);
		}
	}

	/**
	 * Set the options of a link on which the engine sends to another node.
	 * @param descriptor the connected socket
	 */
	public static void applyToPeer(int descriptor) {
		set(descriptor, IPPROTO_TCP, TCP_NODELAY, 1);
		set(descriptor, SOL_SOCKET, SO_KEEPALIVE, 1);
		setProbes(descriptor, PEER_PROBE_SECONDS, PEER_PROBE_SECONDS);
		set(descriptor, IPPROTO_TCP, TCP_USER_TIMEOUT, UNANSWERED_MILLIS);
	}

	private static void set(int descriptor, int level, int option, int value) {
		try (Memory memory = new Memory(Integer.BYTES)) {
			memory.setInt(0, value);
			LibC.INSTANCE.setsockopt(descriptor, level, option, memory, Integer.BYTES);
		}
	}

	/**
	 * Switch {@code SO_LINGER} off, so that closing the socket does not reset it.
	 */
	static void closeGracefully(int descriptor) {
		try (Memory off = new Memory(2L * Integer.BYTES)) {
			off.clear();
			LibC.INSTANCE.setsockopt(descriptor, SOL_SOCKET, SO_LINGER, off, (int) off.size());
		}
	}

	/**
	 * Java has no {@code TCP_USER_TIMEOUT}.
	 */
	static void applyToPeer(Socket socket) throws IOException {
		withDescriptor(socket, SocketSettings::applyToPeer);
	}

	private static void withDescriptor(Socket socket, IntConsumer action) throws IOException {
		SocketDescriptor descriptor = SocketDescriptor.of(socket);
		if (descriptor != null) {
			action.accept(descriptor.number());
		}
		else {
			logger.debug("{} keeps the default timeouts: it was reset, or goes through a SOCKS proxy", socket);
		}
	}

}
