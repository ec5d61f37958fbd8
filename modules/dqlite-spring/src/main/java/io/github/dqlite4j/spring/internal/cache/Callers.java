package io.github.dqlite4j.spring.internal.cache;

import java.lang.reflect.Method;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.spring.internal.cache.Caller.Scope;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.spring.internal.versions.SelectedVersion;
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
public final class Callers {

	private static final boolean REACTOR = ClassUtils.isPresent("reactor.core.publisher.Mono",
			Callers.class.getClassLoader());

	private final ThreadLocal<Transaction> transactions = new ThreadLocal<>();

	private final ThreadLocal<Long> requests = new ThreadLocal<>();

	private final Invalidations invalidations;

	private final InvalidationLog log;

	private final @Nullable ReactiveCallers reactive;

	/**
	 * Create the callers of the caches of an application.
	 */
	public Callers(Invalidations invalidations, InvalidationLog log, BeanFactory beans) {
		this.invalidations = invalidations;
		this.log = log;
		this.reactive = REACTOR ? new ReactiveCallers(invalidations, log, beans) : null;
	}

	static boolean isReactive(Method method) {
		return REACTOR && ReactiveCallers.handles(method);
	}

	/** Returns the caller that uses a cache by hand. */
	Caller current() {
		Caller caller = ofThread();
		return mayBeInReactiveTransaction() ? new Caller(Invalidations.UNKNOWN, null, caller.onDefault(), Scope.WRITING)
				: caller;
	}

	private Caller ofThread() {
		Transaction transaction = transaction();
		Changes changes = (transaction != null) ? transaction.changes : null;
		long since = (transaction != null) ? transaction.since : this.invalidations.now();
		Scope scope = (transaction != null) ? Scope.READING : Scope.CALL;
		Long request = this.requests.get();
		if (request != null && !TransactionSynchronizationManager.getResourceMap().isEmpty()) {
			// with open-in-view, the entity manager may have entities from the start of
			// the request
			since = Math.min(since, request);
			scope = Scope.READING;
		}
		if ((changes != null && changes.mayReadUncommitted()) || DqliteDataSource.currentThreadHoldsWriteLock()) {
			scope = Scope.WRITING;
		}
		return new Caller(since, changes, SelectedVersion.current() == null, scope);
	}

	/** Whether a caller has no snapshot or entity yet, from which a load could read. */
	boolean hasReadNothing(Caller caller) {
		if (caller.scope() == Scope.CALL) {
			return true;
		}
		Transaction transaction = this.transactions.get();
		boolean inRequest = this.requests.get() != null;
		if (inRequest && !ThreadTransaction.holdsNoData()) {
			return false;
		}
		if (transaction == null) {
			return inRequest && caller.scope() == Scope.READING;
		}
		return !transaction.completed && transaction.changes == caller.changes() && ThreadTransaction.hasRunNothing();
	}

	/** Whether a caller may take a value without a further poll. */
	boolean isTrusted(Caller caller) {
		return caller.isCaughtUp() || this.log.mayTrustLastPoll(caller);
	}

	/**
	 * Waits for a poll if the caller needs one, and this thread may wait.
	 * @return whether the caller may take a value
	 */
	boolean catchUp(Caller caller) {
		if (isTrusted(caller)) {
			return true;
		}
		if (this.reactive != null && ReactiveCallers.isOnEventLoop()) {
			return caller.checksLater();
		}
		try {
			if (this.log.catchUp(caller).get(EventLog.CATCH_UP_PATIENCE.toNanos(), TimeUnit.NANOSECONDS)) {
				caller.caughtUp();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException | TimeoutException ex) {
			// a miss, whose load waits for the database or reports what is wrong with it
			return false;
		}
		return caller.isCaughtUp();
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

	/**
	 * Note that this thread begins a web request, which may keep an entity manager open.
	 */
	public void beginRequest() {
		this.requests.set(this.invalidations.now());
	}

	/**
	 * Note that the web request of this thread is over.
	 */
	public void endRequest() {
		this.requests.remove();
	}

	/** Runs an annotated method. */
	@Nullable Object call(MethodInvocation invocation, Work work) throws Throwable {
		Caller caller = ofThread();
		if (caller.changes() != null) {
			return work.run(caller, invocation);
		}
		if (this.reactive != null && isReactive(invocation.getMethod())) {
			return this.reactive.call(invocation, work, caller);
		}
		if (KotlinDetector.isSuspendingFunction(invocation.getMethod())) {
			return work.run(current(), invocation);
		}
		Changes changes = new Changes(this.invalidations, false);
		try {
			Scope scope = mayBeInReactiveTransaction() ? Scope.WRITING : caller.scope();
			return work.run(new Caller(caller.since(), changes, caller.onDefault(), scope), invocation);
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

		/** Whether it only reads caches, with keys that may depend on the thread. */
		boolean readsByThread();

		/** Whether our caches are left to a second call inside the transaction. */
		boolean continuesInTransaction();

	}

	private final class Transaction implements TransactionSynchronization {

		private final Changes changes = new Changes(Callers.this.invalidations,
				!TransactionSynchronizationManager.isCurrentTransactionReadOnly());

		private final long since;

		private boolean committing;

		private boolean commitTried;

		private boolean skipped;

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
			sendIfWriting();
			this.commitTried = true;
		}

		/** Later callbacks of {@code beforeCommit} may have made the first write. */
		@Override
		public void beforeCompletion() {
			if (this.committing && this.skipped) {
				sendIfWriting();
			}
		}

		/**
		 * A transaction that only evicts has nothing to commit together, and the holder
		 * of the write lock may be waiting for it. So it sends after its end.
		 */
		private void sendIfWriting() {
			this.skipped = !this.changes.unsent().isEmpty() && !ThreadTransaction.writes();
			if (!this.skipped) {
				Callers.this.log.sendInTransaction(this.changes);
			}
		}

		@Override
		public void afterCommit() {
			this.changes.end(true);
		}

		@Override
		public void afterCompletion(int status) {
			this.completed = true;
			this.changes.end(status == STATUS_COMMITTED);
			Callers.this.log.sendAfter(this.changes, status == STATUS_COMMITTED, this.commitTried);
		}

	}

}
