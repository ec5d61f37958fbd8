package io.github.dqlite4j.hibernate.internal;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.DqlitePreparedStatement;
import io.github.dqlite4j.jdbc.internal.dispatch.PendingWrites;
import org.hibernate.engine.jdbc.batch.spi.Batch;
import org.hibernate.engine.jdbc.mutation.group.PreparedStatementDetails;
import org.hibernate.engine.jdbc.spi.JdbcCoordinator;
import org.hibernate.event.spi.EventSource;
import org.hibernate.jdbc.Expectation;
import org.jspecify.annotations.Nullable;

/**
 * Collects the batches of a flush, so that the driver can run them ahead in one round
 * trip. Hibernate then executes each batch as usual, and gets the counts that the driver
 * has kept. If anything was amiss, the driver has undone all of them, and the usual
 * execution finds the failure and its entity.
 */
final class Flush extends PendingWrites {

	/**
	 * A larger flush is sent in parts.
	 */
	private static final int MAX_ROWS = 64;

	/**
	 * These accept a count of one. What others do is unknown.
	 */
	private static final Set<Class<?>> EXPECTATIONS = Set.of(Expectation.None.class, Expectation.RowCount.class,
			Expectation.OptionalRowCount.class);

	private final EventSource session;

	private final List<Batch> batches = new ArrayList<>();

	private final List<DqlitePreparedStatement> statements = new ArrayList<>();

	private final List<DqlitePreparedStatement> counted = new ArrayList<>();

	private int rows;

	private Flush(EventSource session) {
		this.session = session;
	}

	static void run(EventSource session, Runnable executions) {
		new Flush(session).collectDuring(executions);
	}

	/**
	 * Return the flush that the current thread executes with a coordinator, if any.
	 */
	static @Nullable Flush of(JdbcCoordinator coordinator) {
		return (current() instanceof Flush flush && flush.session.getJdbcCoordinator() == coordinator) ? flush : null;
	}

	/**
	 * Take a batch, to execute and release it later.
	 * @return {@code false} if the caller has to
	 */
	boolean take(Batch batch) {
		if (current() != this || !this.session.isTransactionInProgress()) {
			return false;
		}
		if (hasFailed() || this.rows >= MAX_ROWS) {
			require();
		}
		List<PreparedStatementDetails> tables = new ArrayList<>();
		batch.getStatementGroup().forEachStatement((name, table) -> tables.add(table));
		tables.removeIf((table) -> table.getStatement() == null);
		List<DqlitePreparedStatement> own = new ArrayList<>();
		for (PreparedStatementDetails table : tables) {
			DqlitePreparedStatement statement = unwrap(table.getStatement());
			Class<?> expectation = table.getExpectation().getClass();
			if (statement == null || statement.sizeToRunAhead() < 0 || !EXPECTATIONS.contains(expectation)) {
				return false;
			}
			own.add(statement);
			if (expectation != Expectation.None.class && table.getMutatingTableDetails().isIdentifierTable()) {
				this.counted.add(statement);
			}
		}
		// Hibernate does not execute an empty batch, so it could not report a failure
		own.removeIf((statement) -> statement.sizeToRunAhead() == 0);
		this.statements.addAll(own);
		this.rows += own.stream().mapToInt(DqlitePreparedStatement::sizeToRunAhead).sum();
		this.batches.add(batch);
		return true;
	}

	private static @Nullable DqlitePreparedStatement unwrap(PreparedStatement statement) {
		try {
			return statement.unwrap(DqlitePreparedStatement.class);
		}
		catch (SQLException ex) {
			// a wrapper hides the driver
			return null;
		}
	}

	@Override
	protected void write() {
		boolean written = false;
		try {
			DqlitePreparedStatement.runAhead(this.statements, this.counted::contains);
			this.batches.forEach(Batch::execute);
			written = true;
		}
		finally {
			if (!written) {
				// Hibernate would go on after a timeout, but takes all batches for
				// executed
				this.session.markForRollbackOnly();
				this.session.getJdbcCoordinator().abortBatch();
			}
			this.batches.forEach(Batch::release);
			this.batches.clear();
			this.statements.clear();
			this.counted.clear();
			this.rows = 0;
		}
	}

}
