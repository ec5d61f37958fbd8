package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.tls.NodeTls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the nodes that wait to join that the founder is restoring the data. Its engine
 * can only start afterwards, so this listens on its address meanwhile. It answers one
 * question in plain text, and closes all other connections.
 */
public final class RestoreNotice implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(RestoreNotice.class);

	private static final byte[] QUESTION = NodeTls.RESTORE_QUESTION.getBytes(StandardCharsets.US_ASCII);

	private static final byte[] ANSWER = "restore!".getBytes(StandardCharsets.US_ASCII);

	private static final int TIMEOUT_MILLIS = 1000;

	private final ServerSocket listener;

	private final Thread thread;

	/**
	 * Begin to answer.
	 * @param bind where the node will listen
	 * @throws IOException if the port can't be used
	 */
	public RestoreNotice(TcpAddress bind) throws IOException {
		this.listener = new ServerSocket();
		try {
			this.listener.setReuseAddress(true);
			this.listener.bind(bind.socketAddress());
		}
		catch (IOException ex) {
			this.listener.close();
			throw ex;
		}
		this.thread = new Thread(this::serve, "dqlite-restore-notice");
		this.thread.setDaemon(true);
		this.thread.start();
	}

	/**
	 * Return whether the node at an address says that it is restoring.
	 */
	public static boolean isAt(NodeAddress node) {
		try (Socket socket = new Socket()) {
			socket.connect(TcpAddress.resolve(node.toString()).socketAddress(), TIMEOUT_MILLIS);
			socket.getOutputStream().write(QUESTION);
			return receives(socket, ANSWER);
		}
		catch (IOException ex) {
			logger.debug("The node at {} is not restoring: {}", node, ex.getMessage());
			return false;
		}
	}

	private static boolean receives(Socket socket, byte[] word) throws IOException {
		socket.setSoTimeout(TIMEOUT_MILLIS);
		return Arrays.equals(socket.getInputStream().readNBytes(word.length), word);
	}

	private void serve() {
		while (!this.listener.isClosed()) {
			try (Socket socket = this.listener.accept()) {
				if (receives(socket, QUESTION)) {
					socket.getOutputStream().write(ANSWER);
				}
			}
			catch (IOException ex) {
				logger.debug("A question about the restore was not answered: {}", ex.getMessage());
			}
		}
	}

	/**
	 * Free the port for the engine. It stays in use until the thread has left its call.
	 */
	@Override
	public void close() {
		try {
			this.listener.close();
			this.thread.join();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The port of the node can't be closed", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
