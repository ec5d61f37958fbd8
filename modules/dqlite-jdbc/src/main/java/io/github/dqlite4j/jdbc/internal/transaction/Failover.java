package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Objects;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.replay.failover.FailoverReplay;
import io.github.dqlite4j.jdbc.internal.session.Backoff;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Continues the transaction of a connection on a new session after its leader or its
 * connection was lost. The caller knows that the transaction was not committed.
 * <p>
 * Equal results are not always enough, because the write lock was free in between. A
 * transaction may lock a row that never changes, and then read a counter on another
 * connection. Its {@link FailoverReplay} would succeed, and write a stale counter back.
 * So it is refused after a lock, and after its thread has used another connection.
 */
final class Failover {

	private static final Logger logger = LoggerFactory.getLogger(Failover.class);

	private final SessionHolder sessions;

	private final Transaction transaction;

	/**
	 * The session in which the transaction is or was open.
	 */
	private @Nullable Session session;

	/**
	 * Whether a connection of the transaction has broken. It may have crashed that node,
	 * and must not be carried to a third one.
	 */
	private boolean hasBroken;

	/**
	 * Whether its commit was refused at the quota, so that a replay makes room first.
	 */
	private boolean needsRoom;

	private @Nullable String refusal;

	private @Nullable Session lastLost;

	private FailoverReplay.KeyListener keyListener = (before, now) -> {
	};

	Failover(SessionHolder sessions, Transaction transaction) {
		this.sessions = sessions;
		this.transaction = transaction;
	}

	void onMovedKeys(FailoverReplay.KeyListener listener) {
		this.keyListener = listener;
	}

	/**
	 * Note that the transaction has begun on the node.
	 */
	void begun(Session session) {
		this.session = session;
		this.hasBroken = false;
		this.needsRoom = false;
		this.refusal = null;
		this.sessions.threadUse().reset();
	}

	/**
	 * Replay the transaction.
	 * @param loss why its session is lost
	 * @param backoff limits the wait for a leader
	 * @return whether it is open again; if not, the connection has no session
	 */
	boolean replay(Exception loss, Backoff backoff, Deadline deadline) {
		this.sessions.discard();
		Session lost = this.session;
		if (lost == null || !this.transaction.isUsable() || !isAccident(loss, deadline)) {
			return false;
		}
		boolean replayed = false;
		try {
			replayOnNextLeader(prepare(lost, true), loss, backoff, deadline);
			replayed = true;
			this.sessions.cluster().failovers().replayed();
			logger.debug("A transaction was replayed after the loss of {}: {}", lost.node(), loss.getMessage());
		}
		catch (NotRepeatableException ex) {
			refused(ex.refusal(), ex.getMessage());
		}
		finally {
			if (!replayed) {
				// a part of the transaction must never be committed
				this.sessions.discard();
			}
		}
		return replayed;
	}

	/**
	 * Replay a transaction whose commit was refused at the quota, if {@link EventRoom}
	 * can help it. The refusal has freed the write lock, so the rules of a failover
	 * apply.
	 * @return whether it is open again
	 */
	boolean replayWithRoom(Backoff backoff, Deadline deadline) {
		if (this.session == null || this.needsRoom) {
			return false;
		}
		boolean replayed = false;
		try {
			FailoverReplay replay = prepare(this.session, true);
			if (replay.addsOnlyEvents()) {
				this.needsRoom = true;
				this.sessions.discard();
				replayed = attempt(replay, backoff, deadline);
			}
		}
		catch (NotRepeatableException | SQLException ex) {
			logger.debug("A transaction at the quota was not replayed: {}", ex.getMessage());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			if (this.needsRoom && !replayed) {
				// a part of the transaction must never be committed
				this.sessions.discard();
			}
		}
		return replayed;
	}

	/**
	 * Replay a transaction whose first write was refused for its old snapshot, if the
	 * leader has written statistics since. An application with one writer expects no such
	 * conflict.
	 * @return whether it is open again; if not, it can only be rolled back
	 */
	boolean replayAfterStatistics(Backoff backoff, Deadline deadline) {
		Session stale = this.session;
		if (stale == null || stale != this.sessions.current() || !this.transaction.isUsable()) {
			return false;
		}
		boolean keepsSession = true;
		try {
			FailoverReplay replay = prepare(stale, false);
			keepsSession = false;
			if (!hasNewStatistics(stale, this.sessions.timeouts().ofExchange(deadline))) {
				keepsSession = true;
				return false;
			}
			this.sessions.discard();
			keepsSession = attempt(replay, backoff, deadline);
			return keepsSession;
		}
		catch (NotRepeatableException | SQLException | IOException | EngineException ex) {
			logger.debug("A transaction with an old snapshot was not replayed: {}", ex.getMessage());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			if (!keepsSession) {
				this.sessions.discard();
			}
		}
		return false;
	}

	/**
	 * This replaces the transaction of the session by an empty one.
	 */
	private static boolean hasNewStatistics(Session stale, Deadline deadline) throws IOException, EngineException {
		long before = schemaVersion(stale, deadline);
		stale.rollback(deadline);
		long now = schemaVersion(stale, deadline);
		stale.begin(Recording.START_SQL, deadline);
		return now != before && (now - before) % Parameters.SCHEMA_MARKS == 0;
	}

	private static long schemaVersion(Session session, Deadline deadline) throws IOException, EngineException {
		try (RowStream rows = session.query("PRAGMA schema_version", Parameters.NONE, () -> deadline)) {
			return rows.next() ? rows.row().getLong(0) : 0;
		}
	}

	/**
	 * Note that the session was lost in the middle of a result.
	 */
	void lostWithResult(Exception loss) {
		if (this.transaction.isBegun() && this.transaction.isUsable() && isAccident(loss, Deadline.NEVER)) {
			refused(Refusal.OPEN_RESULT, "one of its results has arrived only in part");
		}
	}

	/**
	 * Count the failure of a transaction that has stepped aside, if a failover is its
	 * cause.
	 */
	void lostWhileAside(Exception loss) {
		if ((loss instanceof IOException || loss instanceof EngineException) && isAccident(loss, Deadline.NEVER)) {
			refused(Refusal.OTHER_CONNECTION, null);
		}
	}

	private void refused(Refusal reason, @Nullable String clause) {
		this.sessions.cluster().failovers().replayRefused(reason);
		this.refusal = clause;
		this.lastLost = this.session;
	}

	@Nullable Session lastLost() {
		return this.lastLost;
	}

	/**
	 * Add to the failure of a transaction why it was not replayed.
	 */
	SQLException explain(SQLException failure) {
		String clause = this.refusal;
		this.refusal = null;
		return (clause != null && failure instanceof SQLTransactionRollbackException)
				? new SQLTransactionRollbackException(failure.getMessage() + ". It was not replayed, because " + clause,
						failure.getSQLState(), failure.getErrorCode(), failure.getCause())
				: failure;
	}

	/**
	 * Return whether neither the application nor the node has wanted the session to end.
	 */
	private boolean isAccident(Exception loss, Deadline deadline) {
		FailureKind kind = FailureKind.of(loss);
		return kind.endsSession() && !kind.isDeliberate() && kind != FailureKind.MALFORMED_RESPONSE
				&& !this.sessions.isGivenUp(loss, deadline) && !this.sessions.wasClosedByCancel()
				&& !this.sessions.isClosed();
	}

	private FailoverReplay prepare(Session lost, boolean mayHaveLocked) throws NotRepeatableException {
		ConnectionOptions options = this.sessions.cluster().options();
		if (!options.replay()) {
			throw new NotRepeatableException(Refusal.DISABLED, "the connection has replay=false");
		}
		requireEngine(lost);
		if (mayHaveLocked && this.sessions.threadUse().hasUsedOtherConnection()
				&& !this.transaction.recording().ignoresQueries()) {
			throw new NotRepeatableException(Refusal.OTHER_CONNECTION,
					"its thread has used another connection meanwhile");
		}
		if (this.transaction.nesting().isInner()) {
			throw new NotRepeatableException(Refusal.OTHER_CONNECTION, "it runs inside another transaction");
		}
		if (this.sessions.state().hasTemporaryTables()) {
			throw new NotRepeatableException(Refusal.TEMPORARY_TABLES, "its session had temporary tables");
		}
		if (this.sessions.state().mayDeferForeignKeys()) {
			throw new NotRepeatableException(Refusal.DDL, "its session has deferred foreign keys");
		}
		FailoverReplay replay = new FailoverReplay(this.transaction.recording(),
				this.transaction.rowLocks().isParkable(), lost.knowsGivenIds());
		// last, so that the option is only advised where it would help
		if (mayHaveLocked && this.transaction.recording().hasExplicitLock() && !options.replayLocked()) {
			throw new NotRepeatableException(Refusal.LOCK, "it has taken a lock, which was free in between. "
					+ "If your locks only guard what their own transactions read, set replayLocked=true");
		}
		return replay;
	}

	private static void requireEngine(Session session) throws NotRepeatableException {
		if (!session.hasReceipts()) {
			throw new NotRepeatableException(Refusal.ENGINE,
					"the node at " + session.node() + " does not run the bundled engine of this release");
		}
	}

	private void replayOnNextLeader(FailoverReplay replay, Exception loss, Backoff backoff, Deadline deadline)
			throws NotRepeatableException {
		countLoss(loss);
		try {
			while (backoff.awaitLeader()) {
				if (attempt(replay, backoff, deadline)) {
					return;
				}
			}
			throw new NotRepeatableException(Refusal.UNAVAILABLE, "no leader has accepted it in time");
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new NotRepeatableException(Refusal.UNAVAILABLE, "its thread was interrupted");
		}
		catch (SQLException ex) {
			throw new NotRepeatableException(Refusal.UNAVAILABLE, "it has got no new session: " + ex.getMessage());
		}
	}

	/**
	 * A node that answers that it no longer leads has not crashed, so that does not
	 * count.
	 */
	private void countLoss(Exception loss) throws NotRepeatableException {
		if (loss instanceof IOException) {
			if (this.hasBroken) {
				throw new NotRepeatableException(Refusal.SECOND_FAILURE,
						"its connection has broken for the second time");
			}
			this.hasBroken = true;
		}
	}

	/**
	 * Replay on one new session.
	 * @return {@code false} if that is lost too
	 */
	private boolean attempt(FailoverReplay replay, Backoff backoff, Deadline deadline)
			throws SQLException, NotRepeatableException, InterruptedException {
		Session next = this.sessions.session(backoff.leader());
		requireEngine(next);
		boolean begun = false;
		try {
			begin(next, backoff, deadline);
			begun = true;
			if (this.needsRoom) {
				EventRoom.make(this.sessions.cluster(), next, this.sessions.timeouts().ofExchange(deadline));
			}
			replay.run(new Exchanges(next, () -> this.sessions.timeouts().ofExchange(deadline)), (before, now) -> {
				this.sessions.counters().moved(before, now);
				this.keyListener.moved(before, now);
			});
			this.transaction.updateFrom(next);
			return true;
		}
		catch (EngineException | IOException ex) {
			this.sessions.discard();
			if (!isAccident(ex, deadline)) {
				throw new NotRepeatableException(Refusal.UNAVAILABLE, "the attempt has failed: " + ex.getMessage());
			}
			if (begun) {
				countLoss(ex);
			}
			return false;
		}
	}

	private void begin(Session next, Backoff backoff, Deadline deadline)
			throws IOException, EngineException, InterruptedException {
		Deadline busy = this.sessions.timeouts().ofLockWait(deadline);
		if (this.transaction.hasPermit()) {
			// a leader that has not noticed the loss still keeps the lock for the old
			// session
			next.fence(Objects.requireNonNull(this.session), this.sessions.timeouts().ofExchange(deadline));
		}
		this.session = next;
		this.transaction.rowLocks().widenTables();
		this.transaction.clock().present(next, true);
		while (true) {
			try {
				next.limitLockWait(busy, this.sessions.timeouts().ofExchange(deadline));
				this.transaction.rowLocks().present(next, deadline);
				Beginning.begin(this.transaction, next, this.sessions.timeouts().ofExchange(deadline));
				return;
			}
			catch (EngineException ex) {
				if (ex.kind() != FailureKind.BUSY || !backoff.awaitLock(busy)) {
					throw ex;
				}
			}
		}
	}

}
