package io.github.dqlite4j.spring.internal.cache;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.spring.internal.cache.Caller.Scope;
import io.github.dqlite4j.spring.internal.eventlog.ReactiveEventLog;
import io.github.dqlite4j.spring.internal.versions.SelectedVersion;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.Ordered;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Does what {@link Callers} does for methods that return a {@code Mono} or {@code Flux}.
 * Their transaction is only known at the subscription, where a {@link ReactiveCall} joins
 * it.
 */
final class ReactiveCallers implements TransactionExecutionListener {

	private static final Logger logger = LoggerFactory.getLogger(ReactiveCallers.class);

	private final Set<Method> repeated = ConcurrentHashMap.newKeySet();

	/**
	 * When each transaction began. A subscriber can't tell which of them is its own, and
	 * takes the oldest.
	 */
	private final Map<TransactionExecution, Long> open = new WeakHashMap<>();

	private final ReentrantLock lock = new ReentrantLock();

	private final Invalidations invalidations;

	private final InvalidationLog log;

	private final ObjectProvider<ReactiveEventLog> events;

	private volatile boolean anyOpen;

	ReactiveCallers(Invalidations invalidations, InvalidationLog log, BeanFactory beans) {
		this.invalidations = invalidations;
		this.log = log;
		this.events = beans.getBeanProvider(ReactiveEventLog.class);
	}

	static boolean isOnEventLoop() {
		return Schedulers.isInNonBlockingThread();
	}

	static boolean handles(Method method) {
		Class<?> type = method.getReturnType();
		return type == Mono.class || type == Flux.class || type == Publisher.class;
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
		if (failure == null) {
			oldestAfter(() -> this.open.put(transaction, this.invalidations.now()));
		}
	}

	boolean hasOpenTransactions() {
		return this.anyOpen && oldestAfter(() -> {
		}) != Invalidations.UNKNOWN;
	}

	private long oldestAfter(Runnable change) {
		this.lock.lock();
		try {
			change.run();
			this.open.keySet().removeIf(TransactionExecution::isCompleted);
			this.anyOpen = !this.open.isEmpty();
			return this.open.values().stream().min(Long::compare).orElse(Invalidations.UNKNOWN);
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Runs the cache interceptor on this thread, as Spring does. */
	@Nullable Object call(MethodInvocation invocation, Callers.Work work, Caller thread) throws Throwable {
		ReactiveCall call = new ReactiveCall(invocation, work, thread, this.invalidations, this.log,
				() -> warnOfRepetition(invocation.getMethod()));
		if (!call.start(hasOpenTransactions())) {
			return null;
		}
		Flux<Object> result = Flux.deferContextual((context) -> {
			boolean onDefault = thread.onDefault() && !context.hasKey(SelectedVersion.class);
			return TransactionSynchronizationManager.forCurrentTransaction()
				.onErrorComplete(NoTransactionException.class)
				.filter((manager) -> manager.isActualTransactionActive() && manager.isSynchronizationActive())
				.map(this::transaction)
				.map((transaction) -> call.resultFor(transaction.caller(onDefault)))
				.defaultIfEmpty(Flux.usingWhen(Mono.fromSupplier(() -> new Changes(this.invalidations, false)),
						(changes) -> call
							.resultFor(new Caller(this.invalidations.now(), changes, onDefault, Scope.CALL)),
						(changes) -> end(changes, true, true)))
				.flatMapMany((running) -> running);
		}).doOnEach(call::emits);
		return (invocation.getMethod().getReturnType() == Mono.class) ? result.singleOrEmpty() : result;
	}

	private void warnOfRepetition(Method method) {
		if (this.repeated.add(method)) {
			logger.warn("{} was called at its subscription, because its cached value was no longer valid by then."
					+ " That is harmless unless it reads a thread-local, such as the tenant, that is not registered with"
					+ " Micrometer's context propagation. Register such a one, or pass its value as an argument.",
					ClassUtils.getQualifiedMethodName(method));
		}
	}

	private Transaction transaction(TransactionSynchronizationManager manager) {
		this.lock.lock();
		try {
			for (TransactionSynchronization known : manager.getSynchronizations()) {
				if (known instanceof Transaction transaction) {
					return transaction;
				}
			}
			Transaction transaction = new Transaction(
					new Changes(this.invalidations, !manager.isCurrentTransactionReadOnly()));
			manager.registerSynchronization(transaction);
			return transaction;
		}
		finally {
			this.lock.unlock();
		}
	}

	private Mono<Void> end(Changes changes, boolean committed, boolean commitTried) {
		return Mono.defer(() -> {
			changes.end(committed);
			return changes.unsent().isEmpty() ? Mono.empty()
					: Mono.<Void>fromRunnable(() -> this.log.sendAfter(changes, committed, commitTried))
						.subscribeOn(Schedulers.boundedElastic())
						.cache();
		});
	}

	private final class Transaction implements TransactionSynchronization, Ordered {

		private final long since = oldestAfter(() -> {
		});

		private final Changes changes;

		private volatile boolean commitTried;

		Transaction(Changes changes) {
			this.changes = changes;
		}

		Caller caller(boolean onDefault) {
			return new Caller(this.since, this.changes, onDefault,
					this.changes.mayReadUncommitted() ? Scope.WRITING : Scope.READING);
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public Mono<Void> beforeCommit(boolean readOnly) {
			return sendInTransaction().doOnSuccess((nothing) -> this.commitTried = true);
		}

		private Mono<Void> sendInTransaction() {
			Set<Slots> unsent = this.changes.unsent();
			ReactiveEventLog target = (unsent.isEmpty() || !ReactiveCallers.this.log.canSend()) ? null
					: ReactiveCallers.this.events.getIfAvailable();
			if (target == null) {
				return Mono.empty();
			}
			return target
				.tryAppendInTransaction(InvalidationLog.TYPE,
						ReactiveCallers.this.log.entryFor(this.changes, Slots.numbers(unsent)))
				.filter(Boolean::booleanValue)
				.doOnNext((appended) -> this.changes.markSent(unsent))
				.then();
		}

		@Override
		public Mono<Void> afterCommit() {
			return Mono.fromRunnable(() -> this.changes.end(true));
		}

		@Override
		public Mono<Void> afterCompletion(int status) {
			return end(this.changes, status == STATUS_COMMITTED, this.commitTried);
		}

	}

}
