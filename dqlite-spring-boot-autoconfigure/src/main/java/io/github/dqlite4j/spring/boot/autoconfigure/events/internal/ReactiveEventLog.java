package io.github.dqlite4j.spring.boot.autoconfigure.events.internal;

import io.github.dqlite4j.r2dbc.internal.JdbcAccess;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.Wrapped;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.r2dbc.core.binding.BindMarkersFactory;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

/**
 * Appends to the {@link EventLog} in R2DBC transactions.
 */
public final class ReactiveEventLog {

	private final EventLog log;

	private final DatabaseClient client;

	/**
	 * Create an instance for the transactions of a connection factory.
	 */
	public ReactiveEventLog(EventLog log, ConnectionFactory connections) {
		this.log = log;
		// the markers are never used, but Spring can't find them for every driver
		this.client = DatabaseClient.builder()
			.connectionFactory(connections)
			.bindMarkers(BindMarkersFactory.anonymous("?"))
			.build();
	}

	/**
	 * Do what {@link EventLog#append} does, for the transaction of the subscriber.
	 */
	public Mono<Void> append(String type, String text) {
		Mono<Void> alone = Mono.<Void>fromRunnable(() -> this.log.appendAlone(type, text))
			.subscribeOn(Schedulers.boundedElastic());
		return TransactionSynchronizationManager.forCurrentTransaction()
			.onErrorComplete(NoTransactionException.class)
			.filter((manager) -> manager.isActualTransactionActive() && manager.isSynchronizationActive())
			.singleOptional()
			.flatMap((transaction) -> this.client
				.inConnection((connection) -> tryAppend(connection, transaction.isPresent(), type, text))
				.filter((appended) -> !appended)
				.flatMap((appended) -> transaction.map((manager) -> afterCommit(manager, alone)).orElse(alone)));
	}

	/**
	 * Append an entry in the open transaction of the subscriber, if that can hold it.
	 */
	public Mono<Boolean> tryAppendInTransaction(String type, String text) {
		return this.client.inConnection((connection) -> tryAppend(connection, true, type, text));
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
