package io.github.dqlite4j.node.internal.transport;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.internal.NodePassword;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.FrameReader;
import io.github.dqlite4j.protocol.FrameWriter;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * A connection to a specific node. The driver's connections, in contrast, go to the
 * leader.
 */
public final class NodeSession implements Closeable {

	private static final int MAX_MESSAGE = 1024 * 1024;

	/**
	 * The name by which {@code connection_limit.c} knows a member.
	 */
	private static final String MEMBER_NAME = "dqlite node";

	private final NodeEndpoint endpoint;

	private final NodeChannel channel;

	private final FrameWriter writer = new FrameWriter(MAX_MESSAGE);

	private final FrameReader reader = new FrameReader(MAX_MESSAGE);

	private boolean answered;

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
		Response response = exchange(request);
		if (!this.answered && response instanceof Response.Failure refusal
				&& refusal.code() == FailureKind.NOT_AUTHORIZED_CODE
				&& this.channel.connection() instanceof Socket plain) {
			byte[] password = NodePassword.find(refusal, (InetSocketAddress) plain.getRemoteSocketAddress());
			if (password == null) {
				throw new IOException("The node at " + this.endpoint + " " + refusal.message());
			}
			this.channel.output().write(password);
			this.writer.appendHandshake();
			response = exchange(request);
		}
		this.answered = true;
		return expect(type, request, response);
	}

	private Response exchange(Request request) throws IOException {
		this.writer.append(request);
		try {
			this.writer.flushTo(this.channel.output());
			return Response.decode(this.reader.read(this.channel.input()));
		}
		catch (IOException ex) {
			throw TlsException.explain(ex);
		}
	}

	/**
	 * Open a database for the node's own work, which {@code max-connections} does not
	 * refuse.
	 * @param database the database
	 * @throws IOException if the node rejects the request or does not answer in time
	 */
	public void open(DatabaseName database) throws IOException {
		// other engines reject the introduction and go on
		ask(Request.introduce(MEMBER_NAME, false), Response.class);
		ask(Request.open(database), Response.Empty.class);
	}

	/**
	 * Open a database of the bundled engine, as {@link #open(DatabaseName)} does.
	 * @param database the database
	 * @param lockWait how long a write waits for the lock
	 * @throws IOException if the node refuses or does not answer
	 */
	public void open(DatabaseName database, Duration lockWait) throws IOException {
		ask(Request.introduce(MEMBER_NAME, false, lockWait.toMillis()), Response.Empty.class);
		ask(Request.open(database), Response.Empty.class);
	}

	/**
	 * List the connections that have a database open.
	 * @return all but those of nodes
	 * @throws IOException if the node refuses or does not answer
	 */
	public List<OpenConnection> clients() throws IOException {
		return OpenConnection.read(this.endpoint.toString(), ask(Request.connections(), RowBatch.class))
			.stream()
			.filter((connection) -> !connection.client().equals(MEMBER_NAME))
			.toList();
	}

	/**
	 * Run a query in the open database, as {@link #ask} does.
	 * @param sql the query, whose first column is text
	 * @param parameters the parameter values
	 * @return the first column of all rows
	 * @throws IOException if the node rejects the query or does not answer in time
	 */
	public List<String> texts(String sql, Parameters parameters) throws IOException {
		return rows(sql, parameters).stream().map((row) -> row.get(0)).toList();
	}

	/**
	 * Run a query in the open database, as {@link #ask} does.
	 * @param sql a query that returns only texts
	 * @param parameters its values
	 * @return the rows
	 * @throws IOException if the node refuses or does not answer
	 */
	public List<List<String>> rows(String sql, Parameters parameters) throws IOException {
		Request request = Request.query(sql, parameters);
		List<List<String>> rows = new ArrayList<>();
		RowBatch batch = ask(request, RowBatch.class);
		while (true) {
			while (batch.next()) {
				List<String> row = new ArrayList<>();
				for (int i = 0; i < batch.columnNames().size(); i++) {
					row.add(batch.getText(i));
				}
				rows.add(row);
			}
			if (batch.isLast()) {
				return rows;
			}
			batch = expect(RowBatch.class, request,
					Response.decodeFollowing(this.reader.read(this.channel.input()), batch));
		}
	}

	/**
	 * Ask for the format of the log. The oldest engines never answer.
	 * @throws IOException if there is no definite answer in time
	 */
	public LogFormat logFormat() throws IOException {
		try {
			return NodeReport.read(ask(Request.status(), RowBatch.class)).format();
		}
		catch (RefusedException ex) {
			if (ex.code == RefusedException.UNKNOWN_REQUEST) {
				return LogFormat.FIRST;
			}
			throw ex;
		}
	}

	private <T extends Response> T expect(Class<T> type, Request request, Response response) throws IOException {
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

		private static final int UNKNOWN_REQUEST = 1005;

		private final long code;

		private final FailureKind kind;

		RefusedException(NodeEndpoint endpoint, Response.Failure failure) {
			super("The node at " + endpoint + " rejected the request: " + failure.message() + " (error "
					+ failure.code() + ")");
			this.code = failure.code();
			this.kind = FailureKind.of(failure);
		}

		/**
		 * Return whether a statement has failed by itself, and would fail again.
		 */
		public boolean isAboutStatement() {
			return this.kind != FailureKind.BUSY && !this.kind.endsSession();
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
