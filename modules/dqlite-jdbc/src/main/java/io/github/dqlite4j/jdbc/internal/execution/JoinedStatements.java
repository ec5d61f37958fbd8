package io.github.dqlite4j.jdbc.internal.execution;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.Write;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.transaction.Beginning;
import io.github.dqlite4j.jdbc.internal.transaction.Retry;
import io.github.dqlite4j.jdbc.internal.transaction.Transaction;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Response;

/**
 * Runs several statements of a transaction in one round trip.
 */
final class JoinedStatements {

	/**
	 * More than the bytes of a request besides its SQL text.
	 */
	private static final int MESSAGE_OVERHEAD = 64;

	private final StatementExecutor executor;

	private final SessionHolder sessions;

	private final Transaction transaction;

	private final Recording recording;

	private final Retry retry;

	private final Beginning beginning;

	JoinedStatements(StatementExecutor executor, SessionHolder sessions, Retry retry, Beginning beginning) {
		this.executor = executor;
		this.sessions = sessions;
		this.transaction = executor.transaction();
		this.recording = this.transaction.recording();
		this.retry = retry;
		this.beginning = beginning;
	}

	boolean define(List<SqlStatement> statements, Deadline deadline) throws SQLException {
		if (statements.size() < 2 || !this.transaction.isBegun() || !statements.stream()
			.allMatch((statement) -> statement.kind() == StatementKind.DEFINITION && !statement.changesSession())) {
			return false;
		}
		List<String> texts = new ArrayList<>();
		for (SqlStatement statement : statements) {
			this.executor.prepareContext(statement, deadline);
			texts.add(this.executor.text(statement));
		}
		String script = String.join(";\n", texts);
		if (script.getBytes(StandardCharsets.UTF_8).length
				+ MESSAGE_OVERHEAD > this.sessions.cluster().options().maxMessageSize()) {
			return false;
		}
		boolean defined = false;
		try {
			this.retry.run(script, Parameters.NONE, false, deadline, (session) -> {
				session.define(script, this.sessions.timeouts().ofExchange(deadline));
				return true;
			});
			defined = true;
		}
		finally {
			this.sessions.state().defined(true);
			this.recording.addDefinitions(statements, texts, defined);
		}
		return true;
	}

	List<Response> batch(SqlStatement statement, String sql, List<Parameters> batch, Deadline deadline)
			throws SQLException {
		List<Response> outcomes = this.retry.run(sql, batch, false, deadline, (session) -> requireLeader(session,
				session.executeBatch(sql, batch, this.sessions.timeouts().ofExchange(deadline))));
		if (!outcomes.isEmpty() && outcomes.get(0) instanceof Response.Failure first
				&& FailureKind.of(first) == FailureKind.STALE_SNAPSHOT && this.retry.renewSnapshot(deadline)) {
			return batch(statement, sql, batch, deadline);
		}
		this.recording.add(statement, sql, batch.subList(0, outcomes.size()), outcomes);
		return outcomes;
	}

	/**
	 * Fail as a whole if the node has lost leadership, so that the batch runs again after
	 * a replay. All executions after such a failure have failed too.
	 */
	private List<Response> requireLeader(Session session, List<Response> outcomes) throws EngineException {
		if (session.hasReceipts() && this.sessions.cluster().options().replay() && !outcomes.isEmpty()
				&& outcomes.get(outcomes.size() - 1) instanceof Response.Failure last
				&& FailureKind.of(RewrittenBatch.gravest(last, outcomes)).isLossOfLeader()) {
			throw new EngineException(RewrittenBatch.gravest(last, outcomes));
		}
		return outcomes;
	}

	List<Response.Result> write(List<SqlStatement> statements, List<Parameters> values, List<Integer> rows,
			Deadline deadline) throws SQLException {
		if (IntStream.range(0, values.size())
			.anyMatch((i) -> this.retry.fatalStatements().isSuspect(statements.get(i).sql(), values.get(i)))) {
			return List.of();
		}
		List<Write> sent = new ArrayList<>();
		for (int i = 0; i < values.size(); i++) {
			this.executor.prepareContext(statements.get(i), deadline);
			sent.add(new Write(this.executor.text(statements.get(i)), values.get(i), rows.get(i)));
		}
		if (this.transaction.earlySavepoints().exist()) {
			this.beginning.send(deadline);
		}
		List<Response.Result> results = send(sent, values, deadline);
		for (int i = 0; i < results.size(); i++) {
			this.recording.add(statements.get(i), sent.get(i).sql(), sent.get(i).parameters());
			this.recording.told(results.get(i));
			this.sessions.counters().ran(statements.get(i), results.get(i));
			this.sessions.state().ran(statements.get(i), true);
		}
		return results;
	}

	private List<Response.Result> send(List<Write> writes, List<Parameters> values, Deadline deadline)
			throws SQLException {
		// if their node ends, they are suspected together
		String all = writes.stream().map(Write::sql).distinct().collect(Collectors.joining("; "));
		try {
			return this.retry.run(all, values, false, deadline, (session) -> {
				if (!session.hasFunctions()) {
					// a new leader with an engine that does not check the schema
					return List.of();
				}
				if (!session.isInTransaction()) {
					this.beginning.withNext(session);
				}
				return session.executeTogether(writes, () -> this.sessions.timeouts().ofExchange(deadline));
			});
		}
		catch (SQLException ex) {
			SQLException failure = (ex.getCause() instanceof ProtocolException malformed)
					? SqlExceptions.outcomeUnknown("the write", malformed) : ex;
			// what could not be undone must not be committed
			throw (this.transaction.isBegun() && this.transaction.isUsable()) ? this.transaction.broken(failure)
					: failure;
		}
		finally {
			this.transaction.releaseUnlessBegun();
		}
	}

}
