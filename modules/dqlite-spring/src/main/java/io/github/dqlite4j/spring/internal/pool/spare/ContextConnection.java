package io.github.dqlite4j.spring.internal.pool.spare;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.r2dbc.spi.Batch;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionMetadata;
import io.r2dbc.spi.IsolationLevel;
import io.r2dbc.spi.Statement;
import io.r2dbc.spi.TransactionDefinition;
import io.r2dbc.spi.ValidationDepth;
import io.r2dbc.spi.Wrapped;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;

/**
 * A pooled R2DBC connection that was borrowed in a transaction context of Spring. Unlike
 * that of the pool, it tells when it is returned.
 */
public final class ContextConnection implements Connection, Wrapped<Object> {

	private final Connection pooled;

	private final List<Object> earlierResources;

	private final Runnable onReturn;

	private final AtomicBoolean returned = new AtomicBoolean();

	/**
	 * Wrap a connection of a pool.
	 * @param earlierResources what was bound to the context when it was borrowed
	 * @param onReturn what runs when it is first closed
	 */
	public ContextConnection(Connection pooled, List<Object> earlierResources, Runnable onReturn) {
		this.pooled = pooled;
		this.earlierResources = earlierResources;
		this.onReturn = onReturn;
	}

	/**
	 * Return whether a resource, such as the connection holder of another database, was
	 * already bound to the context when this connection was borrowed.
	 */
	public boolean isInside(Object resource) {
		return this.earlierResources.contains(resource);
	}

	/**
	 * Return whether the connection has been closed.
	 */
	public boolean isReturned() {
		return this.returned.get();
	}

	@Override
	public Publisher<Void> close() {
		return Mono.defer(() -> {
			if (!this.returned.getAndSet(true)) {
				this.onReturn.run();
			}
			return Mono.from(this.pooled.close());
		});
	}

	@Override
	public Object unwrap() {
		return (this.pooled instanceof Wrapped<?> wrapper) ? wrapper.unwrap() : this.pooled;
	}

	@Override
	public Publisher<Void> beginTransaction() {
		return this.pooled.beginTransaction();
	}

	@Override
	public Publisher<Void> beginTransaction(TransactionDefinition definition) {
		return this.pooled.beginTransaction(definition);
	}

	@Override
	public Publisher<Void> commitTransaction() {
		return this.pooled.commitTransaction();
	}

	@Override
	public Batch createBatch() {
		return this.pooled.createBatch();
	}

	@Override
	public Publisher<Void> createSavepoint(String name) {
		return this.pooled.createSavepoint(name);
	}

	@Override
	public Statement createStatement(String sql) {
		return this.pooled.createStatement(sql);
	}

	@Override
	public boolean isAutoCommit() {
		return this.pooled.isAutoCommit();
	}

	@Override
	public ConnectionMetadata getMetadata() {
		return this.pooled.getMetadata();
	}

	@Override
	public IsolationLevel getTransactionIsolationLevel() {
		return this.pooled.getTransactionIsolationLevel();
	}

	@Override
	public Publisher<Void> releaseSavepoint(String name) {
		return this.pooled.releaseSavepoint(name);
	}

	@Override
	public Publisher<Void> rollbackTransaction() {
		return this.pooled.rollbackTransaction();
	}

	@Override
	public Publisher<Void> rollbackTransactionToSavepoint(String name) {
		return this.pooled.rollbackTransactionToSavepoint(name);
	}

	@Override
	public Publisher<Void> setAutoCommit(boolean autoCommit) {
		return this.pooled.setAutoCommit(autoCommit);
	}

	@Override
	public Publisher<Void> setLockWaitTimeout(Duration timeout) {
		return this.pooled.setLockWaitTimeout(timeout);
	}

	@Override
	public Publisher<Void> setStatementTimeout(Duration timeout) {
		return this.pooled.setStatementTimeout(timeout);
	}

	@Override
	public Publisher<Void> setTransactionIsolationLevel(IsolationLevel level) {
		return this.pooled.setTransactionIsolationLevel(level);
	}

	@Override
	public Publisher<Boolean> validate(ValidationDepth depth) {
		return this.pooled.validate(depth);
	}

	@Override
	public String toString() {
		return this.pooled.toString();
	}

}
