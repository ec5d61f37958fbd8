package io.github.dqlite4j.jdbc.internal.dispatch;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.internal.LongWriteLog;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.transaction.Transaction;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the statements of one connection that take longer than the
 * {@code slowQueryThreshold}. The time of a query includes the waits for its rows, but
 * not what the application does between them. Those that have the write lock are also
 * named to the {@link LongWriteLog}, which needs no option.
 */
final class SlowStatements {

	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.sql.slow");

	private static final int LONGEST = 4000;

	private static final Pattern LINE_BREAKS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

	private final SessionHolder sessions;

	private final Transaction transaction;

	private final Function<String, @Nullable Table> tables;

	private final long thresholdNanos;

	/**
	 * What has ended while rows still arrive. Asking for a plan would put those into
	 * memory.
	 */
	private final List<Timed> ended = new ArrayList<>();

	private @Nullable Timed running;

	private int innerDepth;

	SlowStatements(SessionHolder sessions, Transaction transaction, Function<String, @Nullable Table> tables) {
		this.transaction = transaction;
		this.tables = tables;
		this.sessions = sessions;
		this.thresholdNanos = sessions.cluster().options().slowQueryThreshold().toNanos();
	}

	/**
	 * Add timing to a statement or batch, if slow ones are logged or it has the write
	 * lock. The statements that a hook runs for it count as a part of it.
	 */
	<T> Action<T> timed(SqlStatement statement, int executions, Action<T> action) {
		forgetEarlierTransaction();
		Action<T> timed = (this.thresholdNanos == 0) ? action : () -> time(statement, executions, action);
		return (statement.needsWriteLock() || this.transaction.hasPermit()) ? () -> withLock(statement, timed) : timed;
	}

	/**
	 * Run a statement that has or takes the write lock.
	 */
	<T> T withLock(SqlStatement statement, Action<T> action) throws SQLException {
		forgetEarlierTransaction();
		LongWriteLog.Write write = this.sessions.longWrites()
			.begin(() -> line(SqlTokens.withoutValues(statement.sql())));
		boolean succeeded = false;
		try {
			T result = action.run();
			succeeded = true;
			return result;
		}
		finally {
			if (write != null) {
				write.end(succeeded);
			}
		}
	}

	private void forgetEarlierTransaction() {
		if (!this.transaction.hasPermit()) {
			this.sessions.longWrites().forgetStatements();
		}
	}

	private <T> T time(SqlStatement statement, int executions, Action<T> action) throws SQLException {
		if (this.running != null) {
			return runInner(action);
		}
		Timed timed = new Timed(statement, executions);
		this.running = timed;
		this.sessions.takeLockWait();
		long start = System.nanoTime();
		try {
			return action.run();
		}
		catch (SQLException ex) {
			timed.failure = ex;
			throw ex;
		}
		finally {
			timed.nanos = System.nanoTime() - start - timed.receivingNanos();
			timed.lockWaitNanos = this.sessions.takeLockWait();
			this.running = null;
			this.ended.add(timed);
			logEnded();
		}
	}

	private <T> T runInner(Action<T> action) throws SQLException {
		this.innerDepth++;
		try {
			return action.run();
		}
		finally {
			this.innerDepth--;
		}
	}

	/**
	 * Note the translation whose plan is that of the running statement.
	 */
	void sending(SqlStatement translated, Parameters parameters) {
		if (this.running != null && this.innerDepth == 0
				&& (translated.kind().readsTables() || translated.kind().countsRows())) {
			this.running.sent = translated.sql();
			this.running.parameters = parameters;
		}
	}

	void receiving(RowStream rows) {
		if (this.running != null && this.innerDepth == 0) {
			this.running.rows = rows;
		}
	}

	/**
	 * Log what was slow, unless the session is still in use.
	 */
	void logEnded() {
		if (this.ended.isEmpty() || this.running != null) {
			return;
		}
		this.ended.removeIf((timed) -> !timed.isArriving() && timed.total() < this.thresholdNanos);
		if (this.ended.stream().noneMatch(Timed::isArriving)) {
			this.ended.forEach(this::log);
			this.ended.clear();
		}
	}

	private void log(Timed timed) {
		if (logger.isWarnEnabled()) {
			logger.warn("Slow statement: {} ms, at least {} ms of it waiting for the write lock{}{}: {} | plan: {}",
					TimeUnit.NANOSECONDS.toMillis(timed.total()), TimeUnit.NANOSECONDS.toMillis(timed.lockWaitNanos),
					(timed.executions > 1) ? ", batch of " + timed.executions : "",
					(timed.failure != null) ? ", failed with " + timed.failure.getSQLState() : "",
					line(SqlTokens.withoutValues(timed.statement.sql())), plan(timed));
		}
	}

	/**
	 * After most failures the node is not worth another wait. Messages can quote values,
	 * so none is shown.
	 */
	private String plan(Timed timed) {
		if (timed.sent == null || timed.failure != null && !(timed.failure instanceof SQLTimeoutException)) {
			return "none";
		}
		try {
			List<List<String>> steps = this.sessions.explain(QueryPlan.PREFIX + timed.sent, timed.parameters);
			return steps.isEmpty() ? "none"
					: line(steps.stream().map((step) -> step.get(3)).collect(Collectors.joining("; ")))
							+ proposal(timed, steps);
		}
		catch (IOException | EngineException | NotRepeatableException | IllegalArgumentException ex) {
			return "not available now, use EXPLAIN";
		}
	}

	private String proposal(Timed timed, List<List<String>> steps) {
		if (timed.total() - timed.lockWaitNanos < this.thresholdNanos) {
			return "";
		}
		List<String> indexes = MissingIndexes.of(timed.statement.sql(), steps, this.tables);
		return indexes.isEmpty() ? "" : " | proposed index: " + line(String.join("; ", indexes));
	}

	private static String line(String text) {
		return LINE_BREAKS.matcher((text.length() > LONGEST) ? text.substring(0, LONGEST) + "…" : text).replaceAll(" ");
	}

	/**
	 * One execution.
	 */
	private static final class Timed {

		private final SqlStatement statement;

		private final int executions;

		private @Nullable String sent;

		private Parameters parameters = Parameters.NONE;

		private @Nullable RowStream rows;

		private @Nullable SQLException failure;

		private long nanos;

		private long lockWaitNanos;

		Timed(SqlStatement statement, int executions) {
			this.statement = statement;
			this.executions = executions;
		}

		boolean isArriving() {
			return this.rows != null && this.rows.isArriving();
		}

		long receivingNanos() {
			return (this.rows != null) ? this.rows.receivingNanos() : 0;
		}

		long total() {
			return this.nanos + receivingNanos();
		}

	}

}
