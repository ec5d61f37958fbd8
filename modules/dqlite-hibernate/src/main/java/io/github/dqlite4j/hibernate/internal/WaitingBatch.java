package io.github.dqlite4j.hibernate.internal;

import io.github.dqlite4j.jdbc.internal.dispatch.PendingWrites;
import org.hibernate.engine.jdbc.batch.spi.Batch;
import org.hibernate.engine.jdbc.batch.spi.BatchKey;
import org.hibernate.engine.jdbc.batch.spi.BatchObserver;
import org.hibernate.engine.jdbc.mutation.JdbcValueBindings;
import org.hibernate.engine.jdbc.mutation.TableInclusionChecker;
import org.hibernate.engine.jdbc.mutation.group.PreparedStatementGroup;

/**
 * A batch that leaves its execution and release to its {@link Flush}, if that takes it.
 */
final class WaitingBatch implements Batch {

	private final Batch batch;

	private final Flush flush;

	private boolean taken;

	WaitingBatch(Batch batch, Flush flush) {
		this.batch = batch;
		this.flush = flush;
	}

	@Override
	public BatchKey getKey() {
		return this.batch.getKey();
	}

	@Override
	public void addObserver(BatchObserver observer) {
		this.batch.addObserver(observer);
	}

	@Override
	public PreparedStatementGroup getStatementGroup() {
		return this.batch.getStatementGroup();
	}

	@Override
	public void addToBatch(JdbcValueBindings values, TableInclusionChecker tables) {
		takeBack().addToBatch(values, tables);
	}

	@Override
	public void addToBatch(JdbcValueBindings values, TableInclusionChecker tables, StaleStateMapper mapper) {
		takeBack().addToBatch(values, tables, mapper);
	}

	@Override
	public void execute() {
		this.taken = this.flush.take(takeBack());
		if (!this.taken) {
			this.batch.execute();
		}
	}

	/**
	 * Return the batch in the state that Hibernate expects, should it use it again.
	 */
	private Batch takeBack() {
		if (this.taken) {
			PendingWrites.require();
			this.taken = false;
		}
		return this.batch;
	}

	@Override
	public void release() {
		if (!this.taken) {
			this.batch.release();
		}
	}

}
