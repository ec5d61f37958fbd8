package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.spring.boot.autoconfigure.events.internal.ReactiveEventLog;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.SelectedVersion;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.Ordered;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

/**
 * Does what {@link Callers} does for methods that return a {@code Mono} or {@code Flux}.
 * Their caller is only known at the subscription, so the cache is asked then.
 */
final class ReactiveCallers implements TransactionExecutionListener {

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

	static boolean handles(MethodInvocation invocation) {
		Class<?> type = invocation.getMethod().getReturnType();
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

	Object call(MethodInvocation invocation, Callers.Work work, boolean threadOnDefault) {
		Flux<Object> result = Flux.deferContextual((context) -> {
			boolean onDefault = threadOnDefault && !context.hasKey(SelectedVersion.class);
			return TransactionSynchronizationManager.forCurrentTransaction()
				.onErrorComplete(NoTransactionException.class)
				.filter((manager) -> manager.isActualTransactionActive() && manager.isSynchronizationActive())
				.map(this::transaction)
				.map((transaction) -> run(invocation, work,
						new Caller(transaction.since, transaction.changes, onDefault)))
				.defaultIfEmpty(Flux.usingWhen(Mono.fromSupplier(() -> new Changes(this.invalidations, false)),
						(changes) -> run(invocation, work, new Caller(this.invalidations.now(), changes, onDefault)),
						(changes) -> end(changes, true)))
				.flatMapMany((running) -> running);
		});
		return (invocation.getMethod().getReturnType() == Mono.class) ? result.singleOrEmpty() : result;
	}

	private static Flux<Object> run(MethodInvocation invocation, Callers.Work work, Caller caller) {
		try {
			// a retry subscribes again, and aspects further on look for the invocation in
			// their thread
			MethodInvocation again = ((ProxyMethodInvocation) invocation).invocableClone();
			Object result = work.run(caller,
					new CacheAdvice.Relayed(again, again.getThis(), ExposeInvocationInterceptor.INSTANCE));
			return (result != null) ? Flux.from((Publisher<?>) result) : Flux.empty();
		}
		catch (Throwable ex) {
			return Flux.error(ex);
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

	private Mono<Void> end(Changes changes, boolean committed) {
		return Mono.defer(() -> {
			changes.end(committed);
			return changes.unsent().isEmpty() ? Mono.empty()
					: Mono.<Void>fromRunnable(() -> this.log.sendRest(changes, committed))
						.subscribeOn(Schedulers.boundedElastic())
						.cache();
		});
	}

	private final class Transaction implements TransactionSynchronization, Ordered {

		private final long since = oldestAfter(() -> {
		});

		private final Changes changes;

		Transaction(Changes changes) {
			this.changes = changes;
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public Mono<Void> beforeCommit(boolean readOnly) {
			Set<Slots> unsent = this.changes.unsent();
			ReactiveEventLog target = unsent.isEmpty() ? null : ReactiveCallers.this.events.getIfAvailable();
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
			return end(this.changes, status == STATUS_COMMITTED);
		}

	}

}
