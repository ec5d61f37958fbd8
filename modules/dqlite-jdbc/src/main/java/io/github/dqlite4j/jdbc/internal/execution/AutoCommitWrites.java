package io.github.dqlite4j.jdbc.internal.execution;

import java.sql.SQLException;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.WriteQueue;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.session.CommitResolver;
import io.github.dqlite4j.jdbc.internal.session.Exchange;
import io.github.dqlite4j.jdbc.internal.session.RowCounters;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.session.WritePermits;
import io.github.dqlite4j.jdbc.internal.transaction.Retry;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;

/**
 * Runs auto-commit writes, each with a write permit. If the answer to one is lost, it
 * finds out whether that write was committed.
 */
final class AutoCommitWrites {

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
		return runPermitted(sql, parameters, deadline, this.resolver.resolving(deadline, write, write));
	}

	private <T> T runPermitted(String sql, Parameters parameters, Deadline deadline, Exchange<T> exchange)
			throws SQLException {
		try (WriteQueue.Permit permit = this.permits.acquire(deadline)) {
			return this.retry.run(sql, parameters, true, deadline, exchange);
		}
	}

	/**
	 * Run a write that returns no rows.
	 * @param statement the write
	 * @param sql the SQL text to send
	 * @param parameters the parameter values
	 * @param deadline when to give up
	 * @return the result
	 * @throws SQLException if it fails
	 */
	Response.Result run(SqlStatement statement, String sql, Parameters parameters, Deadline deadline)
			throws SQLException {
		Exchange<Response.Result> exchange = this.resolver.resolving(deadline,
				(session) -> counted(statement,
						session.execute(sql, parameters, this.sessions.timeouts().ofExchange(deadline))),
				(receipt) -> counted(statement, receipt));
		return runPermitted(sql, parameters, deadline, exchange);
	}

	private Response.Result counted(SqlStatement statement, Response.Result result) {
		this.counters.ran(statement, result);
		return result;
	}

}
