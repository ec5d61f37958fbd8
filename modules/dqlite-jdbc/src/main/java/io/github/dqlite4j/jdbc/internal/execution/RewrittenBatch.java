package io.github.dqlite4j.jdbc.internal.execution;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

import io.github.dqlite4j.client.internal.Write;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.internal.catalog.WriteEffectQueries;
import io.github.dqlite4j.jdbc.sql.MultiRowInsert;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;

/**
 * Inserts a batch with multi-row statements. If any row fails, all are undone, and the
 * caller inserts them one by one to find the failed row.
 */
public final class RewrittenBatch {

	/**
	 * The minimum size of a batch. Smaller ones save less than the additional round trips
	 * cost.
	 */
	public static final int MIN_BATCH = 32;

	/**
	 * The minimum number of rows in a multi-row statement. Fewer rows are not worth the
	 * round trip.
	 */
	private static final int MIN_ROWS = 8;

	private static final int MAX_ROWS = 128;

	/**
	 * The maximum size of a statement in bytes. Larger ones would be no faster, because a
	 * few large rows already fill the window of outstanding requests. Must be less than
	 * the minimum of maxMessageSize.
	 */
	private static final int MAX_BYTES = 32 * 1024;

	/**
	 * The default limit of SQLite.
	 */
	private static final int MAX_PARAMETERS = 32_766;

	private static final SqlStatement SAVEPOINT = parse("SAVEPOINT dqlite4j_rewritten_batch");

	private static final SqlStatement RELEASE = parse("RELEASE dqlite4j_rewritten_batch");

	private static final SqlStatement ROLLBACK = parse("ROLLBACK TO dqlite4j_rewritten_batch");

	private static final SqlStatement QUALIFIES = parse(WriteEffectQueries.ROWS_ARE_INDEPENDENT);

	private final StatementExecutor executor;

	private final MultiRowInsert insert;

	private final int size;

	/**
	 * Empty if the rows are too large to be combined.
	 */
	private final List<Part> parts;

	/**
	 * Divide a batch into statements.
	 * @param values the parameter values of each row
	 */
	public RewrittenBatch(StatementExecutor executor, MultiRowInsert insert, List<Parameters> values) {
		this.executor = executor;
		this.insert = insert;
		this.size = values.size();
		int most = maxRows(values);
		this.parts = (most < MIN_ROWS) ? List.of() : divide(most, values);
	}

	private static SqlStatement parse(String sql) {
		return SqlParser.parse(sql).get(0);
	}

	/**
	 * Insert all rows or none, after a savepoint.
	 * @param qualified whether the table is known to allow multi-row statements
	 * @param deadline when to give up
	 * @return whether the rows were inserted; if not, nothing has changed
	 * @throws SQLException if the transaction has ended or could not acquire the write
	 * lock
	 */
	public boolean run(boolean qualified, Deadline deadline) throws SQLException {
		Parameters table = Parameters.of(this.insert.table(), this.insert.replaces() ? 1L : 0L);
		if (this.parts.isEmpty() || !qualified && !Boolean.TRUE
			.equals(this.executor.first(QUALIFIES, table, deadline, (row) -> row.getLong(0) != 0))) {
			return false;
		}
		this.executor.execute(SAVEPOINT, Parameters.NONE, deadline);
		boolean inserted = true;
		for (Part part : this.parts) {
			inserted = inserted && insert(part, deadline);
		}
		if (!inserted) {
			this.executor.execute(ROLLBACK, Parameters.NONE, deadline);
		}
		this.executor.execute(RELEASE, Parameters.NONE, deadline);
		return inserted;
	}

	/**
	 * Return the size of the largest statements, a power of two.
	 */
	private int maxRows(List<Parameters> values) {
		long largest = values.stream().mapToLong(RewrittenBatch::bytes).max().orElse(0);
		long most = Math.min(MAX_PARAMETERS / Math.max(1, this.insert.parametersOfRow()),
				MAX_BYTES / Math.max(1, largest));
		return Integer.highestOneBit((int) Math.min(most, MAX_ROWS));
	}

	/**
	 * Return the maximum encoded size of a row, including types and padding.
	 */
	private static long bytes(Parameters row) {
		return 16L * row.count() + 3 * row.length();
	}

	/**
	 * Divide the rows among statements of decreasing sizes, each half of the previous
	 * one, so that few statements are prepared. The last rows are inserted one by one.
	 */
	private static List<Part> divide(int most, List<Parameters> values) {
		List<Part> parts = new ArrayList<>();
		int next = 0;
		for (int rows = most; next < values.size(); rows = (rows > MIN_ROWS) ? rows / 2 : 1) {
			Part part = new Part(next, rows, new ArrayList<>());
			for (; next + rows <= values.size(); next += rows) {
				part.values.add((rows == 1) ? values.get(next) : join(values.subList(next, next + rows)));
			}
			if (!part.values.isEmpty()) {
				parts.add(part);
			}
		}
		return parts;
	}

	/**
	 * Return whether the batch is small enough for {@link #runTogether}.
	 */
	public boolean fitsOneRoundTrip() {
		return !this.parts.isEmpty() && Write.fitTogether(allValues());
	}

	private List<Parameters> allValues() {
		return this.parts.stream().flatMap((part) -> part.values.stream()).toList();
	}

	/**
	 * Like {@link #run}, but in one round trip, which may also begin the transaction. The
	 * table must be known to qualify, and nothing in the schema may roll back.
	 */
	public boolean runTogether(Deadline deadline) throws SQLException {
		List<SqlStatement> statements = new ArrayList<>();
		List<Integer> rows = new ArrayList<>();
		for (Part part : this.parts) {
			statements.addAll(Collections.nCopies(part.values.size(), this.insert.withRows(part.rows)));
			rows.addAll(Collections.nCopies(part.values.size(), part.rows));
		}
		try {
			return !this.executor.writeTogether(statements, allValues(), rows, deadline).isEmpty();
		}
		catch (SQLException ex) {
			// a wait for the lock or a lost connection is no failure of a row
			boolean refused = ex.getCause() instanceof EngineException cause && cause.kind() != FailureKind.BUSY
					&& !cause.kind().endsSession();
			throw refused ? failedAfter(0, ex) : ex;
		}
	}

	private boolean insert(Part part, Deadline deadline) throws SQLException {
		int rows = part.rows;
		List<Response> outcomes;
		try {
			outcomes = this.executor.executeBatch(this.insert.withRows(rows), part.values, deadline);
		}
		catch (SQLException ex) {
			if (!this.executor.transaction().isUsable()) {
				throw ex;
			}
			// inserting the rows one by one reports the error for the right row
			return false;
		}
		for (int i = 0; i < outcomes.size(); i++) {
			if (outcomes.get(i) instanceof Response.Failure failure) {
				SQLException cause = this.executor.failedInTransaction(gravest(failure, outcomes), deadline);
				if (!this.executor.transaction().isUsable()) {
					throw failedAfter(part.from + i * rows, cause);
				}
				return false;
			}
			if (outcomes.get(i) instanceof Response.Result result && result.rowsAffected() != rows) {
				return false;
			}
		}
		return outcomes.size() == part.values.size();
	}

	/**
	 * Return the failure that decides what becomes of the transaction.
	 * @param first the first failure
	 * @param outcomes the outcomes of all executions
	 */
	public static Response.Failure gravest(Response.Failure first, List<Response> outcomes) {
		for (Response outcome : outcomes) {
			if (outcome instanceof Response.Failure failure && FailureKind.of(failure).mayEndTransaction()) {
				return failure;
			}
		}
		return first;
	}

	private static Parameters join(List<Parameters> rows) {
		int count = rows.get(0).count();
		Object[] joined = new Object[rows.size() * count];
		for (int i = 0; i < joined.length; i++) {
			joined[i] = rows.get(i / count).value(i % count);
		}
		return Parameters.forSchema(rows.get(0).schemaVersion(), joined);
	}

	private BatchUpdateException failedAfter(int inserted, SQLException cause) {
		long[] counts = new long[this.size];
		Arrays.fill(counts, Statement.EXECUTE_FAILED);
		Arrays.fill(counts, 0, inserted, 1);
		return failed(counts, cause);
	}

	/**
	 * Return the exception for a batch with failed executions.
	 */
	public static BatchUpdateException failed(long[] counts, SQLException cause) {
		int index = 0;
		while (index < counts.length - 1 && counts[index] != Statement.EXECUTE_FAILED) {
			index++;
		}
		return new BatchUpdateException(
				"Execution " + (index + 1) + " of " + counts.length + " in the batch failed: " + cause.getMessage(),
				cause.getSQLState(), cause.getErrorCode(), counts, cause);
	}

	/**
	 * The statements of one size.
	 *
	 * @param from the index of their first row in the batch
	 * @param rows the number of rows in each
	 * @param values the parameters of each
	 */
	private record Part(int from, int rows, List<Parameters> values) {
	}

}
