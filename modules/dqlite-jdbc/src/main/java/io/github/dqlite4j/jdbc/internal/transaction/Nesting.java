package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.suspension.Aside;
import io.github.dqlite4j.jdbc.internal.replay.suspension.ReservedKeys;
import io.github.dqlite4j.jdbc.internal.session.RowCounters;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.session.Writers;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the transaction of a connection step aside when its thread writes on another
 * connection, which would wait for it forever. Meanwhile, its {@link Reservation} keeps
 * all other threads and processes from writing.
 */
public final class Nesting {

	private static final Logger logger = LoggerFactory.getLogger(Nesting.class);

	private static final Map<Cluster, Writers<Transaction>> writersOfClusters = Collections
		.synchronizedMap(new WeakHashMap<>());

	private final SessionHolder sessions;

	private final Transaction transaction;

	private final RowCounters counters;

	private final Lock connectionLock;

	private final Reservation reservation;

	/**
	 * Tells the {@link Writers} that it no longer has the write permit.
	 */
	private volatile @Nullable Runnable permit;

	/**
	 * Tells the {@link Writers} that it is no longer aside.
	 */
	private volatile @Nullable Runnable suspension;

	private volatile @Nullable Aside aside;

	private boolean forbidden;

	private volatile boolean advisoryLock;

	/**
	 * Whether the node knows the keys of all its advisory locks.
	 */
	private volatile boolean namesKeys = true;

	/**
	 * Why the transaction was lost while it was aside. Its next use reports that.
	 */
	private @Nullable SQLException loss;

	/**
	 * Why its session was lost with it. Others may then have written, so its inner
	 * transactions must not write.
	 */
	private volatile @Nullable Exception exposure;

	Nesting(SessionHolder sessions, Transaction transaction, RowCounters counters, Lock connectionLock) {
		this.sessions = sessions;
		this.transaction = transaction;
		this.counters = counters;
		this.connectionLock = connectionLock;
		this.reservation = new Reservation(sessions);
	}

	/**
	 * Return the transactions of the current thread that are aside.
	 */
	private List<Nesting> outerOnes() {
		List<Transaction> aside = writers().suspended();
		return aside.isEmpty() ? List.of() : aside.stream().map(Transaction::nesting).toList();
	}

	/**
	 * Note that the current thread has got the write permit for the transaction.
	 */
	void permitted() {
		if (this.transaction.rowLocks().isParkable()) {
			this.transaction.rowLocks().joined(writers().permitParkable(this.transaction));
		}
		else {
			this.permit = writers().permit(this.transaction);
		}
	}

	/**
	 * Return whether another transaction of the thread has the write permit or is aside.
	 */
	boolean isInner() {
		Transaction writer = writers().permitted();
		return writer != null && writer != this.transaction || !outerOnes().isEmpty()
				|| this.transaction.rowLocks().isInner();
	}

	public void tookAdvisoryLock(SqlStatement statement) {
		this.advisoryLock = true;
		this.namesKeys = this.namesKeys && this.transaction.rowLocks().locksByKey(statement);
	}

	void forgetAdvisoryLocks() {
		this.advisoryLock = false;
		this.namesKeys = true;
	}

	/**
	 * Refuse an advisory lock while another transaction of the thread has one, unless the
	 * node can compare their keys. Otherwise both would hold what may be the same key.
	 */
	public void checkAdvisoryLock(SqlStatement statement) throws SQLException {
		if (this.forbidden || !statement.has(SqlStatement.Trait.ADVISORY_LOCK)) {
			return;
		}
		Stream<Transaction> others = Stream.concat(Stream.ofNullable(writers().permitted()),
				Stream.concat(writers().suspended().stream(), writers().parkable().stream()));
		if (others.anyMatch((other) -> other != this.transaction && other.isUsable() && other.nesting().advisoryLock
				&& !(other.nesting().namesKeys && statement.has(SqlStatement.Trait.NAMES_LOCKS)))) {
			throw SqlExceptions
				.state("Can't take an advisory lock: this thread already holds one on another connection, "
						+ "whose transaction is suspended (REQUIRES_NEW) or was not ended. That lock covers all keys, "
						+ "so remove this call, or end that transaction first", SqlState.ACTIVE_SQL_TRANSACTION);
		}
	}

	void forbid() {
		this.forbidden = true;
	}

	void released() {
		Runnable former = this.permit;
		this.permit = null;
		if (former != null) {
			former.run();
		}
	}

	/**
	 * Note that the transaction is no longer aside.
	 */
	void ended() {
		this.loss = null;
		this.aside = null;
		if (this.suspension != null) {
			forget();
		}
		this.reservation.release();
	}

	/**
	 * Keep inner transactions from writing, because this one was lost and the application
	 * does not know.
	 */
	void lostInSilence(Exception cause) {
		if (this.suspension == null) {
			register();
		}
		this.exposure = cause;
	}

	private void suspend() {
		register();
		this.transaction.recording().refuseReplay(Refusal.OTHER_CONNECTION, "it has had an inner transaction");
		this.transaction.steppedAside();
	}

	private void register() {
		this.suspension = writers().suspend(this.transaction);
	}

	/**
	 * Let the writes of the thread no longer depend on this transaction.
	 */
	void forget() {
		Runnable former = this.suspension;
		this.suspension = null;
		this.exposure = null;
		if (former != null) {
			former.run();
		}
	}

	/**
	 * Let the session use the reservation of its thread, and no other: a pool may have
	 * lent the connection to an inner transaction before.
	 */
	public void presentToken(Deadline deadline) {
		this.sessions.present(token(), deadline);
	}

	private long token() {
		long token = this.reservation.token();
		for (Nesting outer : outerOnes()) {
			token = (token != 0) ? token : outer.reservation.token();
		}
		return token;
	}

	/**
	 * Return an INSERT that generates none of the keys of the transactions that are
	 * aside.
	 */
	public String avoidReservedKeys(String sql) {
		List<Nesting> outers = outerOnes();
		return outers.isEmpty() ? sql : ReservedKeys
			.avoid(outers.stream().map((outer) -> outer.aside).filter(Objects::nonNull).map(Aside::keys).toList(), sql);
	}

	/**
	 * Prepare to write: choose how to lock, and let another transaction of this thread
	 * step aside, if it has the whole lock.
	 * @param deadline when to give up
	 * @throws SQLException if that is impossible, and both transactions go on; or if an
	 * outer transaction has lost its lock
	 */
	public void makeRoom(Deadline deadline) throws SQLException {
		Transaction writer = writers().permitted();
		if (!this.transaction.isAside()) {
			this.transaction.rowLocks()
				.choose(writers().parkable(), !this.forbidden, writer != null || !outerOnes().isEmpty(), deadline);
		}
		Nesting holder = (writer != null) ? writer.nesting() : null;
		Nesting leaving = (holder == this || this.forbidden) ? null : holder;
		String refusal = (leaving != null) ? leaving.stepAside(deadline) : null;
		if (refusal != null) {
			throw SqlExceptions.state("Can't begin a second write transaction: this thread already has a write "
					+ "transaction on another connection, which is suspended (REQUIRES_NEW) or was not ended. It can't "
					+ "step aside, because " + refusal + ". Use one transaction for both, or start the second one "
					+ "before the first has written or after it has ended", SqlState.ACTIVE_SQL_TRANSACTION);
		}
		for (Nesting outer : outerOnes()) {
			if (outer != this && outer != leaving) {
				outer.confirm(deadline);
			}
			requireProtectedBy(outer);
		}
		presentToken(deadline);
		if (leaving != null && this.transaction.isBegun()) {
			// reserving keys was a commit, which has outdated the snapshot: read again
			stepAside(deadline);
		}
	}

	private void requireProtectedBy(Nesting outer) throws SQLException {
		Exception cause = outer.exposure;
		if (cause == null) {
			return;
		}
		if (FailureKind.of(cause) == FailureKind.ENDED_BY_NODE) {
			// a forgotten transaction must not keep its thread from writing for ever
			outer.forget();
		}
		SQLException failure = SqlExceptions.restart("nothing was executed, because an outer transaction of this "
				+ "thread, which is suspended (REQUIRES_NEW) or was not ended, has lost its lock, as it does in a failover. "
				+ "Roll that one back and repeat it", cause);
		throw this.transaction.isActive() ? this.transaction.broken(failure) : failure;
	}

	/**
	 * Find out whether a transaction that is aside still has its reservation.
	 */
	private void confirm(Deadline deadline) {
		if (!this.connectionLock.tryLock()) {
			return;
		}
		try {
			this.reservation.confirm(deadline);
		}
		catch (EngineException | IOException ex) {
			this.loss = restart(ex);
			expose(ex);
		}
		finally {
			this.connectionLock.unlock();
		}
	}

	private void expose(Exception cause) {
		this.exposure = cause;
		this.sessions.discard();
		this.reservation.release();
	}

	/**
	 * Give up the write lock.
	 * @return why that is impossible, or {@code null}
	 */
	private @Nullable String stepAside(Deadline deadline) {
		if (!this.connectionLock.tryLock()) {
			return "another thread is using its connection";
		}
		try {
			Session session = this.sessions.current();
			if (!this.transaction.isBegun()) {
				this.transaction.releaseUnlessBegun();
				return null;
			}
			if (!this.transaction.isUsable()) {
				this.transaction.rollback().abandon(deadline);
				return null;
			}
			if (session == null) {
				leaveLost(new IOException("its connection is closed"), deadline);
				return null;
			}
			return leave(exchanges(session, deadline), deadline);
		}
		finally {
			this.connectionLock.unlock();
		}
	}

	private @Nullable String leave(Exchanges exchanges, Deadline deadline) {
		String refusal = this.transaction.recording().refusal();
		if (refusal != null) {
			return refusal;
		}
		if (!exchanges.session().reservesLock()) {
			return "the engine at " + exchanges.session().node() + " can't keep other clients from writing meanwhile, "
					+ "so that updates could be lost or made twice. The bundled engine can";
		}
		try {
			if (this.transaction.rowLocks().widenTables()) {
				this.transaction.rowLocks().present(exchanges.session(), deadline);
			}
			// this also receives the rest of an open result, and waits for the whole lock
			RowCounters.Values values = this.counters.read(exchanges);
			refusal = tryToLeave(exchanges);
			this.counters.restore(values, exchanges);
			if (refusal == null) {
				suspend();
				logger.debug("A transaction has stepped aside for another one of its thread");
			}
			return refusal;
		}
		catch (NotRepeatableException | EngineException | IOException | RuntimeException ex) {
			leaveLost(ex, deadline);
			return null;
		}
		finally {
			if (this.aside != null && !this.transaction.isAside()) {
				loseHalfDone(deadline);
			}
		}
	}

	private @Nullable String tryToLeave(Exchanges exchanges)
			throws NotRepeatableException, EngineException, IOException {
		Aside prepared;
		try {
			prepared = new Aside(this.transaction.recording(), exchanges, RowCounters::answer);
		}
		catch (NotRepeatableException ex) {
			return ex.getMessage();
		}
		catch (EngineException ex) {
			if (ex.kind() != FailureKind.STATEMENT) {
				throw ex;
			}
			return "its statements can't be examined: " + ex.getMessage();
		}
		this.aside = prepared;
		this.reservation.take(exchanges.session(), token(), exchanges.deadlines().get());
		prepared.leave(exchanges);
		return null;
	}

	/**
	 * The transaction keeps a reservation until the application knows of the loss, since
	 * the inner ones still rely on its lock.
	 */
	private void leaveLost(Exception cause, Deadline deadline) {
		this.aside = null;
		this.loss = restart(cause);
		Session session = this.sessions.current();
		boolean covered = session != null && this.reservation.token() != 0;
		Exception exposed = (covered && keepsSession(cause)) ? this.transaction.rollback().undo(deadline) : cause;
		if (exposed != null) {
			expose(exposed);
		}
		suspend();
	}

	/**
	 * Reject a transaction that was lost while it was aside.
	 */
	public void requireNotLost(Deadline deadline) throws SQLException {
		confirm(deadline);
		if (this.loss != null) {
			throw this.loss;
		}
	}

	/**
	 * Repeat the transaction, which has begun again with the write lock.
	 * @throws SQLException if it does not have the same effect; it is rolled back then
	 */
	public void resume(Deadline deadline) throws SQLException {
		Session session = this.sessions.current();
		Aside left = this.aside;
		if (session == null || left == null) {
			throw lose(new IOException("its connection is closed"), deadline);
		}
		try {
			Exchanges exchanges = exchanges(session, deadline);
			RowCounters.Values values = this.counters.read(exchanges);
			Long rowid = left.resume(exchanges, this.reservation.token() != 0);
			this.counters.restore((rowid != null) ? values.withRowid(rowid) : values, exchanges);
			ended();
		}
		catch (NotRepeatableException | EngineException | IOException | RuntimeException ex) {
			SQLException failure = lose(ex, deadline);
			throw (this.sessions.isCancelled() || deadline.isOver())
					? SqlExceptions
						.timedOut("The transaction was rolled back because a statement timed out or was cancelled", ex)
					: failure;
		}
		finally {
			if (this.aside != null) {
				loseHalfDone(deadline);
			}
		}
	}

	/**
	 * After an {@link Error}, a part of the transaction must not be committed.
	 */
	private void loseHalfDone(Deadline deadline) {
		lose(new IOException("an error has interrupted its repetition"), deadline);
	}

	private Exchanges exchanges(Session session, Deadline deadline) {
		return new Exchanges(session, () -> this.sessions.timeouts().ofExchange(deadline));
	}

	private SQLException lose(Exception cause, Deadline deadline) {
		if (!keepsSession(cause)) {
			this.sessions.discard();
		}
		this.transaction.rollback().abandon(deadline);
		return this.transaction.broken(restart(cause));
	}

	private static boolean keepsSession(Exception cause) {
		return cause instanceof NotRepeatableException
				|| cause instanceof EngineException ex && !ex.kind().endsSession();
	}

	private SQLException restart(Exception cause) {
		this.transaction.failover().lostWhileAside(cause);
		String why = (cause instanceof EngineException ex && ex.kind().isLossOfLeader())
				? ", because the leader has changed meanwhile, which has ended its lock. The node said" : "";
		return SqlExceptions.restart(
				"it has stepped aside for another transaction of its thread (REQUIRES_NEW), and can't go on" + why,
				cause);
	}

	Writers<Transaction> writers() {
		return writersOfClusters.computeIfAbsent(this.sessions.cluster(), (cluster) -> new Writers<>());
	}

}
