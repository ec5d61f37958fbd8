package io.github.dqlite4j.jdbc.internal.execution;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;

import io.github.dqlite4j.client.GroupCommit;
import io.github.dqlite4j.client.GroupedWrite;
import io.github.dqlite4j.client.GroupingRules;
import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.WriteQueue;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.session.CommitResolver;
import io.github.dqlite4j.jdbc.internal.session.Exchange;
import io.github.dqlite4j.jdbc.internal.session.RowCounters;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.session.WritePermits;
import io.github.dqlite4j.jdbc.internal.transaction.Retry;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Runs auto-commit writes one at a time. Writes that wait at the same time are committed
 * together in the order of their arrival, which needs only one commit and one disk sync
 * on the nodes. The thread that holds the write permit runs them all.
 * <p>
 * Statements that would behave differently in a shared transaction always run alone, and
 * so do all if the node commits them together itself.
 */
final class AutoCommitWrites {

	/**
	 * The maximum number of writes per commit.
	 */
	private static final int MAX_GROUP_SIZE = 32;

	private static final Set<SqlStatement.Trait> UNSUITABLE = EnumSet.of(SqlStatement.Trait.MAY_ROLL_BACK,
			SqlStatement.Trait.MAY_FAIL_PARTLY, SqlStatement.Trait.ASKS_CONNECTION);

	private final SessionHolder sessions;

	private final WritePermits permits;

	private final Retry retry;

	private final RowCounters counters;

	private final CommitResolver resolver;

	AutoCommitWrites(SessionHolder sessions, WritePermits permits, Retry retry, RowCounters counters) {
		this.sessions = sessions;
		this.permits = permits;
		this.retry = retry;
		this.counters = counters;
		this.resolver = new CommitResolver(sessions, retry.fatalStatements());
	}

	/**
	 * Run a write that returns rows, and read all of them.
	 * @param sql the SQL text to send
	 */
	RowStream query(SqlStatement statement, String sql, Parameters parameters, Deadline deadline) throws SQLException {
		ReturningWrite write = new ReturningWrite(statement, sql, parameters,
				() -> this.sessions.timeouts().ofExchange(deadline), this.counters);
		return runAlone(sql, parameters, deadline, this.resolver.resolving(deadline, write, write));
	}

	private <T> T runAlone(String sql, Parameters parameters, Deadline deadline, Exchange<T> exchange)
			throws SQLException {
		try (WriteQueue.Permit permit = this.permits.acquire(deadline)) {
			return this.retry.run(sql, parameters, true, deadline, exchange);
		}
	}

	/**
	 * Run a write that returns no rows, alone or in a group.
	 * @param statement the write
	 * @param sql the SQL text to send
	 * @param parameters the parameter values
	 * @param deadline when to give up
	 * @return the result
	 * @throws SQLException if it fails
	 */
	Response.Result run(SqlStatement statement, String sql, Parameters parameters, Deadline deadline)
			throws SQLException {
		Exchange<Response.Result> alone = this.resolver.resolving(deadline,
				(session) -> counted(statement,
						session.execute(sql, parameters, this.sessions.timeouts().ofExchange(deadline))),
				(receipt) -> counted(statement, receipt));
		GroupedWrite write = isSuitable(statement, deadline) && !this.retry.fatalStatements().isSuspect(sql, parameters)
				? GroupedWrite.offer(this.sessions.session(deadline), sql, parameters) : null;
		try (WriteQueue.Permit permit = this.permits.acquire(write, deadline)) {
			if (write != null) {
				if (permit != null && permit.hasFollowers()) {
					lead(permit, write, deadline);
				}
				if (write.mayHaveEndedNode()) {
					this.retry.fatalStatements().suspect(sql, parameters);
				}
				Response.Result result = outcome(statement, write);
				if (result != null) {
					return result;
				}
			}
			if (permit != null) {
				return this.retry.run(sql, parameters, true, deadline, alone);
			}
		}
		// the write was not executed by the group
		return runAlone(sql, parameters, deadline, alone);
	}

	private Response.Result counted(SqlStatement statement, Response.Result result) {
		this.counters.ranAlone(statement, result);
		return result;
	}

	/**
	 * Return whether a write can be committed together with others. Writes with their own
	 * timeout can't, nor those for which the lock is reserved.
	 */
	private boolean isSuitable(SqlStatement statement, Deadline deadline) {
		return !this.sessions.cluster().writeQueue().waitsAtNode() && !this.sessions.hasToken()
				&& statement.kind().countsRows() && Collections.disjoint(statement.traits(), UNSUITABLE)
				&& deadline == Deadline.NEVER && this.sessions.timeouts().hasDefaultRead() && rules().allow()
				&& this.sessions.isUnchanged() && this.counters.allowGroup() && !Thread.currentThread().isInterrupted();
	}

	private GroupingRules rules() {
		return this.sessions.cluster().groupingRules();
	}

	/**
	 * Return the result of a write in a group, or {@code null} if it was not executed. If
	 * it was committed on a different node than that of the own session, the session is
	 * replaced, because its node may not have the write yet.
	 */
	private Response.@Nullable Result outcome(SqlStatement statement, GroupedWrite write) throws SQLException {
		Exception doubt = write.doubt();
		if (doubt != null) {
			throw SqlExceptions.outcomeUnknown("the write", doubt);
		}
		if (write.isTimedOut()) {
			throw SqlExceptions.timedOut("The statement timed out; nothing was written", new TimeoutException(
					"it ran for longer than the readTimeout of " + this.sessions.timeouts().read().toMillis() + " ms"));
		}
		Response.Result result = write.result();
		if (result != null) {
			this.counters.ranInGroup(statement, result);
			if (write.isCommittedElsewhere()) {
				this.sessions.discard();
			}
		}
		return result;
	}

	/**
	 * Run this write after those of others, in one transaction. If it can't begin,
	 * nothing has changed.
	 */
	private void lead(WriteQueue.Permit permit, GroupedWrite own, Deadline deadline) throws SQLException {
		Session session = this.sessions.sessionForWrite(deadline);
		GroupCommit group = new GroupCommit(session, () -> this.sessions.timeouts().ofExchange(deadline));
		Deadline busy = this.sessions.timeouts().beginLockWait();
		try {
			session.limitLockWait(busy, this.sessions.timeouts().ofExchange(deadline));
			if (group.begin(rules())) {
				List<GroupedWrite> writes = new ArrayList<>(permit.takeFollowers(MAX_GROUP_SIZE - 1));
				writes.add(own);
				group.run(writes);
			}
		}
		catch (EngineException | IOException ex) {
			if (FailureKind.of(ex) == FailureKind.BUSY) {
				this.sessions.timeouts()
					.waitedForWriters(this.sessions.timeouts().busy().minusMillis(busy.remainingMillis()));
			}
			else {
				this.sessions.discard();
			}
		}
	}

}
