package io.github.dqlite4j.node;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.node.internal.transport.TcpAddress;

/**
 * An address that neither accepts nor rejects connections, like a lost machine: a
 * listening socket with a full queue.
 */
final class BlackHole implements AutoCloseable {

	private static final int CONNECT_MILLIS = 200;

	private static final int LOCAL_ADDRESS = 1;

	private static final int REMOTE_ADDRESS = 2;

	private static final int STATE = 3;

	private static final int INODE = 9;

	private static final String ESTABLISHED = "01";

	private static final String SYN_SENT = "02";

	private final TcpAddress endpoint;

	private final String hexPort;

	private final List<Socket> queued = new ArrayList<>();

	private ServerSocket server;

	BlackHole(TcpAddress endpoint) throws IOException {
		this.endpoint = endpoint;
		this.hexPort = hex(endpoint.port());
		open();
		while (hasOtherClient()) {
			// another process has connected and would wait for a response
			close();
			open();
		}
	}

	private void open() throws IOException {
		this.queued.clear();
		this.server = new ServerSocket(this.endpoint.port(), 1, this.endpoint.host());
		boolean full = false;
		while (!full) {
			Socket socket = new Socket();
			this.queued.add(socket);
			try {
				socket.connect(this.endpoint.socketAddress(), CONNECT_MILLIS);
			}
			catch (SocketTimeoutException ex) {
				full = true;
			}
		}
	}

	/**
	 * Return whether an engine has got into the queue before it was full.
	 */
	private boolean hasOtherClient() throws IOException {
		List<String> own = this.queued.stream().map((socket) -> hex(socket.getLocalPort())).toList();
		return sockets(ESTABLISHED).anyMatch((columns) -> own.stream().noneMatch(columns[LOCAL_ADDRESS]::endsWith));
	}

	/**
	 * Return the IPv4 sockets of this machine that are connected to the address or
	 * connecting. The engine has such sockets. Those of Java are only among them on a
	 * machine without IPv6.
	 */
	private Stream<String[]> sockets(String state) throws IOException {
		return Files.readAllLines(Path.of("/proc/self/net/tcp"))
			.stream()
			.map((line) -> line.strip().split("\\s+"))
			.filter((columns) -> columns[REMOTE_ADDRESS].endsWith(this.hexPort) && columns[STATE].equals(state));
	}

	private static String hex(int port) {
		return String.format(Locale.ROOT, ":%04X", port);
	}

	/**
	 * Return whether a process is connecting.
	 */
	boolean isContactedBy(long pid) throws IOException {
		Set<String> attempts = sockets(SYN_SENT).map((columns) -> "socket:[" + columns[INODE] + "]")
			.collect(Collectors.toSet());
		try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + pid + "/fd"))) {
			return descriptors.anyMatch((file) -> {
				try {
					return attempts.contains(Files.readSymbolicLink(file).toString());
				}
				catch (IOException ex) {
					// closed since the directory was listed
					return false;
				}
			});
		}
	}

	@Override
	public void close() throws IOException {
		for (Socket socket : this.queued) {
			socket.close();
		}
		this.server.close();
	}

}
