package io.github.dqlite4j.node.transport;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.protocol.FrameReader;
import io.github.dqlite4j.protocol.FrameWriter;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * A connection to a specific node. The driver's connections, in contrast, go to the
 * leader.
 */
public final class NodeSession implements Closeable {

	private static final int MAX_MESSAGE = 1024 * 1024;

	private final NodeEndpoint endpoint;

	private final NodeChannel channel;

	private final FrameWriter writer = new FrameWriter(MAX_MESSAGE);

	private final FrameReader reader = new FrameReader(MAX_MESSAGE);

	/**
	 * Connect to a node.
	 * @param endpoint the node
	 * @param timeout how long to wait for the connection, and then for each answer
	 * @throws IOException if the connection fails or times out
	 */
	public NodeSession(NodeEndpoint endpoint, Duration timeout) throws IOException {
		this.endpoint = endpoint;
		this.channel = endpoint.connect(timeout);
		this.writer.appendHandshake();
	}

	/**
	 * Send a request and wait for the answer. After any exception except
	 * {@link RefusedException}, the session can't be used any more.
	 * @param <T> the type of the answer
	 * @param request the request
	 * @param type the type of the answer
	 * @return the answer
	 * @throws RefusedException if the node rejects the request
	 * @throws IOException if there is no valid answer in time
	 */
	public <T extends Response> T ask(Request request, Class<T> type) throws IOException {
		this.writer.append(request);
		Response response;
		try {
			this.writer.flushTo(this.channel.output());
			response = Response.decode(this.reader.read(this.channel.input()));
		}
		catch (IOException ex) {
			throw TlsException.explain(ex);
		}
		if (type.isInstance(response)) {
			return type.cast(response);
		}
		if (response instanceof Response.Failure failure) {
			throw new RefusedException(this.endpoint, failure);
		}
		throw new IOException(
				"The node at " + this.endpoint + " answered a request of type " + request.type() + " with " + response);
	}

	@Override
	public void close() {
		try {
			this.channel.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The connection to " + this.endpoint + " cannot be closed", ex);
		}
	}

	/**
	 * Thrown when a node rejects a request.
	 */
	public static final class RefusedException extends IOException {

		private static final long serialVersionUID = 1L;

		private static final int ERROR = 1;

		private static final int BUSY = 5;

		private final long code;

		RefusedException(NodeEndpoint endpoint, Response.Failure failure) {
			super("The node at " + endpoint + " rejected the request: " + failure.message() + " (error "
					+ failure.code() + ")");
			this.code = failure.code();
		}

		/**
		 * Return whether another change or writer is in progress, so that the request may
		 * succeed later.
		 */
		public boolean isBusy() {
			return (this.code & 0xff) == BUSY;
		}

		/**
		 * Return whether the failure concerns the node that should get a role: it can't
		 * be reached, or already has the role. The request may succeed with another node.
		 */
		public boolean isAboutCandidate() {
			return this.code == ERROR;
		}

	}

}
