package io.github.dqlite4j.testing;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;

/**
 * Ports for tests that must know them in advance. Each port is returned only once. The
 * ports are below Linux's range for automatic ports, so that no other connection or node
 * uses a port before it is needed or while its owner is stopped.
 * <p>
 * Concurrent processes get different ports: each takes them from a block of its own,
 * which it claims by listening on the first port.
 */
public final class FreePort {

	private static final int FIRST = 10_000;

	private static final int BLOCKS = 220;

	private static final int BLOCK_SIZE = 100;

	private static final ReentrantLock lock = new ReentrantLock();

	/**
	 * The first port of each block of this process. They stay open until it ends.
	 */
	private static final List<ServerSocket> claims = new ArrayList<>();

	private static final Queue<Integer> unused = new ArrayDeque<>();

	private FreePort() {
	}

	/**
	 * Return a free port on the loopback interface.
	 * @return the port, a different one for each call
	 * @throws IOException if there is no free port
	 */
	public static int next() throws IOException {
		lock.lock();
		try {
			while (true) {
				if (unused.isEmpty()) {
					claimBlock();
				}
				try (ServerSocket socket = listen(unused.remove())) {
					return socket.getLocalPort();
				}
				catch (BindException ex) {
					// in use: try the next one
				}
			}
		}
		finally {
			lock.unlock();
		}
	}

	private static void claimBlock() throws IOException {
		// not always the same block, which a process that has just ended may have used
		long start = ProcessHandle.current().pid();
		for (int tried = 0; tried < BLOCKS; tried++) {
			int first = FIRST + Math.floorMod(start + tried, BLOCKS) * BLOCK_SIZE;
			try {
				claims.add(listen(first));
				IntStream.range(first + 1, first + BLOCK_SIZE).forEach(unused::add);
				return;
			}
			catch (BindException ex) {
				// already claimed: try the next one
			}
		}
		throw new IOException(
				"No block of ports from " + FIRST + " to " + (FIRST + BLOCKS * BLOCK_SIZE - 1) + " is free");
	}

	private static ServerSocket listen(int port) throws IOException {
		return new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"));
	}

	/**
	 * Return an address with a free port.
	 * @return {@code 127.0.0.1:port}
	 * @throws IOException if there is no free port
	 */
	public static String address() throws IOException {
		return "127.0.0.1:" + next();
	}

}
