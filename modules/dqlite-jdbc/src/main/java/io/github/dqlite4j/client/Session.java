package io.github.dqlite4j.client;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.github.dqlite4j.client.internal.LockMode;
import io.github.dqlite4j.client.internal.LongWriteLog;
import io.github.dqlite4j.client.internal.Resolution;
import io.github.dqlite4j.client.internal.SessionIdentity;
import io.github.dqlite4j.client.internal.Write;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.UnsentException;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * A connection to the leader with one open database. It runs one request at a time. If a
 * result is still open, its remaining rows are buffered before the next request.
 * <p>
 * A session never reconnects. It can't be used after its connection breaks or its node
 * loses leadership. Not thread-safe, except for {@link #close()}.
 */
public final class Session implements Closeable {

	static final Request BEGIN = Request.execute("BEGIN", Parameters.NONE);

	static final Request COMMIT = Request.execute("COMMIT", Parameters.NONE);

	static final Request ROLLBACK = Request.execute("ROLLBACK", Parameters.NONE);

	/**
	 * How long a session can be idle before the leadership of its node is checked again.
	 */
	private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Cluster cluster;

	private final NodeConnection connection;

	private final StatementCache statements;

	private final UnreadResponses unread;

	private boolean beginsWithNext;

	private Request begin = BEGIN;

	private boolean inTransaction;

	private long lastAnswerAt = System.nanoTime();

	private Introduction introduction;

	private final SessionOpening.Outcome offered;

	private boolean allHaveForms;

	private long toldMicros;

	private byte @Nullable [] toldZone;

	private long token;

	private LockMode lockMode = LockMode.WHOLE;

	Session(Cluster cluster, NodeConnection connection, Introduction introduction, SessionOpening.Outcome offered) {
		this.offered = offered;
		this.allHaveForms = offered.allHaveForms();
		this.cluster = cluster;
		this.connection = connection;
		this.introduction = introduction;
		this.unread = new UnreadResponses(connection);
		this.statements = new StatementCache(cluster.options().statementCacheSize());
	}

	/**
	 * Return whether the node runs the bundled engine, or is a development node.
	 */
	public boolean isBundledEngine() {
		return this.connection.isBundledEngine();
	}

	/**
	 * Return whether the node has the functions of translated statements, and checks the
	 * version of their schema.
	 */
	public boolean hasFunctions() {
		return this.offered.hasFunctions();
	}

	/**
	 * Return whether the node has the functions that give values their stored forms, and
	 * runs our functions from a schema.
	 */
	public boolean hasForms() {
		return this.offered.hasForms();
	}

	/**
	 * Return whether every member of the cluster {@linkplain #hasForms has forms}. During
	 * an upgrade, this asks the node.
	 */
	public boolean allHaveForms(Deadline deadline) throws IOException, EngineException {
		if (!this.allHaveForms && hasForms()) {
			long features = expect(Response.Empty.class, exchange(this.introduction.request(), deadline)).padding();
			this.allHaveForms = (features & SessionOpening.FORMS_EVERYWHERE) != 0;
		}
		return this.allHaveForms;
	}

	/**
	 * Send a {@link Request#clock} ahead of the next request, unless the node knows these
	 * values or has no use for them.
	 * @param zone the table of the zone, which is the same object while that stays
	 */
	public void tellClock(long micros, byte[] zone) {
		if ((micros != this.toldMicros || zone != this.toldZone) && hasForms()) {
			this.connection.append(Request.clock(micros, (zone != this.toldZone) ? zone : null));
			this.toldMicros = micros;
			this.toldZone = zone;
		}
	}

	/**
	 * Return whether a leader can tell the {@linkplain #outcomeAfter outcome} of commits.
	 */
	public boolean hasReceipts() {
		return this.offered.identity() != null;
	}

	/**
	 * Return the leader's Raft term when the session was opened, or -1 without receipts.
	 */
	public long term() {
		SessionIdentity identity = this.offered.identity();
		return (identity != null) ? identity.term() : -1;
	}

	/**
	 * End a lost session if this node still has it, so that it gives up its locks. A
	 * reader is not allowed to, and leaves that to the node's limits.
	 */
	public void fence(Session lost, Deadline deadline) throws IOException, EngineException {
		SessionIdentity identity = lost.offered.identity();
		if (identity != null && hasReceipts() && !this.cluster.isReader()) {
			expect(Response.Empty.class, exchange(Request.fence(identity.id()), deadline));
		}
	}

	/**
	 * Return an index of the log between the session's last commit and its next.
	 */
	public long appliedIndex() {
		return this.connection.appliedIndex();
	}

	/**
	 * End the session, and ask whether it has committed after an {@link #appliedIndex}.
	 */
	public Resolution outcomeAfter(long index, Deadline deadline) {
		this.inTransaction = false;
		this.connection.close();
		return new ReceiptLookup(this.cluster).find(this.offered.identity(), index, deadline);
	}

	/**
	 * Return whether an exchange has passed its deadline.
	 */
	public boolean isOverdue() {
		return this.connection.isOverdue();
	}

	/**
	 * Return whether the node accepts {@link #reserve}.
	 */
	public boolean reservesLock() {
		return this.offered.reservesLock();
	}

	/**
	 * Send a {@link Request#reserve}, and return whether the session has a reservation.
	 */
	public boolean reserve(long token, boolean reserves, Deadline deadline) throws IOException, EngineException {
		this.token = token;
		return expect(Response.Empty.class, exchange(Request.reserve(token, reserves), deadline)).padding() != 0;
	}

	/**
	 * Return whether the node can let several transactions write.
	 */
	public boolean hasRowLocks() {
		return this.offered.hasRowLocks();
	}

	/**
	 * Return whether the node gives no generated ID twice, nor does a later leader that
	 * can say the same.
	 */
	public boolean knowsGivenIds() {
		return this.offered.knowsGivenIds();
	}

	/**
	 * Say how the next statements lock. A node without row locks is not told.
	 */
	public void lockAs(LockMode mode, Deadline deadline) throws UnsentException, EngineException {
		try {
			if (hasRowLocks() && !mode.equals(this.lockMode)) {
				expect(Response.Empty.class, exchange(mode.request(), deadline));
				this.lockMode = mode;
				this.connection.setPatient(mode.followsProgress());
			}
		}
		catch (IOException ex) {
			throw UnsentException.behind(node(), ex);
		}
	}

	/**
	 * Return the number by which the node knows the session, or 0 without receipts.
	 */
	public long id() {
		SessionIdentity identity = this.offered.identity();
		return (identity != null) ? identity.id() : 0;
	}

	/**
	 * Set whether the session has a transaction that others may wait for.
	 */
	public void setWriting(boolean writing) {
		this.connection.setWriting(writing);
	}

	/**
	 * Receive the rest of an open result, so that its statement ends on the node.
	 */
	public void bufferOpenResult() {
		this.unread.bufferOpenResult();
	}

	/**
	 * Return the token that the session presents, or 0.
	 */
	public long token() {
		return this.token;
	}

	/**
	 * Change what the node knows about this client. Other engines are not told.
	 * @param applicationName the name for operators, or {@code null}
	 * @param mayIdle whether transactions are exempt from the node's limit on idle time
	 */
	public void introduce(@Nullable String applicationName, boolean mayIdle, Deadline deadline) throws IOException {
		introduce(this.introduction.with(applicationName, mayIdle), deadline);
	}

	/**
	 * Keep the next request from waiting for the write lock beyond a time.
	 * @param until when the node shall answer that the database is locked
	 * @param deadline when to give up telling the node
	 */
	public void limitLockWait(Deadline until, Deadline deadline) throws IOException {
		introduce(this.introduction.withLockWait(until.remainingMillis()), deadline);
	}

	private void introduce(Introduction changed, Deadline deadline) throws UnsentException {
		try {
			if (changed != this.introduction && isBundledEngine()) {
				// after a failure, the next statement gets the same one
				exchange(changed.request(), deadline);
				this.introduction = changed;
			}
		}
		catch (IOException ex) {
			throw UnsentException.behind(node(), ex);
		}
	}

	/**
	 * Return the address of the node that this session is connected to.
	 */
	public NodeAddress node() {
		return this.connection.address();
	}

	Introduction introduction() {
		return this.introduction;
	}

	long nodeId() {
		return this.connection.identity().id();
	}

	/**
	 * Return whether the client has closed the connection.
	 */
	public boolean isClosed() {
		return this.connection.isClosed();
	}

	/**
	 * Return whether to replace the session: a newer leader is known, no result is open.
	 */
	public boolean isSuperseded() {
		return !this.unread.hasOpenResult() && this.cluster.isSuperseded(nodeId());
	}

	/**
	 * Return whether to check the leadership of the node before the next write, because
	 * the session was idle or a node may have failed since.
	 */
	public boolean needsLeaderCheck() {
		return needsLeaderCheck(IDLE_NANOS);
	}

	boolean needsLeaderCheck(long idleNanos) {
		return System.nanoTime() - this.lastAnswerAt > idleNanos || this.cluster.isSuspectedSince(this.lastAnswerAt);
	}

	/**
	 * Return whether a transaction is open, as far as the client knows.
	 */
	public boolean isInTransaction() {
		return this.inTransaction;
	}

	/**
	 * Send a BEGIN together with the next statement, in one round trip. The BEGIN takes
	 * no lock, the statement does. {@link #execute} omits it if the transaction is open.
	 */
	public void beginWithNext() {
		beginWithNext(BEGIN);
	}

	/**
	 * Like {@link #beginWithNext()}, with another request that begins a transaction and
	 * takes no lock.
	 */
	public void beginWithNext(Request begin) {
		this.beginsWithNext = true;
		this.begin = begin;
	}

	/**
	 * Run a statement that returns no rows. A statement that is used again is prepared.
	 * @param sql one statement without trailing whitespace, comments or semicolon
	 * @throws EngineException if the engine rejects it
	 * @throws UnsentException if nothing was sent
	 * @throws IOException if the exchange was interrupted: the statement may have been
	 * executed
	 */
	public Response.Result execute(String sql, Parameters parameters, Deadline deadline)
			throws IOException, EngineException {
		boolean begins = takeBegin();
		int id = this.statements.prepareIfUsedAgain(sql, this, deadline);
		Request request = (id >= 0) ? Request.execute(id, parameters) : Request.execute(sql, parameters);
		if (begins) {
			return pipeline(() -> deadline).execute(this.begin, request);
		}
		Response response = exchange(request, deadline);
		if (mayHaveOutdatedSchema(response)) {
			checkSchema(deadline);
			response = exchange(request, deadline);
		}
		return expect(Response.Result.class, response);
	}

	private boolean takeBegin() {
		boolean begins = this.beginsWithNext;
		this.beginsWithNext = false;
		return begins;
	}

	/**
	 * Run a statement that returns rows, as {@link #execute} runs others.
	 * @param deadlines supplies the deadline for the first rows and for each further
	 * batch
	 * @return the rows; a later request buffers those that were not read
	 * @throws EngineException if the engine rejects it
	 * @throws UnsentException if nothing was sent
	 * @throws IOException if the exchange was interrupted
	 */
	public RowStream query(String sql, Parameters parameters, Supplier<Deadline> deadlines)
			throws IOException, EngineException {
		boolean begins = takeBegin();
		Deadline deadline = deadlines.get();
		int id = this.statements.prepareIfUsedAgain(sql, this, deadline);
		Request request = (id >= 0) ? Request.query(id, parameters) : Request.query(sql, parameters);
		if (begins) {
			return beginAndQuery(request, deadlines);
		}
		this.unread.settle(deadline);
		Response response = this.connection.exchange(request, deadline);
		this.lastAnswerAt = System.nanoTime();
		if (mayHaveOutdatedSchema(response)) {
			checkSchema(deadline);
			response = exchange(request, deadline);
		}
		return stream(response, deadlines);
	}

	private RowStream beginAndQuery(Request query, Supplier<Deadline> deadlines) throws IOException, EngineException {
		try {
			return pipeline(deadlines).read(List.of(this.begin, query), 0);
		}
		catch (EngineException ex) {
			if (!this.inTransaction || !SchemaCheck.mayBeOutdated(ex.code(), String.valueOf(ex.getMessage()))) {
				throw ex;
			}
			return pipeline(deadlines).readWithSchemaCheck(null, query);
		}
	}

	/**
	 * Return whether a result has the columns of the schema under which its statement has
	 * run. Older engines send the names before they notice a change of the schema.
	 */
	boolean sendsCurrentNames() {
		return hasForms();
	}

	/**
	 * Run a statement with {@code *}, whose columns depend on the schema. Unless the node
	 * {@linkplain #sendsCurrentNames notices a change in time}, it is never prepared, and
	 * a {@link SchemaCheck} is sent first. For a write that takes a round trip, because
	 * it must not be executed if the check fails.
	 * @param writes whether the statement writes, as with {@code RETURNING *}
	 * @see #query
	 */
	public RowStream queryWithStar(String sql, boolean writes, Parameters parameters, Supplier<Deadline> deadlines)
			throws IOException, EngineException {
		if (sendsCurrentNames()) {
			return query(sql, parameters, deadlines);
		}
		if (!writes) {
			return queryAfterSchemaCheck(sql, parameters, deadlines);
		}
		Deadline deadline = deadlines.get();
		checkSchema(deadline);
		return stream(exchange(Request.query(sql, parameters), deadline), deadlines);
	}

	/**
	 * Run a query that is compiled for the current schema, and never prepared. A
	 * {@link SchemaCheck} is sent first, in the same round trip and snapshot. An EXPLAIN
	 * needs this, because the engine never compiles one again.
	 * @see #query
	 */
	public RowStream queryAfterSchemaCheck(String sql, Parameters parameters, Supplier<Deadline> deadlines)
			throws IOException, EngineException {
		return pipeline(deadlines).readWithSchemaCheck(takeBegin() ? this.begin : null, Request.query(sql, parameters));
	}

	/**
	 * Begin a transaction with a write that returns rows, in one round trip. If only the
	 * BEGIN fails, the write commits by itself.
	 * @param star whether its columns {@linkplain #queryWithStar depend on the schema}
	 */
	public RowStream beginWithReturning(String sql, boolean star, Parameters parameters, Supplier<Deadline> deadlines)
			throws IOException, EngineException {
		return pipeline(deadlines).write(sql, star, parameters);
	}

	/**
	 * Run the first write of a transaction, which returns rows.
	 * @param begin sent first, in a round trip of its own, unless the transaction is open
	 * @param star whether its columns {@linkplain #queryWithStar depend on the schema}
	 */
	public RowStream queryAfterBegin(String begin, String sql, boolean star, Parameters parameters,
			Supplier<Deadline> deadlines) throws IOException, EngineException {
		return pipeline(deadlines).writeAfter(begin, sql, star, parameters);
	}

	Pipeline pipeline(Supplier<Deadline> deadlines) {
		return new Pipeline(this, this.unread, deadlines);
	}

	void setInTransaction(boolean inTransaction) {
		this.inTransaction = inTransaction;
	}

	RowStream stream(Response response, Supplier<Deadline> deadlines) throws IOException, EngineException {
		RowStream stream = new RowStream(this, expect(RowBatch.class, response), deadlines);
		this.unread.opened(stream);
		return stream;
	}

	/**
	 * Begin a transaction in a separate round trip.
	 * @throws EngineException if the engine rejects it; no transaction is open then
	 */
	public void begin(String sql, Deadline deadline) throws IOException, EngineException {
		expect(Response.Result.class, exchange(Request.execute(sql, Parameters.NONE), deadline));
		this.inTransaction = true;
	}

	/**
	 * Run DDL statements in the open transaction. If one fails, the earlier ones have
	 * been executed.
	 * @param sql the statements, separated by semicolons
	 */
	public void define(String sql, Deadline deadline) throws IOException, EngineException {
		expect(Response.Result.class, exchange(Request.execute(sql, Parameters.NONE), deadline));
	}

	/**
	 * Commit the open transaction.
	 * @throws EngineException if the engine rejects it
	 * @throws UnsentException if nothing was sent
	 * @throws IOException if the exchange was interrupted: the transaction may have been
	 * committed
	 */
	public void commit(Deadline deadline) throws IOException, EngineException {
		this.unread.postpone(null);
		this.unread.settle(deadline);
		try (NodeConnection.Committing committing = committing()) {
			expect(Response.Result.class, exchange(COMMIT, deadline));
		}
		this.inTransaction = false;
	}

	/**
	 * Begin exchanges that may commit, as {@link NodeConnection#committing} does.
	 */
	public NodeConnection.Committing committing() {
		return this.connection.committing();
	}

	/**
	 * Let a log learn for how long this session holds the write lock.
	 */
	public void reportTo(LongWriteLog longWrites) {
		this.connection.setLongWrites(longWrites);
	}

	NodeConnection connection() {
		return this.connection;
	}

	/**
	 * Roll back the open transaction.
	 */
	public void rollback(Deadline deadline) throws IOException, EngineException {
		this.inTransaction = false;
		this.unread.postpone(null);
		expect(Response.Result.class, exchange(ROLLBACK, deadline));
	}

	/**
	 * End a read-only transaction without waiting for the response. It is received before
	 * the next one. If it is a failure, the session is then closed.
	 */
	public void endReading(Deadline deadline) throws IOException {
		this.inTransaction = false;
		this.unread.settle(deadline);
		this.connection.append(COMMIT);
		this.connection.send(deadline);
		this.unread.addUnclaimed(1);
	}

	/**
	 * Run a prepared statement with several sets of values. Several requests are sent
	 * before their responses are received.
	 * @param sql the statement, which returns no rows
	 * @return the outcome of each execution, in order, up to a value that can't be
	 * encoded; a failure does not stop the batch
	 * @throws EngineException if the statement can't be prepared
	 * @throws IOException if the exchange was interrupted: some executions may have
	 * succeeded
	 */
	public List<Response> executeBatch(String sql, List<Parameters> batch, Deadline deadline)
			throws IOException, EngineException {
		int id = this.statements.prepare(sql, this, deadline);
		this.unread.settle(deadline);
		List<Response> outcomes = new BatchExchange(this.connection).run(id, batch, deadline);
		this.lastAnswerAt = System.nanoTime();
		return outcomes;
	}

	/**
	 * Run writes of a transaction in one round trip, as {@link JoinedWrites} does.
	 */
	public List<Response.Result> executeTogether(List<Write> writes, Supplier<Deadline> deadlines)
			throws IOException, EngineException {
		JoinedWrites joined = new JoinedWrites(this, this.introduction, this.unread, deadlines);
		List<Response.Result> results = joined.run(takeBegin() ? this.begin : null, writes);
		this.inTransaction |= !results.isEmpty();
		return results;
	}

	/**
	 * Ask the node whether it is still the leader, in one round trip.
	 */
	public boolean isLeader(Deadline deadline) throws IOException, EngineException {
		Response.Leader leader = expect(Response.Leader.class, exchange(Request.leader(), deadline));
		return leader.isKnown() && leader.id() == nodeId();
	}

	/**
	 * Return the texts that this session has prepared or run, least recently used first.
	 */
	public List<String> statements() {
		return this.statements.statements();
	}

	/**
	 * Prepare the given statements on their next use, because the previous session has
	 * run them.
	 */
	public void prepareOnNextUse(List<String> used) {
		used.forEach(this.statements::isUsedAgain);
	}

	StatementCache preparedStatements() {
		return this.statements;
	}

	/**
	 * Send one request and wait for its response.
	 */
	Response exchange(Request request, Deadline deadline) throws IOException {
		this.unread.settle(deadline);
		Response response = this.connection.exchange(request, deadline);
		this.lastAnswerAt = System.nanoTime();
		return response;
	}

	Response receive(Deadline deadline) throws IOException {
		Response response = this.connection.receive(deadline);
		this.lastAnswerAt = System.nanoTime();
		return response;
	}

	/**
	 * Return whether the engine may have rejected a statement because its copy of the
	 * schema is outdated.
	 */
	static boolean mayHaveOutdatedSchema(Response response) {
		return response instanceof Response.Failure failure
				&& SchemaCheck.mayBeOutdated(failure.code(), failure.message());
	}

	void checkSchema(Deadline deadline) throws IOException, EngineException {
		stream(exchange(SchemaCheck.request(), deadline), () -> deadline).close();
	}

	<T extends Response> T expect(Class<T> type, Response response) throws IOException, EngineException {
		if (type.isInstance(response)) {
			return type.cast(response);
		}
		if (response instanceof Response.Failure failure) {
			throw failed(failure);
		}
		throw this.connection.unexpected(response, type);
	}

	EngineException failed(Response.Failure failure) {
		EngineException exception = new EngineException(LockHolders.name(failure, this.connection));
		if (exception.kind() == FailureKind.NOT_LEADER) {
			this.cluster.suspect(node());
		}
		if (exception.kind().isDeliberate() && !this.inTransaction) {
			// all further statements would fail, also if this failure is never reported
			this.connection.close();
		}
		return exception;
	}

	/**
	 * Wait for the next batch of an open result.
	 */
	RowBatch receiveFollowing(RowBatch previous, Deadline deadline) throws IOException, EngineException {
		Response response = this.connection.receiveFollowing(previous, deadline);
		this.lastAnswerAt = System.nanoTime();
		return expect(RowBatch.class, response);
	}

	/**
	 * Keep the last response valid when the next one is received.
	 */
	void leaveBuffer() {
		this.connection.leaveBuffer();
	}

	int maxBufferedResult() {
		return this.cluster.options().maxBufferedResult();
	}

	void finished(RowStream stream) {
		this.unread.finished(stream);
	}

	/**
	 * Close the connection after receiving the outstanding responses. Only called by the
	 * thread that uses the session.
	 * @param deadline when to close the connection regardless of outstanding responses
	 */
	public void end(Deadline deadline) {
		this.unread.end(deadline);
	}

	/**
	 * Close the connection. The server rolls back an open transaction. The bundled engine
	 * also ends a running statement, and still tells the outcome of one that commits.
	 */
	@Override
	public void close() {
		this.connection.cancel();
	}

}
