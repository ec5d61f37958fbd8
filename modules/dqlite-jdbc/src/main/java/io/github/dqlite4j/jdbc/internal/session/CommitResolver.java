package io.github.dqlite4j.jdbc.internal.session;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.Resolution;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.UnsentException;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Response;

/**
 * Runs an exchange that commits. If its response is lost, this discards the session and
 * asks the leader for the receipt, so that {@code Retry} sees one of three things:
 * <ul>
 * <li>the result, if the commit was applied;
 * <li>a failure that {@linkplain FailureKind#isNotExecuted() was not executed}, if it
 * never will be;
 * <li>otherwise the original kind of failure, with the reason why nobody can tell.
 * </ul>
 */
public final class CommitResolver {

	private static final int SQLITE_TOOBIG = 18;

	private static final int SQLITE_IOERR_NOT_LEADER = 10250;

	private final SessionHolder sessions;

	private final FatalStatements fatal;

	public CommitResolver(SessionHolder sessions, FatalStatements fatal) {
		this.sessions = sessions;
		this.fatal = fatal;
	}

	/**
	 * Return the exchange that commits the open transaction.
	 */
	public Exchange<Boolean> commit(Deadline deadline) {
		return resolving(deadline, (session) -> {
			session.commit(this.sessions.timeouts().ofExchange(deadline));
			return true;
		}, (receipt) -> true);
	}

	/**
	 * Wrap an exchange that commits at most once.
	 * @param applied takes the place of the rest of the exchange if there is a receipt
	 */
	public <T> Exchange<T> resolving(Deadline deadline, Exchange<T> exchange, FromReceipt<T> applied) {
		return (session) -> {
			long before = session.appliedIndex();
			try (NodeConnection.Committing committing = session.committing()) {
				return exchange.run(session);
			}
			catch (IOException | EngineException ex) {
				if (FailureKind.of(ex).isNotExecuted()) {
					throw ex;
				}
				return resolve(session, before, ex, deadline, applied);
			}
		};
	}

	private <T> T resolve(Session lost, long before, Exception failure, Deadline deadline, FromReceipt<T> applied)
			throws IOException, EngineException {
		boolean givenUp = lost.isOverdue() || this.sessions.isCancelled() || this.sessions.isClosed()
				|| deadline.isOver();
		if (lost.hasReceipts() && !givenUp && FailureKind.of(failure) == FailureKind.CONNECTION_LOST) {
			this.fatal.lostInCommit(failure);
		}
		boolean mayHaveCommitted = applied.mayHaveCommitted(lost);
		this.sessions.discard();
		Resolution outcome = lost.outcomeAfter(before, givenUp ? Deadline.within(Duration.ZERO) : deadline);
		if (outcome instanceof Resolution.Applied receipt) {
			if (receipt.failure() != 0) {
				this.sessions.counters().sessionLost(receipt.result());
				throw new EngineException(new Response.Failure(receipt.failure(),
						"a constraint failed, and the rows before"
								+ " it were kept (OR FAIL, RAISE(FAIL)). The details were lost with the connection to "
								+ lost.node()));
			}
			T result = applied.complete(receipt.result());
			this.sessions.counters().sessionLost(receipt.result());
			return result;
		}
		Exception known = (mayHaveCommitted && outcome instanceof Resolution.Unknown unknown)
				? EngineException.withReason(failure, unknown.reason()) : notApplied(lost, failure);
		if (known instanceof EngineException ex) {
			throw ex;
		}
		throw (IOException) known;
	}

	private static Exception notApplied(Session lost, Exception failure) {
		String message = "The commit at " + lost.node() + " was not applied: " + failure.getMessage();
		if (failure instanceof ProtocolException) {
			// the rows of RETURNING exceed maxMessageSize, and would do so again
			return new EngineException(new Response.Failure(SQLITE_TOOBIG, message));
		}
		if (failure instanceof EngineException && !lost.isOverdue()) {
			return new EngineException(new Response.Failure(SQLITE_IOERR_NOT_LEADER, message));
		}
		UnsentException unsent = new UnsentException(message);
		unsent.initCause(lost.isOverdue() ? new SocketTimeoutException(failure.getMessage()) : failure);
		return unsent;
	}

	/**
	 * Completes an exchange whose commit was applied.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	public interface FromReceipt<T> {

		T complete(Response.Result receipt) throws IOException, EngineException;

		/**
		 * Return whether the exchange came far enough to commit.
		 */
		default boolean mayHaveCommitted(Session lost) {
			return true;
		}

	}

}
