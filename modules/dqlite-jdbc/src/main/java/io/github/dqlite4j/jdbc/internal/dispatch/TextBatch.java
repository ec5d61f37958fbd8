package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.transaction.Transaction;

/**
 * Runs a batch of SQL texts until one fails. If that ends or aborts the transaction, the
 * texts that it undoes are reported as failed too. For example, the counts of
 * {@code INSERT}, {@code COMMIT}, {@code INSERT} and a failed {@code INSERT} are 1, 0,
 * failed and failed.
 *
 * @param texts what runs each text and returns its update count
 */
record TextBatch(StatementExecutor executor, CaughtErrors errors, List<Action<Long>> texts) {

	long[] run(Deadline deadline) throws SQLException {
		boolean ownTransaction = Atomically.isAlone(this.executor);
		return Atomically.run(this.executor, deadline, () -> runEach(ownTransaction));
	}

	private long[] runEach(boolean ownTransaction) throws SQLException {
		Transaction transaction = this.executor.transaction();
		long[] counts = new long[this.texts.size()];
		int settled = 0;
		for (int i = 0; i < counts.length; i++) {
			long commits = transaction.ends().commits();
			try {
				counts[i] = this.texts.get(i).run();
			}
			catch (SQLException ex) {
				this.errors.batchFailed(ex);
				boolean commitFailed = settled < i && !transaction.isActive()
						&& !SqlState.TRANSACTION_RESOLUTION_UNKNOWN.equals(ex.getSQLState());
				boolean undone = commitFailed || this.errors.isAborted()
						|| Atomically.isUndone(this.executor, ownTransaction);
				if (undone) {
					Arrays.fill(counts, (transaction.ends().commits() > commits) ? i : settled, counts.length,
							Statement.EXECUTE_FAILED);
				}
				throw new BatchUpdateException("Statement " + (i + 1) + " of the batch failed: " + ex.getMessage(),
						ex.getSQLState(), ex.getErrorCode(), undone ? counts : Arrays.copyOf(counts, i), ex);
			}
			if (transaction.ends().commits() > commits || !transaction.isActive()) {
				settled = i + 1;
			}
		}
		return counts;
	}

}
