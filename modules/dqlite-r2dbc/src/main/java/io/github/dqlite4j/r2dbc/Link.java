package io.github.dqlite4j.r2dbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A JDBC connection with its thread, and the state that its statements and results share.
 */
final class Link {

	private final Connection jdbc;

	private final Worker worker;

	private final OuterTransactions outer;

	private final Transactions transactions;

	private final Set<Cursor> cursors = ConcurrentHashMap.newKeySet();

	/**
	 * The number of rollbacks, releases and closings that wait for the thread.
	 */
	private final AtomicInteger endings = new AtomicInteger();

	private volatile Duration statementTimeout;

	private volatile @Nullable Cancellation running;

	Link(Connection jdbc, Worker worker, OuterTransactions outer, FactoryOptions options) throws SQLException {
		this.jdbc = jdbc;
		this.worker = worker;
		this.outer = outer;
		this.transactions = new Transactions(jdbc, options.connection().busyTimeout().toMillis(), outer, worker);
		this.statementTimeout = options.statementTimeout();
	}

	Connection jdbc() {
		return this.jdbc;
	}

	Worker worker() {
		return this.worker;
	}

	OuterTransactions outer() {
		return this.outer;
	}

	Transactions transactions() {
		return this.transactions;
	}

	Duration statementTimeout() {
		return this.statementTimeout;
	}

	void setStatementTimeout(Duration timeout) {
		this.statementTimeout = timeout;
	}

	void opened(Cursor cursor) {
		this.cursors.add(cursor);
	}

	void closed(Cursor cursor) {
		this.cursors.remove(cursor);
	}

	void setRunning(@Nullable Cancellation running) {
		this.running = running;
	}

	/**
	 * End the statement that keeps the thread busy. Called by any thread.
	 */
	void abortRunning() {
		Cancellation current = this.running;
		if (current != null) {
			current.abort();
		}
	}

	/**
	 * Return whether there is a transaction that the application may still commit.
	 */
	boolean hasTransactionToKeep() {
		return !this.transactions.isAutoCommit() && this.endings.get() == 0;
	}

	/**
	 * Run an action for each subscriber. Cancelling does not stop it.
	 */
	Mono<Void> run(Action action) {
		return call(() -> {
			action.run();
			return null;
		});
	}

	/**
	 * Like {@link #run}, for a task with a value.
	 */
	<T> Mono<T> call(Call.Task<T> task) {
		return Mono.deferContextual((context) -> {
			Object scope = OuterTransactions.scope(context);
			return new Call<>(this.worker, () -> this.outer.run(scope, task));
		});
	}

	/**
	 * Run an action that rolls back. Cancelled statements and results that are still
	 * arriving are not waited for.
	 */
	Mono<Void> end(Action action) {
		return Mono.defer(() -> {
			this.endings.incrementAndGet();
			return new Call<>(this.worker, () -> {
				try {
					this.cursors.forEach(Cursor::interrupt);
					action.run();
					return null;
				}
				finally {
					this.endings.decrementAndGet();
				}
			});
		});
	}

	void discardResults() {
		this.cursors.forEach(Cursor::discard);
	}

	/**
	 * Blocking work without a value.
	 */
	@FunctionalInterface
	interface Action {

		void run() throws SQLException;

	}

}
