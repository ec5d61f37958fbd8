package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.BatchUpdateException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.client.internal.Write;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.RewrittenBatch;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.execution.Translated;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.sequences.SequenceValues;
import io.github.dqlite4j.jdbc.internal.translation.GeneratedValues;
import io.github.dqlite4j.jdbc.internal.translation.spellings.KeyLookups;
import io.github.dqlite4j.jdbc.sql.MultiRowInsert;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Runs a prepared statement with several sets of values in a transaction. Several
 * executions are sent before their responses are received. If one of them ended the
 * transaction, later ones would be committed separately. Executions are therefore run one
 * at a time if the schema has a clause that rolls back.
 */
final class PreparedBatch {

	private static final int SMALL = 2;

	private final Runner runner;

	private final SequenceValues sequences;

	private final Call call;

	private final StatementExecutor executor;

	private final GeneratedKeys keys;

	private final boolean ownTransaction;

	private SqlStatement statement;

	PreparedBatch(Runner runner, SequenceValues sequences, SqlStatement statement, Call call, boolean ownTransaction) {
		this.ownTransaction = ownTransaction;
		this.runner = runner;
		this.sequences = sequences;
		this.call = call;
		this.executor = runner.executor();
		this.statement = statement;
		this.keys = call.keys();
	}

	/**
	 * Run the batch for the values of the application. Only writes of rows are sent
	 * together.
	 */
	long[] run(List<@Nullable Object[]> executions) throws SQLException {
		SqlStatement original = this.statement;
		if (this.call.hookFor(original) != null) {
			return runHooked(original, executions);
		}
		if (!original.kind().countsRows() && original.kind() != StatementKind.RETURNING
				|| original.has(SqlStatement.Trait.WRITES_INSIDE_WITH)) {
			return runInTurn(original, executions);
		}
		return this.runner.translations()
			.run(original, TypedText.typical(executions), this.call.deadline(),
					(translated) -> bindAndRun(translated, executions, this.call.deadline()));
	}

	private long[] bindAndRun(Translated translated, List<@Nullable Object[]> executions, Deadline deadline)
			throws SQLException {
		GeneratedValues generation = translated.translation().generation();
		if (generation.asksDatabase() || translated.statement().has(SqlStatement.Trait.CASCADES_TO_OWN_ROWS)
				|| this.runner.keyChecks().concern(translated.statement(), deadline)
				|| executions.size() > 1 && !executions.stream().allMatch(translated.translation()::fitsInBatch)) {
			// they take several steps each, or need different translations
			return runInTurn(translated.original(), executions);
		}
		List<Parameters> values = new ArrayList<>(executions.size());
		for (@Nullable
		Object[] arguments : executions) {
			values.add(this.sequences.bind(translated, arguments, deadline));
		}
		this.sequences.inserted(generation, null);
		this.statement = translated.statement();
		SqlLog.ignoredClauses(this.statement, this.executor);
		this.runner.slow().sending(this.statement, values.get(0));
		// a table that the transaction has written keeps its definition until the end
		this.executor.prepareContext(this.statement, deadline);
		this.statement = this.keys.adaptBatch(translated, this.runner, deadline);
		if (runRewritten(translated, executions, values, deadline)) {
			long[] counts = new long[values.size()];
			Arrays.fill(counts, 1);
			return counts;
		}
		return run(translated, values, deadline);
	}

	/**
	 * Like {@link #runInTurn}, but a failure only has the counts before it.
	 */
	private long[] runHooked(SqlStatement original, List<@Nullable Object[]> executions) throws SQLException {
		long[] counts = new long[executions.size()];
		for (int i = 0; i < counts.length; i++) {
			try {
				List<Result> results = new ArrayList<>();
				this.runner.run(List.of(original), this.call.with(executions.get(i)), results);
				counts[i] = Math.max(results.get(0).updateCount(), 0);
			}
			catch (SQLException ex) {
				throw new BatchUpdateException("Execution " + (i + 1) + " of the batch failed: " + ex.getMessage(),
						ex.getSQLState(), ex.getErrorCode(), Arrays.copyOf(counts, i), ex);
			}
		}
		return counts;
	}

	/**
	 * Run each execution after the one before it, with a translation of its own, until
	 * one fails. Plain writes share round trips. If one of them fails, those of its round
	 * trip are undone and run alone.
	 */
	private long[] runInTurn(SqlStatement original, List<@Nullable Object[]> executions) throws SQLException {
		long[] counts = new long[executions.size()];
		Arrays.fill(counts, Statement.EXECUTE_FAILED);
		try {
			for (int i = runJoined(original, executions, counts); i < counts.length; i++) {
				counts[i] = this.runner.dispatch(original, this.call.with(executions.get(i))).updateCount();
			}
		}
		catch (SQLException ex) {
			throw RewrittenBatch.failed(counts, ex);
		}
		return counts;
	}

	/**
	 * Run executions together as long as all succeed. The last one is left to run alone,
	 * so that {@code lastval} knows its ID.
	 * @return how many have run
	 */
	private int runJoined(SqlStatement original, List<@Nullable Object[]> executions, long[] counts)
			throws SQLException {
		int done = 0;
		while (done < counts.length - 1 && JoinedBatches.accepts(original, null) && !this.keys.areRequested()) {
			int end = Math.min(done + Write.MAX_TOGETHER, counts.length - 1);
			JoinedBatches.Part part = new JoinedBatches.Part(original, executions.subList(done, end), false);
			List<long[]> joined = new JoinedBatches(this.runner, List.of(part)).run(this.call.deadline());
			if (joined.isEmpty()) {
				break;
			}
			System.arraycopy(joined.get(0), 0, counts, done, end - done);
			done = end;
		}
		return done;
	}

	/**
	 * Run the batch.
	 * @param values the parameter values of each execution
	 * @param deadline when to give up
	 * @return the number of rows that each execution changed
	 * @throws SQLException if an execution failed; the others were still tried unless the
	 * transaction has ended
	 */
	private long[] run(Translated translated, List<Parameters> values, Deadline deadline) throws SQLException {
		int window = (values.size() <= SMALL || mustRunOneByOne(translated, deadline)) ? 1 : values.size();
		long[] counts = new long[values.size()];
		Arrays.fill(counts, Statement.EXECUTE_FAILED);
		SQLException cause = null;
		int from = 0;
		try {
			while (from < counts.length && this.executor.transaction().isUsable()) {
				Progress progress = run(values.subList(from, Math.min(from + window, counts.length)), counts, from,
						deadline);
				if (cause == null && progress.failure() != null) {
					cause = explain(progress, values, counts, from, deadline);
				}
				from += progress.executions();
			}
		}
		catch (SQLException ex) {
			// only an exception with counts can say that earlier executions are kept
			if (from == 0 || Atomically.isUndone(this.executor, this.ownTransaction)) {
				throw ex;
			}
			cause = (cause != null) ? cause : ex;
		}
		if (cause != null) {
			throw RewrittenBatch.failed(counts, cause);
		}
		this.executor.lookUpKeys(() -> this.keys.lookUp(this.executor));
		return counts;
	}

	/**
	 * Name the failure in a part of the batch. If RESTRICT has refused it too early, run
	 * the failed executions again. After later ones, only a DELETE means the same.
	 * @return {@code null} if all have now succeeded
	 */
	private @Nullable SQLException explain(Progress progress, List<Parameters> values, long[] counts, int from,
			Deadline deadline) {
		SQLException failure = Objects.requireNonNull(progress.failure());
		NamedViolations names = new NamedViolations(this.runner, deadline);
		boolean repeats = KeyChecks.isRestriction(failure) && this.statement.kind() == StatementKind.UPDATE
				&& this.executor.transaction().isUsable()
				&& (progress.executions() == 1 || this.statement.words().indexOf("DELETE") == 0);
		for (int i = from; i < from + progress.executions(); i++) {
			Parameters failed = values.get(i);
			if (counts[i] != Statement.EXECUTE_FAILED) {
				continue;
			}
			if (!repeats) {
				return names.ofWrite(failure, this.statement, failed);
			}
			try {
				counts[i] = this.runner.keyChecks()
					.run(this.statement, deadline, () -> this.executor.execute(this.statement, failed, deadline),
							(ex) -> names.ofWrite(ex, this.statement, failed))
					.rowsAffected();
			}
			catch (SQLException ex) {
				return ex;
			}
		}
		return repeats ? null : failure;
	}

	/**
	 * Run a part of the batch, and store its update counts from the given index.
	 */
	private Progress run(List<Parameters> values, long[] counts, int from, Deadline deadline) throws SQLException {
		if (this.statement.kind() == StatementKind.RETURNING) {
			try {
				counts[from] = this.keys.addReturned(this.executor, this.statement, values.get(0), deadline);
				return new Progress(1, null);
			}
			catch (SQLException ex) {
				return new Progress(1, ex);
			}
		}
		if (values.size() == 1 && !this.executor.transaction().isBegun()) {
			return new Progress(1, runFirst(values.get(0), counts, from, deadline));
		}
		Response.Failure failure = null;
		int index = from;
		List<Response> outcomes = this.executor.executeBatch(this.statement, values, deadline);
		this.executor.keysRead(this.keys.areRequested() ? outcomes.size() : 0);
		for (Response outcome : outcomes) {
			if (outcome instanceof Response.Result result) {
				counts[index] = result.rowsAffected();
				this.keys.add(result);
			}
			else if (failure == null) {
				failure = (Response.Failure) outcome;
			}
			index++;
		}
		return new Progress(outcomes.size(), (failure != null)
				? this.executor.failedInTransaction(RewrittenBatch.gravest(failure, outcomes), deadline) : null);
	}

	/**
	 * Run the first write of a transaction alone, which begins it in the same round trip.
	 */
	private @Nullable SQLException runFirst(Parameters values, long[] counts, int index, Deadline deadline)
			throws SQLException {
		try {
			Response.Result result = this.executor.execute(this.statement, values, deadline);
			this.executor.keysRead(this.keys.areRequested() ? 1 : 0);
			this.keys.add(result);
			counts[index] = result.rowsAffected();
			return null;
		}
		catch (SQLIntegrityConstraintViolationException | SQLDataException ex) {
			return ex;
		}
	}

	/**
	 * Insert the rows with multi-row statements.
	 * @return whether they were inserted; if not, nothing has changed
	 */
	private boolean runRewritten(Translated translated, List<@Nullable Object[]> executions, List<Parameters> values,
			Deadline deadline) throws SQLException {
		if (!this.runner.options().rewriteBatchedInserts() || values.size() < RewrittenBatch.MIN_BATCH
				|| this.keys.areRequested()) {
			return false;
		}
		KeyLookups lookups = translated.translation().keyLookups();
		MultiRowInsert insert = (lookups != null && lookups.areIndependent(executions))
				? MultiRowInsert.withLookups(this.statement) : MultiRowInsert.of(this.statement);
		if (insert == null) {
			return false;
		}
		// REPLACE has further conditions
		KnownTables schema = insert.replaces() ? null : this.runner.translations().checkedSchema(translated);
		boolean qualified = schema != null && schema.multiRowTargets().contains(insert.table())
				&& !schema.mayRollBack(deadline);
		RewrittenBatch batch = new RewrittenBatch(this.executor, insert, values);
		if (qualified && batch.fitsOneRoundTrip()) {
			return batch.runTogether(deadline);
		}
		if (mustRunOneByOne(translated, deadline)) {
			return false;
		}
		// the transaction has now begun, perhaps on a node that does not check the schema
		schema = insert.replaces() ? null : this.runner.translations().checkedSchema(translated);
		boolean inserted = batch.run(qualified && schema != null, deadline);
		if (inserted && schema != null) {
			// only now has the node confirmed the version for which the table qualifies
			schema.multiRowTargets().add(insert.table());
		}
		return inserted;
	}

	/**
	 * Return whether each execution must wait for the previous one, because it returns
	 * rows or could end the transaction.
	 */
	private boolean mustRunOneByOne(Translated translated, Deadline deadline) throws SQLException {
		if (this.statement.kind() == StatementKind.RETURNING || this.statement.has(SqlStatement.Trait.MAY_ROLL_BACK)
				|| this.statement.has(SqlStatement.Trait.ASKS_CONNECTION)) {
			return true;
		}
		this.executor.beginBatch(this.statement, deadline);
		KnownTables schema = this.runner.translations().checkedSchema(translated);
		if (schema != null && !schema.mayRollBack(deadline)) {
			return false;
		}
		return Boolean.TRUE.equals(this.executor.first(KnownTables.ROLLBACK_CLAUSES, Parameters.NONE, deadline,
				(row) -> row.getLong(0) != 0));
	}

	/**
	 * How far a part of the batch has come.
	 *
	 * @param executions how many have run or failed; at least one
	 * @param failure the first failure among them
	 */
	private record Progress(int executions, @Nullable SQLException failure) {
	}

}
