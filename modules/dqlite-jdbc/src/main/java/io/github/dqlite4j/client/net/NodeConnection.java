package io.github.dqlite4j.client.net;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.client.internal.LongWriteLog;
import io.github.dqlite4j.client.internal.NodePassword;
import io.github.dqlite4j.client.internal.ResponseWait;
import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.client.tls.internal.CertificateExpiry;
import io.github.dqlite4j.protocol.FrameHead;
import io.github.dqlite4j.protocol.FrameReader;
import io.github.dqlite4j.protocol.FrameWriter;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one node. Responses arrive in the order of their requests. An
 * interrupted exchange closes the connection, because later responses could no longer be
 * matched to their requests.
 * <p>
 * Not thread-safe, except for {@link #cancel()} and {@link #close()}.
 */
public final class NodeConnection implements Closeable {

	/**
	 * The engine sends the rows of a result in messages of 256 KiB and one row, however
	 * small the rows are.
	 */
	private static final int MIN_RESPONSE_LIMIT = 512 * 1024;

	private static final long IDLE = 0;

	private static final long OVERDUE = -1;

	private static final long GIVEN_UP = -1;

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

	private final NodeAddress address;

	private final Socket socket;

	/**
	 * The TLS layer, or {@code null} for plain text.
	 */
	private final @Nullable SSLSocket tls;

	private final ResponseInputStream in;

	private final OutputStream out;

	private final FrameWriter writer;

	private final FrameReader reader;

	private final Cancellation cancellation;

	/**
	 * The deadline of the current exchange, as {@link Deadline#nanoTime()}.
	 */
	private final AtomicLong dueAt = new AtomicLong(IDLE);

	/**
	 * The start of the current wait for a response, as {@link System#nanoTime()}.
	 */
	private final AtomicLong waitingSince = new AtomicLong(IDLE);

	/**
	 * The thread that opens a session on this connection, or {@code null}.
	 */
	private volatile @Nullable Thread opener;

	private volatile Deadline deadline = Deadline.NEVER;

	private volatile ResponseWait wait = new ResponseWait(Deadline.NEVER::postpone);

	private volatile @Nullable Observer observer;

	private volatile @Nullable LongWriteLog longWrites;

	private volatile @Nullable String giveUpReason;

	private volatile boolean writing;

	private volatile boolean patient;

	private volatile boolean closed;

	private volatile boolean bundledEngine;

	private Response.@Nullable Leader identity;

	/**
	 * Whether the node has answered a request. Without TLS, it may refuse this user
	 * first.
	 */
	private boolean answered;

	/**
	 * Create a connection. The protocol's preamble is sent with the first request.
	 * @param address the address that was used to connect
	 * @param socket the connected socket
	 * @param tls the TLS layer on that socket, or {@code null} for plain text
	 * @param maxMessageSize the largest message in bytes
	 */
	NodeConnection(NodeAddress address, Socket socket, @Nullable SSLSocket tls, int maxMessageSize) throws IOException {
		this.address = address;
		this.socket = socket;
		this.tls = tls;
		this.cancellation = new Cancellation(socket, tls);
		Socket used = (tls != null) ? tls : socket;
		this.in = new ResponseInputStream(used.getInputStream(), socket, tls != null);
		this.out = used.getOutputStream();
		this.writer = new FrameWriter(maxMessageSize);
		this.reader = new FrameReader(Math.max(maxMessageSize, MIN_RESPONSE_LIMIT));
		this.writer.appendHandshake();
		ExchangeWatchdog.instance().add(this);
	}

	/**
	 * Perform the TLS handshake, if the connection uses TLS.
	 * @throws IOException if it fails; the connection is then closed
	 */
	void secure(Deadline deadline) throws IOException {
		SSLSocket encryption = this.tls;
		if (encryption != null) {
			guarded(deadline, () -> {
				encryption.startHandshake();
				CertificateExpiry.requireValid(encryption.getSession());
				return true;
			});
		}
	}

	public NodeAddress address() {
		return this.address;
	}

	/**
	 * Return the IP address and port of this end of the connection.
	 */
	public String localAddress() {
		String host = this.socket.getLocalAddress().getHostAddress();
		return ((host.indexOf(':') >= 0) ? "[" + host + "]" : host) + ":" + this.socket.getLocalPort();
	}

	/**
	 * Record that the node runs the bundled engine, which ends a statement when its
	 * client leaves.
	 */
	public void markBundledEngine() throws IOException {
		// unlike the end of the stream, a reset overtakes the requests that the node has
		// not read yet, also if this process is killed
		this.socket.setSoLinger(true, 0);
		this.bundledEngine = true;
	}

	public boolean isBundledEngine() {
		return this.bundledEngine;
	}

	/**
	 * Prepare for the responses to a {@link Request#session} and all later requests.
	 */
	public void expectAppliedIndex() {
		this.reader.expectAppliedIndex();
	}

	/**
	 * Return the {@linkplain FrameReader#appliedIndex() index} of the last response.
	 */
	public long appliedIndex() {
		return this.reader.appliedIndex();
	}

	/**
	 * Return the identity of the connected node.
	 * @return its identifier and the address that it advertises
	 * @throws IllegalStateException if it was not determined
	 */
	public Response.Leader identity() {
		if (this.identity == null) {
			throw new IllegalStateException("The identity of the node " + this.address + " is not known");
		}
		return this.identity;
	}

	public void identify(Response.Leader identity) {
		this.identity = identity;
	}

	/**
	 * Send one request and wait for its response.
	 * @param request the request
	 * @param deadline when to give up
	 * @return the response, which may be a failure
	 * @throws UnsentException if nothing was sent
	 * @throws IOException if the exchange was interrupted; the connection is then closed
	 */
	public Response exchange(Request request, Deadline deadline) throws IOException {
		requireOpen();
		this.writer.append(request);
		boolean sent = false;
		boolean settled = false;
		begin(deadline);
		try {
			this.writer.flushTo(this.out);
			sent = true;
			this.in.requestSent();
			Response response = Response.decode(this.reader.read(this.in));
			if (!this.answered && this.tls == null && response instanceof Response.Failure refusal
					&& refusal.code() == FailureKind.NOT_AUTHORIZED_CODE) {
				response = repeatWithPassword(request, refusal);
			}
			this.answered = true;
			settled = true;
			return this.cancellation.check(response);
		}
		catch (IOException ex) {
			settled = true;
			// the node does not run a request whose end is missing
			boolean cutOff = !sent && this.cancellation.isCancelled() && !this.closed;
			throw cutOff ? UnsentException.behind(this.address, broken(ex)) : broken(ex);
		}
		finally {
			end(settled);
		}
	}

	/**
	 * Answer a node that does not take this client for its own user. It has not executed
	 * the request.
	 * @throws TlsException if this user has no password of the node
	 */
	private Response repeatWithPassword(Request request, Response.Failure refusal) throws IOException {
		byte[] password = NodePassword.find(refusal, (InetSocketAddress) this.socket.getRemoteSocketAddress());
		if (password == null) {
			EngineException cause = new EngineException(refusal);
			throw new TlsException(String.valueOf(cause.getMessage()), cause);
		}
		this.out.write(password);
		this.writer.appendHandshake();
		this.writer.append(request);
		this.writer.flushTo(this.out);
		this.in.requestSent();
		return Response.decode(this.reader.read(this.in));
	}

	private void requireOpen() throws UnsentException {
		if (isClosed()) {
			throw (this.cancellation.isCancelled() && isOverdue()) ? UnsentException.behind(this.address, timeout())
					: new UnsentException("The connection to " + this.address + " is closed");
		}
	}

	private SocketTimeoutException timeout() {
		return new SocketTimeoutException(this.wait.explain("The node " + this.address + " did not answer in time"));
	}

	/**
	 * Begin exchanges that may commit. If they are cancelled or overdue, they still get
	 * the answer of the bundled engine.
	 * @return what to close after them
	 */
	public Committing committing() {
		boolean entered = this.bundledEngine && this.cancellation.enter();
		return () -> {
			if (entered && !this.cancellation.leave()) {
				close();
			}
		};
	}

	/**
	 * Send one request about the cluster and wait for its response.
	 * @throws IOException if the exchange was interrupted or the response has the wrong
	 * type: the request may have been executed
	 * @throws EngineException if the node rejects the request
	 */
	public <T extends Response> T exchange(Request request, Class<T> type, Deadline deadline)
			throws IOException, EngineException {
		Response response = exchange(request, deadline);
		if (type.isInstance(response)) {
			return type.cast(response);
		}
		if (response instanceof Response.Failure failure) {
			throw new EngineException(failure);
		}
		throw unexpected(response, type);
	}

	/**
	 * Close the connection because a response has the wrong type.
	 * @param response the response
	 * @param expected the expected type
	 * @return the exception to throw
	 */
	public IOException unexpected(Response response, Class<? extends Response> expected) {
		return broken(new ProtocolException("the node " + this.address + " answered with "
				+ response.getClass().getSimpleName() + " instead of " + expected.getSimpleName()));
	}

	/**
	 * Add a request to the send buffer.
	 * @throws IllegalArgumentException if the request can't be encoded; the buffer is
	 * unchanged then
	 */
	public void append(Request request) {
		this.writer.append(request);
	}

	/**
	 * Add either all or none of the requests to the send buffer.
	 * @throws IllegalArgumentException if a request can't be encoded; the buffer is
	 * unchanged then
	 */
	public void append(List<Request> requests) {
		this.writer.append(requests);
	}

	public int pendingBytes() {
		return this.writer.size();
	}

	/**
	 * Return whether bytes of another response are already buffered.
	 */
	public boolean hasReceived() {
		return this.reader.hasBuffered();
	}

	/**
	 * Send the buffered requests.
	 * @throws UnsentException if the connection was already closed
	 * @throws IOException if the connection broke: some requests may have arrived
	 */
	public void send(Deadline deadline) throws IOException {
		requireOpen();
		guarded(deadline, () -> {
			this.writer.flushTo(this.out);
			this.in.requestSent();
			return true;
		});
	}

	/**
	 * Wait for the next response.
	 */
	public Response receive(Deadline deadline) throws IOException {
		return guarded(deadline, () -> this.cancellation.check(Response.decode(this.reader.read(this.in))));
	}

	/**
	 * Keep the last response valid when the next one is received.
	 */
	public void leaveBuffer() {
		this.reader.leaveBuffer();
	}

	/**
	 * Wait for the next batch of rows.
	 */
	public Response receiveFollowing(RowBatch previous, Deadline deadline) throws IOException {
		return guarded(deadline,
				() -> this.cancellation.check(Response.decodeFollowing(this.reader.read(this.in), previous)));
	}

	/**
	 * Wait for the header of the next response. Its whole body must then be read with
	 * {@link #receiveBody}.
	 */
	public FrameHead receiveHead(Deadline deadline) throws IOException {
		return guarded(deadline, () -> this.reader.readHead(this.in));
	}

	/**
	 * Read a part of the body of the current response.
	 * @return the number of bytes read, at least 1
	 */
	public int receiveBody(byte[] target, int offset, int length, Deadline deadline) throws IOException {
		return guarded(deadline, () -> this.reader.readBody(this.in, target, offset, length));
	}

	/**
	 * Run one step of an exchange before its deadline. If it fails in any way, including
	 * an {@link OutOfMemoryError}, the connection is closed.
	 */
	private <T> T guarded(Deadline deadline, Step<T> step) throws IOException {
		boolean settled = false;
		begin(deadline);
		try {
			T result = step.run();
			settled = true;
			return result;
		}
		catch (IOException ex) {
			settled = true;
			throw broken(ex);
		}
		finally {
			end(settled);
		}
	}

	/**
	 * Close the connection because of a malformed response.
	 * @param failure the failure
	 * @return the exception to throw
	 */
	public IOException broken(IOException failure) {
		close();
		Observer current = this.observer;
		if (current != null) {
			current.connectionBroke(this.address);
		}
		if (this.waitingSince.get() == GIVEN_UP) {
			return new IOException("The request to " + this.address + " was abandoned: " + this.giveUpReason, failure);
		}
		if (this.dueAt.get() == OVERDUE) {
			SocketTimeoutException timeout = timeout();
			timeout.initCause(failure);
			return timeout;
		}
		if (this.tls == null && this.reader.endsWithTlsAlert()) {
			return new TlsException("uses TLS: give the secret of the cluster (as the password, DQLITE_SECRET or"
					+ " spring.datasource.dqlite.secret). For certificates, set ssl=true, and sslRootCert unless the JVM"
					+ " trusts their authority", failure);
		}
		return TlsException.explain(failure);
	}

	private void begin(Deadline deadline) throws IOException {
		this.deadline = deadline;
		this.wait = new ResponseWait(deadline::postpone);
		this.dueAt.compareAndSet(IDLE, deadline.nanoTime());
		if (!this.waitingSince.compareAndSet(IDLE, System.nanoTime() | 1)) {
			throw broken(new UnsentException("The connection to " + this.address + " is closed"));
		}
	}

	/**
	 * End a step. A step without a response or an {@link IOException}, such as one with
	 * an {@link OutOfMemoryError}, leaves the connection in an undefined state.
	 */
	private void end(boolean settled) {
		long since = this.waitingSince.get();
		if (since != GIVEN_UP) {
			this.waitingSince.compareAndSet(since, IDLE);
		}
		long due = this.dueAt.get();
		if (due != OVERDUE) {
			this.dueAt.compareAndSet(due, IDLE);
		}
		if (!settled) {
			close();
		}
	}

	/**
	 * Return the current or last wait for the node.
	 */
	public ResponseWait lastWait() {
		return this.wait;
	}

	public Deadline deadline() {
		return this.deadline;
	}

	/**
	 * Return the open connections of this process.
	 */
	public static List<NodeConnection> all() {
		return ExchangeWatchdog.instance().connections();
	}

	/**
	 * Set the observer of long exchanges.
	 */
	public void observeBy(Observer observer) {
		this.observer = observer;
	}

	/**
	 * Set the log that knows which statement the exchanges are for.
	 */
	public void setLongWrites(LongWriteLog longWrites) {
		this.longWrites = longWrites;
	}

	/**
	 * Set whether the connection has a transaction that others may wait for.
	 */
	public void setWriting(boolean writing) {
		this.writing = writing;
	}

	/**
	 * Return whether it has such a transaction, and no exchange.
	 */
	public boolean isIdleWhileWriting() {
		return this.writing && this.waitingSince.get() == IDLE;
	}

	/**
	 * Set whether the node lets its requests wait for a lock while the holder works.
	 */
	public void setPatient(boolean patient) {
		this.patient = patient;
	}

	public boolean isPatient() {
		return this.patient;
	}

	public @Nullable LongWriteLog longWrites() {
		return this.longWrites;
	}

	/**
	 * Set whether an interrupt of the current thread ends its exchange. This is only safe
	 * while a session is opened.
	 * @param opening whether a session is being opened
	 */
	public void interruptible(boolean opening) {
		this.opener = opening ? Thread.currentThread() : null;
	}

	void giveUpIfInterrupted() {
		Thread current = this.opener;
		long since = this.waitingSince.get();
		if (current != null && since != IDLE && since != GIVEN_UP && current.isInterrupted()) {
			giveUp(since, "the thread was interrupted");
		}
	}

	void notifyObserver(long now) {
		Observer current = this.observer;
		long since = this.waitingSince.get();
		if (current != null && since != IDLE && since != GIVEN_UP) {
			current.awaitingResponse(this, since, now);
		}
		else if (current != null && since == IDLE && this.writing) {
			current.idleWhileWriting(this, now);
		}
	}

	/**
	 * Close the connection during an exchange that will get no response.
	 * @param since the start of the exchange; later ones are not affected
	 * @param reason the reason, for the message of the exception
	 */
	public void giveUp(long since, String reason) {
		this.giveUpReason = reason;
		if (this.waitingSince.compareAndSet(since, GIVEN_UP)) {
			close();
		}
	}

	void closeIfOverdue(long now) {
		long due = this.dueAt.get();
		// the deadline of an exchange may have been postponed, but not that of a close
		boolean late = due != IDLE && due - now <= 0 && (this.closed || this.deadline.isOver());
		boolean interrupted = this.waitingSince.get() != IDLE && this.wait.isInterrupted();
		boolean overdue = due != OVERDUE && (late || interrupted) && this.dueAt.compareAndSet(due, OVERDUE);
		if (overdue && !this.closed && this.wait.hasWaitedForLock()) {
			// the node's answer to the cancellation says for which row it has waited
			this.cancellation.enter();
		}
		if (overdue && !this.cancellation.cancel() || this.cancellation.isGraceOver()) {
			close();
		}
	}

	/**
	 * Return whether an exchange has passed its deadline.
	 */
	public boolean isOverdue() {
		return this.dueAt.get() == OVERDUE;
	}

	/**
	 * Return whether no more requests can be sent.
	 */
	public boolean isClosed() {
		return this.closed || this.cancellation.isCancelled();
	}

	/**
	 * Close the connection, but let exchanges that are {@link #committing} learn their
	 * outcome.
	 */
	public void cancel() {
		if (!this.cancellation.cancel()) {
			close();
		}
	}

	/**
	 * Close the connection. Without a current exchange, TLS first sends its closing
	 * alert; the watchdog limits that time.
	 */
	@Override
	public void close() {
		this.closed = true;
		try (Socket underneath = this.socket) {
			if (this.bundledEngine && this.waitingSince.get() == IDLE) {
				underneath.setSoLinger(false, 0);
			}
			if (this.tls != null && this.dueAt.compareAndSet(IDLE, Deadline.after(CLOSE_TIMEOUT).nanoTime())) {
				this.tls.close();
			}
		}
		catch (IOException ex) {
			// the socket is released anyway
		}
		finally {
			ExchangeWatchdog.instance().remove(this);
		}
	}

	/**
	 * One step of an exchange.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	private interface Step<T> {

		T run() throws IOException;

	}

	/**
	 * The time of exchanges that may commit.
	 */
	@FunctionalInterface
	public interface Committing extends AutoCloseable {

		@Override
		void close();

	}

	/**
	 * Observes the exchanges of a connection.
	 */
	public interface Observer {

		/**
		 * Called when the connection broke during an exchange.
		 * @param node the connected node
		 */
		void connectionBroke(NodeAddress node);

		/**
		 * Called repeatedly by the watchdog thread while an exchange is in progress. Must
		 * not block.
		 * @param connection the connection
		 * @param since the start of the exchange, as {@link System#nanoTime()}
		 * @param now the current time
		 */
		void awaitingResponse(NodeConnection connection, long since, long now);

		/**
		 * Called repeatedly by the watchdog thread between the exchanges of a transaction
		 * that has written. Must not block.
		 * @param connection the connection
		 * @param now the current time
		 */
		default void idleWhileWriting(NodeConnection connection, long now) {
		}

	}

}
