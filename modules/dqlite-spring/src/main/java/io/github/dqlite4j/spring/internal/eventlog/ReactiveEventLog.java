package io.github.dqlite4j.spring.internal.eventlog;

import java.time.Duration;

import io.github.dqlite4j.r2dbc.internal.JdbcAccess;
import io.github.dqlite4j.r2dbc.internal.LockHolders;
import io.github.dqlite4j.spring.internal.pool.spare.ContextConnection;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.Wrapped;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

import org.springframework.r2dbc.connection.ConnectionHolder;
import org.springframework.r2dbc.connection.TransactionAwareConnectionFactoryProxy;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.support.ResourceHolder;

/**
 * Appends to the {@link EventLog} in R2DBC transactions.
 */
public final class ReactiveEventLog {

	private static final Logger logger = LoggerFactory.getLogger(ReactiveEventLog.class);

	private static final Duration LOCK_POLL = Duration.ofMillis(50);

	private final EventLog log;

	private final ConnectionFactory connections;

	/**
	 * Create an instance for the transactions of a connection factory.
	 */
	public ReactiveEventLog(EventLog log, ConnectionFactory connections) {
		this.log = log;
		this.connections = (connections instanceof TransactionAwareConnectionFactoryProxy proxy)
				? proxy.getTargetConnectionFactory() : connections;
	}

	/**
	 * Do what {@link EventLog#append} does, for the transaction of the subscriber.
	 */
	public Mono<Void> append(String type, String text) {
		return TransactionSynchronizationManager.forCurrentTransaction()
			.onErrorComplete(NoTransactionException.class)
			.filter(TransactionSynchronizationManager::isActualTransactionActive)
			.map((manager) -> manager.isSynchronizationActive() ? appendInTransaction(manager, type, text)
					: appendAfterTransaction(type, text))
			.defaultIfEmpty(commitAlone(type, text, () -> this.log.writer().appendWithoutTransaction(type, text)))
			.flatMap((append) -> append);
	}

	private Mono<Void> appendInTransaction(TransactionSynchronizationManager manager, String type, String text) {
		return tryAppendInTransaction(type, text).filter((appended) -> !appended)
			.flatMap((appended) -> afterCommit(manager, appendAfterTransaction(type, text)));
	}

	/**
	 * Append an entry in the open transaction of the subscriber, if that can hold it.
	 */
	public Mono<Boolean> tryAppendInTransaction(String type, String text) {
		return TransactionContextManager.currentContext()
			.onErrorComplete(NoTransactionException.class)
			.flatMap((context) -> Mono.justOrEmpty(connectionOfCurrentTransaction(context)))
			.flatMap((connection) -> tryAppend(connection, true, type, text))
			.defaultIfEmpty(false);
	}

	/**
	 * In a transaction of another database, the connection of an outer one stays bound.
	 * So ours is the current one only if all other transactions began before it. In doubt
	 * it is not: the entry is then a commit of its own, but never has the wrong outcome.
	 */
	private @Nullable Connection connectionOfCurrentTransaction(TransactionContext context) {
		Object own = new TransactionSynchronizationManager(context).getResource(this.connections);
		Connection connection = (own instanceof ConnectionHolder holder) ? connectionOf(holder) : null;
		boolean current = context.getResources()
			.values()
			.stream()
			.filter((other) -> other != own && mayBeInTransaction(other))
			.allMatch((other) -> connection instanceof ContextConnection ours && ours.isInside(other));
		return current ? connection : null;
	}

	private static boolean mayBeInTransaction(Object resource) {
		if (resource instanceof ConnectionHolder holder) {
			Connection connection = connectionOf(holder);
			return connection != null && !connection.isAutoCommit();
		}
		return resource instanceof ResourceHolder;
	}

	private static @Nullable Connection connectionOf(ConnectionHolder holder) {
		try {
			return holder.getConnection();
		}
		catch (IllegalStateException ex) {
			// the only public way to learn that a holder has released its connection
			return null;
		}
	}

	/**
	 * Append the entry of a transaction that has ended. An outer one may hold the write
	 * lock, and be unable to step aside. It also waits for us, so the entry is then
	 * appended in the background, once the lock is free.
	 */
	private Mono<Void> appendAfterTransaction(String type, String text) {
		Runnable alone = () -> this.log.appendAlone(type, text);
		return commitAlone(type, text, alone).onErrorResume(LogWriter::isRefusedByOuterTransaction,
				(refusal) -> Mono.deferContextual((subscriber) -> {
					Mono.delay(LOCK_POLL)
						.repeat(() -> holdsWriteLock(this.connections, subscriber))
						.then(blocking(alone))
						.subscribe(null, (ex) -> logger
							.error("Could not publish the entry {} of a committed transaction", type, ex));
					return Mono.empty();
				}));
	}

	/**
	 * The holder of the write lock borrows from the spare pool, where it waits for
	 * nobody. Its transaction would not step aside for a connection of the log.
	 */
	private Mono<Void> commitAlone(String type, String text, Runnable withoutPool) {
		return Mono.deferContextual((subscriber) -> {
			Mono<Boolean> withPool = holdsWriteLock(this.connections, subscriber)
					? Mono.usingWhen(this.connections.create(),
							(connection) -> tryAppend(connection, false, type, text), Connection::close)
					: Mono.just(false);
			return withPool.filter((appended) -> !appended).flatMap((appended) -> blocking(withoutPool));
		});
	}

	private static Mono<Void> blocking(Runnable work) {
		return Mono.<Void>fromRunnable(work).subscribeOn(Schedulers.boundedElastic());
	}

	private static boolean holdsWriteLock(@Nullable Object factory, ContextView subscriber) {
		if (factory instanceof LockHolders driver) {
			return driver.holdsWriteLock(subscriber);
		}
		return factory instanceof Wrapped<?> wrapped && holdsWriteLock(wrapped.unwrap(), subscriber);
	}

	private Mono<Boolean> tryAppend(@Nullable Object connection, boolean transaction, String type, String text) {
		if (connection instanceof JdbcAccess driver) {
			return driver.withJdbc((jdbc) -> this.log.writer().tryAppend(jdbc, transaction, type, text));
		}
		return (connection instanceof Wrapped<?> wrapped) ? tryAppend(wrapped.unwrap(), transaction, type, text)
				: Mono.just(false);
	}

	private static Mono<Void> afterCommit(TransactionSynchronizationManager manager, Mono<Void> append) {
		Mono<Void> once = append.cache();
		manager.registerSynchronization(new TransactionSynchronization() {

			/**
			 * Precedes what later callbacks publish. A failure is left to
			 * afterCompletion, where Spring only logs it.
			 */
			@Override
			public Mono<Void> afterCommit() {
				return once.onErrorComplete();
			}

			@Override
			public Mono<Void> afterCompletion(int status) {
				return (status == STATUS_COMMITTED) ? once : Mono.empty();
			}

		});
		return Mono.empty();
	}

}
