package io.github.dqlite4j.node.internal.transport;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.internal.tls.IncomingTls;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens in place of an engine, to learn which nodes take its address for that of a
 * member. Their Raft opens each connection with the request {@code CONNECT}, which has
 * the sender's address. Clients and nodes that want to join begin with other requests.
 * Nobody gets an answer, so nothing counts as a vote or as a stored entry.
 */
public final class RaftCallers {

	private static final Logger logger = LoggerFactory.getLogger(RaftCallers.class);

	private static final int CONNECT = 11;

	private static final int WORD = 8;

	/** An id, the longest address and the identity of a cluster. */
	private static final int MAX_WORDS = 40;

	private static final int THREADS = 16;

	/** As long as a node waits for its handshake. */
	private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

	private final @Nullable IncomingTls tls;

	/**
	 * Prepare to listen.
	 * @param tls the TLS options of the node, or {@code null} for plain text
	 */
	public RaftCallers(@Nullable TlsOptions tls) {
		this.tls = (tls != null) ? new IncomingTls(tls) : null;
	}

	/**
	 * Listen for a while, and free the port again.
	 * @param bind where the node will listen
	 * @param time how long to accept connections
	 * @return the addresses of the nodes whose Raft has called
	 * @throws IOException if the port can't be used
	 * @throws InterruptedException if the thread is interrupted
	 */
	public List<NodeAddress> listen(TcpAddress bind, Duration time) throws IOException, InterruptedException {
		Set<NodeAddress> callers = ConcurrentHashMap.newKeySet();
		List<Socket> sockets = new ArrayList<>();
		ExecutorService readers = Executors.newFixedThreadPool(THREADS, (task) -> new Thread(task, "dqlite-callers"));
		try (ServerSocket listener = new ServerSocket()) {
			listener.setReuseAddress(true);
			listener.bind(bind.socketAddress());
			Deadline end = Deadline.within(time);
			for (Socket next = accept(listener, end); next != null; next = accept(listener, end)) {
				Socket socket = next;
				sockets.add(socket);
				readers.execute(() -> read(socket, callers));
			}
			readers.shutdown();
			if (!readers.awaitTermination(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
				logger.debug("Not all callers of {} have said who they are", bind);
			}
			return List.copyOf(callers);
		}
		finally {
			readers.shutdownNow();
			for (Socket socket : sockets) {
				socket.close();
			}
		}
	}

	private static @Nullable Socket accept(ServerSocket listener, Deadline end) throws IOException {
		if (end.isOver()) {
			return null;
		}
		try {
			listener.setSoTimeout((int) end.remainingMillis() + 1);
			return listener.accept();
		}
		catch (SocketTimeoutException ex) {
			return null;
		}
	}

	/**
	 * Read the version of the protocol, the header of the first request, and its body.
	 */
	private void read(Socket socket, Set<NodeAddress> callers) {
		try (socket) {
			DataInputStream input = new DataInputStream(
					(this.tls != null) ? this.tls.open(socket) : socket.getInputStream());
			byte[] start = new byte[2 * WORD];
			input.readFully(start);
			int words = ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN).getInt(WORD);
			if (start[WORD + Integer.BYTES] == CONNECT && words > 1 && words <= MAX_WORDS) {
				byte[] body = new byte[words * WORD];
				input.readFully(body);
				String afterId = new String(body, WORD, body.length - WORD, StandardCharsets.UTF_8);
				callers.add(NodeAddress.parse(afterId.split("\0", 2)[0]));
			}
		}
		catch (IOException | IllegalArgumentException ex) {
			logger.debug("The caller at {} is no member of a cluster: {}", socket.getRemoteSocketAddress(),
					ex.getMessage());
		}
	}

}
