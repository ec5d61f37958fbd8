package io.github.dqlite4j.testing;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for tests that must know them in advance. Each port is returned only once. The
 * ports are below Linux's range for automatic ports, so that no other connection or node
 * uses a port before it is needed or while its owner is stopped.
 */
public final class FreePort {

	private static final int FIRST = 10_000;

	private static final int COUNT = 22_000;

	/**
	 * Concurrent processes start at different ports.
	 */
	private static final AtomicInteger next = new AtomicInteger((int) (ProcessHandle.current().pid() * 100 % COUNT));

	private FreePort() {
	}

	/**
	 * Return a free port on the loopback interface.
	 * @return the port, a different one for each call
	 * @throws IOException if there is no free port
	 */
	public static int next() throws IOException {
		for (int tried = 0; tried < COUNT; tried++) {
			int port = FIRST + Math.floorMod(next.getAndIncrement(), COUNT);
			try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
				return socket.getLocalPort();
			}
			catch (BindException ex) {
				// in use: try the next one
			}
		}
		throw new IOException("None of the ports from " + FIRST + " to " + (FIRST + COUNT - 1) + " is free");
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
