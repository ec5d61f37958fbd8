package io.github.dqlite4j.jdbc.execution;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.internal.catalog.WriteEffectQueries;
import io.github.dqlite4j.jdbc.sql.MultiRowInsert;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;

/**
 * Inserts a batch with multi-row statements after a savepoint. If any row fails, all are
 * undone, and the caller inserts them one by one to find the failed row.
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

	public RewrittenBatch(StatementExecutor executor, MultiRowInsert insert) {
		this.executor = executor;
		this.insert = insert;
	}

	private static SqlStatement parse(String sql) {
		return SqlParser.parse(sql).get(0);
	}

	/**
	 * Insert all rows or none.
	 * @param values the parameter values of each row
	 * @param qualified whether the table is known to allow multi-row statements
	 * @param deadline when to give up
	 * @return whether the rows were inserted; if not, nothing has changed
	 * @throws SQLException if the transaction has ended or could not acquire the write
	 * lock
	 */
	public boolean run(List<Parameters> values, boolean qualified, Deadline deadline) throws SQLException {
		int most = maxRows(values);
		Parameters table = Parameters.of(this.insert.table(), this.insert.replaces() ? 1L : 0L);
		if (most < MIN_ROWS || !qualified && !Boolean.TRUE
			.equals(this.executor.first(QUALIFIES, table, deadline, (row) -> row.getLong(0) != 0))) {
			return false;
		}
		this.executor.execute(SAVEPOINT, Parameters.NONE, deadline);
		boolean inserted = insert(most, values, deadline);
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
	 * Insert the rows with statements of decreasing sizes, each half of the previous one,
	 * so that few statements are prepared. The last rows are inserted one by one.
	 */
	private boolean insert(int most, List<Parameters> values, Deadline deadline) throws SQLException {
		int from = 0;
		for (int rows = most; from < values.size(); rows = (rows > MIN_ROWS) ? rows / 2 : 1) {
			int to = values.size() - (values.size() - from) % rows;
			if (to > from && !insert(rows, values, from, to, deadline)) {
				return false;
			}
			from = to;
		}
		return true;
	}

	private boolean insert(int rows, List<Parameters> values, int from, int to, Deadline deadline) throws SQLException {
		List<Parameters> joined = new ArrayList<>((to - from) / rows);
		for (int i = from; i < to; i += rows) {
			joined.add((rows == 1) ? values.get(i) : join(values.subList(i, i + rows)));
		}
		List<Response> outcomes;
		try {
			outcomes = this.executor.executeBatch(this.insert.withRows(rows), joined, deadline);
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
					long[] counts = new long[values.size()];
					Arrays.fill(counts, Statement.EXECUTE_FAILED);
					Arrays.fill(counts, 0, from + i * rows, 1);
					throw failed(counts, cause);
				}
				return false;
			}
			if (outcomes.get(i) instanceof Response.Result result && result.rowsAffected() != rows) {
				return false;
			}
		}
		return true;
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

}
