package io.github.dqlite4j.jdbc.internal.execution;

import java.io.IOException;
import java.util.function.Supplier;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.session.CommitResolver;
import io.github.dqlite4j.jdbc.internal.session.Exchange;
import io.github.dqlite4j.jdbc.internal.session.RowCounters;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * An auto-commit write with {@code RETURNING}. A receipt has no rows, so on a node that
 * gives receipts the write runs in a transaction, which commits when all rows are here.
 */
final class ReturningWrite implements Exchange<RowStream>, CommitResolver.FromReceipt<RowStream> {

	private final SqlStatement statement;

	private final String sql;

	private final Parameters parameters;

	private final Supplier<Deadline> deadlines;

	private final RowCounters counters;

	private @Nullable RowStream rows;

	private @Nullable EngineException failure;

	private boolean commitSent;

	ReturningWrite(SqlStatement statement, String sql, Parameters parameters, Supplier<Deadline> deadlines,
			RowCounters counters) {
		this.statement = statement;
		this.sql = sql;
		this.parameters = parameters;
		this.deadlines = deadlines;
		this.counters = counters;
	}

	@Override
	public RowStream run(Session session) throws IOException, EngineException {
		this.rows = null;
		this.commitSent = false;
		this.failure = null;
		try {
			RowStream returned = query(session);
			returned.bufferWrite();
			this.rows = returned;
		}
		catch (EngineException ex) {
			failed(ex);
		}
		// a violated constraint has undone the statement, except for what OR FAIL keeps
		if (session.isInTransaction() && (this.failure == null || this.failure.kind() == FailureKind.CONSTRAINT)) {
			commit(session);
		}
		if (session.isInTransaction()) {
			rollBack(session);
		}
		return result();
	}

	private RowStream query(Session session) throws IOException, EngineException {
		boolean star = this.statement.has(SqlStatement.Trait.STAR);
		if (session.hasReceipts()) {
			return session.beginWithReturning(this.sql, star, this.parameters, this.deadlines);
		}
		return star ? session.queryWithStar(this.sql, true, this.parameters, this.deadlines)
				: session.query(this.sql, this.parameters, this.deadlines);
	}

	private void commit(Session session) throws IOException, EngineException {
		try {
			this.commitSent = true;
			session.commit(this.deadlines.get());
		}
		catch (EngineException ex) {
			failed(ex);
		}
	}

	private void rollBack(Session session) throws IOException, EngineException {
		try {
			session.rollback(this.deadlines.get());
		}
		catch (EngineException ex) {
			if (ex.kind() != FailureKind.STATEMENT) {
				// the transaction may still be open
				session.close();
			}
			failed(ex);
		}
	}

	/**
	 * Keep the first failure. A later one only says that it has ended the transaction.
	 */
	private void failed(EngineException ex) throws EngineException {
		if (ex.kind().endsSession()) {
			throw ex;
		}
		this.failure = (this.failure != null) ? this.failure : ex;
	}

	@Override
	public boolean mayHaveCommitted(Session lost) {
		return this.commitSent || !lost.isInTransaction();
	}

	@Override
	public RowStream complete(Response.Result receipt) throws IOException, EngineException {
		return result();
	}

	/**
	 * Return the rows or throw the failure, once the transaction has ended.
	 */
	private RowStream result() throws IOException, EngineException {
		if (this.failure != null) {
			throw this.failure;
		}
		if (this.rows == null) {
			throw new IOException("the write was committed without its BEGIN, and its rows were lost");
		}
		this.counters.ran(this.statement);
		return this.rows;
	}

}
