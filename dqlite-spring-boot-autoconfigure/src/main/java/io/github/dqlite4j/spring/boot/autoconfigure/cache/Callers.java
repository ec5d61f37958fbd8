package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import io.github.dqlite4j.spring.boot.autoconfigure.internal.SelectedVersion;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Knows the {@link Caller} of each thread, and ends its {@link Changes} with its
 * transaction or call.
 */
final class Callers {

	private static final boolean REACTOR = ClassUtils.isPresent("reactor.core.publisher.Mono",
			Callers.class.getClassLoader());

	private final ThreadLocal<Transaction> transactions = new ThreadLocal<>();

	private final ThreadLocal<Long> requests = new ThreadLocal<>();

	private final Invalidations invalidations;

	private final InvalidationLog log;

	private final @Nullable ReactiveCallers reactive;

	Callers(Invalidations invalidations, InvalidationLog log, BeanFactory beans) {
		this.invalidations = invalidations;
		this.log = log;
		this.reactive = REACTOR ? new ReactiveCallers(invalidations, log, beans) : null;
	}

	/** Returns the caller that uses a cache by hand. */
	Caller current() {
		Caller caller = ofThread();
		return mayBeInReactiveTransaction() ? new Caller(Invalidations.UNKNOWN, null, caller.onDefault()) : caller;
	}

	private Caller ofThread() {
		Transaction transaction = transaction();
		long since = (transaction != null) ? transaction.since : this.invalidations.now();
		Long request = this.requests.get();
		if (request != null && !TransactionSynchronizationManager.getResourceMap().isEmpty()) {
			// with open-in-view, the entity manager may have entities from the start of
			// the request
			since = Math.min(since, request);
		}
		return new Caller(since, (transaction != null) ? transaction.changes : null, SelectedVersion.current() == null);
	}

	private @Nullable Transaction transaction() {
		if (!TransactionSynchronizationManager.isActualTransactionActive()) {
			return null;
		}
		Transaction known = this.transactions.get();
		boolean unseen = (known == null || known.completed)
				&& TransactionSynchronizationManager.isSynchronizationActive();
		// we don't hear of the start if the transaction manager is no bean
		return unseen ? begin(Invalidations.UNKNOWN) : known;
	}

	private Transaction begin(long since) {
		Transaction transaction = new Transaction(since);
		TransactionSynchronizationManager.registerSynchronization(transaction);
		this.transactions.set(transaction);
		return transaction;
	}

	/**
	 * A reactive transaction is known to its subscribers only, so any thread may be in
	 * one.
	 */
	private boolean mayBeInReactiveTransaction() {
		return this.reactive != null && this.reactive.hasOpenTransactions() && transaction() == null;
	}

	private boolean mayWait() {
		return this.reactive == null || !(ReactiveCallers.isOnEventLoop() || mayBeInReactiveTransaction());
	}

	void beginRequest() {
		this.requests.set(this.invalidations.now());
	}

	void endRequest() {
		this.requests.remove();
	}

	/** Runs an annotated method. */
	@Nullable Object call(MethodInvocation invocation, Work work) throws Throwable {
		Caller caller = ofThread();
		if (caller.changes() != null) {
			return work.run(caller, invocation);
		}
		if (this.reactive != null && ReactiveCallers.handles(invocation)) {
			return this.reactive.call(invocation, work, caller.onDefault());
		}
		if (KotlinDetector.isSuspendingFunction(invocation.getMethod())) {
			return work.run(current(), invocation);
		}
		Changes changes = new Changes(this.invalidations, false);
		try {
			return work.run(new Caller(caller.since(), changes, caller.onDefault()), invocation);
		}
		finally {
			changes.end(true);
			if (!changes.unsent().isEmpty()) {
				this.log.sendRest(changes, mayWait());
			}
		}
	}

	/**
	 * Records a put or an eviction.
	 * @return what tells the other instances, and may wait for the database
	 */
	Runnable change(Caller caller, Slots slots, Changes.@Nullable Value value) {
		Changes changes = caller.changes();
		Transaction transaction = transaction();
		if (changes != null && changes.change(slots, value)) {

			// Hibernate calls entity listeners after beforeCommit
			return (transaction != null && transaction.changes == changes && transaction.committing)
					? () -> this.log.sendInTransaction(changes) : () -> {
					};
		}
		Changes alone = new Changes(this.invalidations, false);
		alone.change(slots, (changes != null && changes.mayReadUncommitted()) ? null : value);
		alone.end(true);
		return () -> this.log.sendRest(alone, mayWait());
	}

	void clear(Slots slots) {
		change(current(), slots, null).run();
	}

	TransactionExecutionListener listener(ConfigurableTransactionManager manager) {
		if (this.reactive != null && !(manager instanceof PlatformTransactionManager)) {
			return this.reactive;
		}
		return new TransactionExecutionListener() {
			@Override
			public void afterBegin(TransactionExecution execution, @Nullable Throwable failure) {
				if (failure == null && execution.isNewTransaction()
						&& TransactionSynchronizationManager.isSynchronizationActive()) {
					begin(Callers.this.invalidations.now());
				}
			}

			@Override
			public void afterCommit(TransactionExecution execution, @Nullable Throwable failure) {
				if (execution.isNewTransaction()) {
					Callers.this.transactions.remove();
				}
			}

			@Override
			public void afterRollback(TransactionExecution execution, @Nullable Throwable failure) {
				afterCommit(execution, failure);
			}
		};
	}

	/** A call of the cache interceptor. */
	interface Work {

		@Nullable Object run(Caller caller, MethodInvocation invocation) throws Throwable;

	}

	private final class Transaction implements TransactionSynchronization {

		private final Changes changes = new Changes(Callers.this.invalidations,
				!TransactionSynchronizationManager.isCurrentTransactionReadOnly());

		private final long since;

		private boolean committing;

		private boolean completed;

		Transaction(long since) {
			this.since = since;
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public void suspend() {
			Callers.this.transactions.remove();
		}

		@Override
		public void resume() {
			Callers.this.transactions.set(this);
		}

		@Override
		public void savepointRollback(Object savepoint) {
			this.changes.dropValues();
		}

		@Override
		public void beforeCommit(boolean readOnly) {
			this.committing = true;
			Callers.this.log.sendInTransaction(this.changes);
		}

		@Override
		public void afterCommit() {
			this.changes.end(true);
		}

		@Override
		public void afterCompletion(int status) {
			this.completed = true;
			this.changes.end(status == STATUS_COMMITTED);
			Callers.this.log.sendRest(this.changes, status == STATUS_COMMITTED);
		}

	}

}
