package io.github.dqlite4j.jdbc.internal.execution;

import java.sql.SQLException;
import java.util.Objects;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.deletes.DeleteSteps;
import io.github.dqlite4j.jdbc.internal.transaction.RowLocks;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link DeleteSteps} of a DELETE that cascades to its own rows. They lock,
 * count and return the rows before any of them is deleted.
 */
final class SelectedDelete {

	/**
	 * More bytes than any rowid takes in JSON.
	 */
	private static final int ROWID_LENGTH = 32;

	private final StatementExecutor executor;

	private final Cluster cluster;

	private final SqlStatement statement;

	private final Parameters parameters;

	private final Deadline deadline;

	private final DeleteSteps steps;

	/**
	 * The selected rows, if they fit into a message.
	 */
	private @Nullable String rowids;

	SelectedDelete(StatementExecutor executor, Cluster cluster, SqlStatement statement, Parameters parameters,
			Deadline deadline) throws SQLException {
		this.executor = executor;
		this.cluster = cluster;
		this.statement = statement;
		this.parameters = parameters;
		this.deadline = deadline;
		this.steps = new DeleteSteps(statement);
	}

	Response.Result execute() throws SQLException {
		return Atomically.writing(this.executor, this.statement, false, this.deadline, () -> {
			long count = select();
			return new Response.Result(delete().lastInsertId(), count);
		});
	}

	RowStream query() throws SQLException {
		return Atomically.writing(this.executor, this.statement, false, this.deadline, () -> {
			select();
			DeleteSteps.Step query = this.steps.returned(this.rowids != null);
			RowStream rows = this.executor.query(query.statement(), valuesOf(query), this.deadline);
			this.executor.reading(() -> {
				rows.bufferWrite();
				return true;
			});
			delete();
			return rows;
		});
	}

	/**
	 * Lock the rows, and note which they are.
	 * @return their number
	 */
	private long select() throws SQLException {
		DeleteSteps.Step query = this.steps.select(RowLocks.areOffered(this.cluster),
				this.cluster.options().maxMessageSize() / ROWID_LENGTH);
		return Objects.requireNonNull(this.executor.first(query.statement(), valuesOf(query), this.deadline, (row) -> {
			this.rowids = (row.type(1) != ValueType.NULL) ? row.getText(1) : null;
			return row.getLong(0);
		}));
	}

	private Response.Result delete() throws SQLException {
		DeleteSteps.Step delete = this.steps.delete(this.rowids != null);
		return this.executor.execute(delete.statement(), valuesOf(delete), this.deadline);
	}

	private Parameters valuesOf(DeleteSteps.Step step) {
		@Nullable Object[] values = new Object[step.values().size()];
		for (int i = 0; i < values.length; i++) {
			int index = step.values().get(i);
			values[i] = (index < this.parameters.count()) ? this.parameters.value(index) : this.rowids;
		}
		return Parameters.forSchema(this.parameters.schemaVersion(), values);
	}

}
