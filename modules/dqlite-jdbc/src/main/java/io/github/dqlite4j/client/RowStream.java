package io.github.dqlite4j.client;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a result, read from the session on demand. Memory holds one batch. If the
 * session is needed for another request before the end, the remaining rows are buffered.
 */
public final class RowStream implements Closeable {

	/**
	 * SQLITE_TOOBIG.
	 */
	private static final int TOO_BIG = 18;

	private final @Nullable Session session;

	private Supplier<Deadline> deadlines;

	private final Queue<RowBatch> buffered = new ArrayDeque<>(1);

	private RowBatch current;

	/**
	 * The last received batch, which the next one is compared with.
	 */
	private RowBatch received;

	/**
	 * How many more bytes may be buffered.
	 */
	private long room;

	private boolean complete;

	private long receivingNanos;

	private volatile boolean arriving;

	private @Nullable List<String> renamed;

	private @Nullable Exception failure;

	private @Nullable Consumer<RowBatch> observer;

	/**
	 * Whether rows were dropped because the buffer was full.
	 */
	private boolean truncated;

	RowStream(Session session, RowBatch first, Supplier<Deadline> deadlines) {
		this.session = session;
		this.current = first;
		this.received = first;
		this.deadlines = deadlines;
		this.room = session.maxBufferedResult();
		this.arriving = !isReceived();
	}

	private RowStream(RowBatch whole) {
		this.session = null;
		this.current = whole;
		this.received = whole;
		this.deadlines = () -> Deadline.NEVER;
		this.complete = true;
	}

	/**
	 * Return a stream of rows that are in memory.
	 * @param whole a batch with a complete result
	 * @return the stream
	 */
	public static RowStream of(RowBatch whole) {
		return new RowStream(whole);
	}

	/**
	 * Return the names of the columns.
	 * @return the names in order; empty if the statement returns no rows
	 */
	public List<String> columnNames() {
		List<String> names = this.renamed;
		return (names != null) ? names : this.current.columnNames();
	}

	/**
	 * Rename the columns.
	 * @param naming returns the new name for each name
	 */
	public void rename(UnaryOperator<String> naming) {
		this.renamed = columnNames().stream().map(naming).toList();
	}

	/**
	 * Show each batch to an observer when it arrives, also if its rows are never read.
	 * Call this before the first row is read.
	 * @param observer must not move or keep a batch
	 */
	public void observe(Consumer<RowBatch> observer) {
		this.observer = observer;
		observer.accept(this.current);
	}

	/**
	 * Move to the next row.
	 * @return whether there is one
	 * @throws EngineException if the statement failed after some rows
	 * @throws IOException if the exchange was interrupted
	 */
	public boolean next() throws IOException, EngineException {
		while (!advance()) {
			if (this.current.isLast()) {
				finish();
				return false;
			}
			RowBatch next = this.buffered.poll();
			if (next == null) {
				throwFailure();
				next = receive();
			}
			this.current = next;
		}
		return true;
	}

	private boolean advance() throws IOException {
		try {
			return this.current.next();
		}
		catch (IOException ex) {
			closeSession();
			throw ex;
		}
	}

	/**
	 * Return whether all rows were received, so that the session can be used without
	 * buffering.
	 * @return whether all rows were received
	 */
	public boolean isReceived() {
		try {
			return this.complete || this.received.endsResult();
		}
		catch (ProtocolException ex) {
			// the reader of the rows gets the failure
			return false;
		}
	}

	/**
	 * Return whether the statement still runs on the node. Thread-safe.
	 * @return whether more rows will arrive
	 */
	public boolean isArriving() {
		return this.arriving;
	}

	/**
	 * Return the batch that is positioned on the current row.
	 * @return the batch
	 */
	public RowBatch row() {
		return this.current;
	}

	/**
	 * Read the remaining rows into memory, because the session is needed for another
	 * request. A failure is kept until the rows before it have been read. If the buffer
	 * is full, the remaining rows are received and dropped, since the server sends them
	 * anyway. The current row is not touched, because another thread may be reading it.
	 */
	void buffer() {
		if (!this.complete) {
			Objects.requireNonNull(this.session).leaveBuffer();
			receiveRest();
		}
	}

	private void receiveRest() {
		this.room -= this.current.remaining();
		try {
			while (!this.received.endsResult()) {
				keep(receive());
			}
		}
		catch (EngineException ex) {
			fail(ex);
		}
		catch (IOException ex) {
			fail(ex);
			closeSession();
		}
		finish();
	}

	private void bufferUnread() {
		if (!this.complete) {
			this.current.retain();
			receiveRest();
		}
	}

	private void fail(Exception ex) {
		this.truncated = false;
		this.failure = ex;
	}

	/**
	 * Read all rows of a write into memory. The server sends them before the commit: only
	 * the end of the result confirms it.
	 * @throws EngineException if the statement failed after some rows
	 * @throws IOException if the exchange was interrupted: the statement may have been
	 * executed
	 */
	public void bufferWrite() throws IOException, EngineException {
		bufferUnread();
		if (!this.truncated) {
			throwFailure();
		}
	}

	private void keep(RowBatch batch) {
		if (this.failure == null) {
			batch.retain();
			this.room -= batch.remaining();
			if (this.room >= 0) {
				this.buffered.add(batch);
			}
			else {
				this.truncated = true;
				this.failure = tooLargeToBuffer(Objects.requireNonNull(this.session).maxBufferedResult());
			}
		}
	}

	/**
	 * Return a failure like that of a size limit of SQLite, which leaves the session and
	 * its transaction intact.
	 */
	private static EngineException tooLargeToBuffer(int limit) {
		return new EngineException(new Response.Failure(TOO_BIG, "the result exceeds maxBufferedResult=" + limit
				+ " bytes. It had to be kept "
				+ "in memory because it is scrollable (TYPE_SCROLL_INSENSITIVE) or because another statement of the "
				+ "same connection ran before all rows were read. Read all rows of a forward-only result first, "
				+ "use another connection, or raise maxBufferedResult. The statement itself was executed"));
	}

	private RowBatch receive() throws IOException, EngineException {
		Session source = Objects.requireNonNull(this.session);
		long start = System.nanoTime();
		try {
			this.received = source.receiveFollowing(this.received, this.deadlines.get());
			this.arriving = !isReceived();
			if (this.observer != null) {
				this.observer.accept(this.received);
			}
		}
		catch (EngineException ex) {
			finish();
			throw ex;
		}
		catch (IOException ex) {
			closeSession();
			throw ex;
		}
		finally {
			this.receivingNanos += System.nanoTime() - start;
		}
		return this.received;
	}

	/**
	 * Set when to give up waiting for each of the remaining batches.
	 */
	public void limitFetches(Supplier<Deadline> fetches) {
		this.deadlines = fetches;
	}

	/**
	 * Return for how many nanoseconds the batches after the first one were awaited.
	 */
	public long receivingNanos() {
		return this.receivingNanos;
	}

	private void throwFailure() throws IOException, EngineException {
		if (this.failure instanceof IOException ex) {
			throw ex;
		}
		if (this.failure instanceof EngineException ex) {
			throw ex;
		}
	}

	private void finish() {
		this.arriving = false;
		this.complete = true;
		if (this.session != null) {
			this.session.finished(this);
		}
	}

	private void closeSession() {
		this.arriving = false;
		this.complete = true;
		if (this.session != null) {
			this.session.close();
		}
	}

	/**
	 * Read all rows into memory.
	 * @return the batches, each positioned before its first row
	 * @throws EngineException if the statement failed after some rows
	 * @throws IOException if the exchange was interrupted
	 */
	public List<RowBatch> readAll() throws IOException, EngineException {
		bufferUnread();
		throwFailure();
		List<RowBatch> batches = new ArrayList<>(this.buffered);
		batches.add(0, this.current);
		return batches;
	}

	/**
	 * Discard the remaining rows, if they arrive in time.
	 * @param deadline when to give up
	 * @throws IOException if the exchange was interrupted
	 */
	void close(Deadline deadline) throws IOException {
		this.deadlines = () -> deadline;
		close();
	}

	/**
	 * Discard the remaining rows. They are still received, since the server sends them
	 * anyway.
	 * @throws IOException if the exchange was interrupted
	 */
	@Override
	public void close() throws IOException {
		this.buffered.clear();
		try {
			while (!this.complete && !Objects.requireNonNull(this.session).isClosed() && !this.received.endsResult()) {
				receive();
			}
		}
		catch (EngineException ex) {
			// the statement failed on a discarded row, which also ended the result
		}
		catch (IOException ex) {
			closeSession();
			throw ex;
		}
		finish();
	}

}
