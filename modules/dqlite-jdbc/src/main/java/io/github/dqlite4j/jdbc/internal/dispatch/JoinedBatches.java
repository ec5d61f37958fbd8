package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.internal.Write;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.Translated;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Runs the batches of several statements of a transaction in one round trip, all or none.
 */
public final class JoinedBatches {

	private final Runner runner;

	private final List<Part> parts;

	private final List<Translated> translations = new ArrayList<>();

	private final List<Parameters> values = new ArrayList<>();

	private final List<Integer> rows = new ArrayList<>();

	/**
	 * Create the run of some batches.
	 * @param parts the batches, whose statements it {@link #accepts}
	 */
	public JoinedBatches(Runner runner, List<Part> parts) {
		this.runner = runner;
		this.parts = parts;
	}

	/**
	 * Return whether a statement is a plain write, which need not wait for the answer to
	 * the one before it and can't end its transaction.
	 */
	public static boolean accepts(SqlStatement statement, @Nullable HookedStatements hook) {
		return statement.kind().countsRows() && !statement.has(SqlStatement.Trait.WRITES_INSIDE_WITH)
				&& !statement.has(SqlStatement.Trait.MAY_ROLL_BACK)
				&& !statement.has(SqlStatement.Trait.CASCADES_TO_OWN_ROWS)
				&& !statement.has(SqlStatement.Trait.ASKS_CONNECTION) && (hook == null || !hook.concerns(statement));
	}

	/**
	 * Run the batches. The caller holds the lock of the connection.
	 * @return the update counts of each; none if nothing has changed, and the batches
	 * have to run one by one
	 * @throws SQLException if the transaction has failed, or has not got the write lock
	 */
	public List<long[]> run(Deadline deadline) throws SQLException {
		return this.runner.errors().run(this.parts.get(0).statement, true, () -> runTogether(deadline));
	}

	private List<long[]> runTogether(Deadline whole) throws SQLException {
		int executions = this.parts.stream().mapToInt((part) -> part.executions.size()).sum();
		Deadline deadline = this.runner.sessions().timeouts().ofStatements(whole, executions);
		if (executions < 2 || Atomically.isAlone(this.runner.executor()) || !translate(deadline)) {
			return List.of();
		}
		SqlStatement all = this.parts.get(0).statement
			.withSql(this.parts.stream().map((part) -> part.statement.sql()).collect(Collectors.joining("; ")));
		List<SqlStatement> sent = this.translations.stream().map(Translated::statement).toList();
		Iterator<Response.Result> results = this.runner.slow().timed(all, sent.size(), () -> {
			if (this.parts.size() == 1) {
				this.runner.slow().sending(sent.get(0), this.values.get(0));
			}
			return this.runner.executor().writeTogether(sent, this.values, this.rows, deadline);
		}).run().iterator();
		if (!results.hasNext()) {
			return List.of();
		}
		for (Translated translated : this.translations) {
			this.runner.sequenceValues().inserted(translated.translation().generation(), null);
		}
		this.runner.errors().wrote();
		List<long[]> counts = new ArrayList<>();
		for (Part part : this.parts) {
			long[] ofPart = new long[part.executions.size()];
			Arrays.setAll(ofPart, (i) -> results.next().rowsAffected());
			counts.add(ofPart);
		}
		return counts;
	}

	/**
	 * The node checks the version of the schema for each write, so none can meet a clause
	 * that rolls back and was added since.
	 */
	private boolean translate(Deadline deadline) throws SQLException {
		Translations known = this.runner.translations();
		try {
			for (Part part : this.parts) {
				for (@Nullable
				Object[] arguments : part.executions) {
					Translated translated = known.of(part.statement, arguments, deadline);
					// a second run would take other values from a sequence
					if (!accepts(translated.statement(), null)
							|| !translated.translation().generation().steps().isEmpty()
							|| !known.neverRollsBack(translated, deadline)
							|| this.runner.keyChecks().concern(translated.statement(), deadline)) {
						return false;
					}
					this.translations.add(translated);
					this.rows.add(part.oneRowEach ? 1 : Write.ANY_ROWS);
					this.values.add(this.runner.sequenceValues().bind(translated, arguments, deadline));
				}
			}
			return true;
		}
		catch (SQLException ex) {
			if (ex instanceof SQLTransientException || ex instanceof SQLRecoverableException
					|| !this.runner.executor().transaction().isUsable()) {
				throw ex;
			}
			// the statement or value is refused again when it is its turn
			return false;
		}
	}

	/**
	 * The batch of one statement.
	 *
	 * @param statement the statement
	 * @param executions the arguments of each execution
	 * @param oneRowEach whether each execution must change exactly one row
	 */
	public record Part(SqlStatement statement, List<@Nullable Object[]> executions, boolean oneRowEach) {
	}

}
