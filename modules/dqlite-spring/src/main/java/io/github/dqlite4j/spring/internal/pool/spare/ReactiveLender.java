package io.github.dqlite4j.spring.internal.pool.spare;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.r2dbc.internal.LockHolders;
import io.github.dqlite4j.spring.internal.pool.spare.PoolQueue.Place;
import io.github.dqlite4j.spring.internal.pool.spare.SpareLoans.Loan;
import io.github.dqlite4j.spring.internal.pool.spare.SpareLoans.Part;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.PoolMetrics;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.R2dbcTimeoutException;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.ContextView;

import org.springframework.transaction.reactive.TransactionContext;

/**
 * Serves a subscriber that holds a connection from the copies of a pool. Spring's
 * transaction context takes the place of the thread: an outer transaction shares it with
 * its inner ones and its callbacks. Other subscribers only get into the overflow, if
 * {@link PoolQueue} sends them there.
 */
public final class ReactiveLender {

	private final Map<TransactionContext, Integer> held = new ConcurrentHashMap<>();

	private final ConnectionPool pool;

	private final Map<Part, ConnectionPool> copies;

	private final SpareLoans loans;

	private final LockHolders holders;

	private final PoolQueue queue;

	/**
	 * Create the lender for a pool and its copies.
	 */
	public ReactiveLender(ConnectionPool pool, Map<Part, ConnectionPool> copies, SpareLoans loans,
			LockHolders holders) {
		this.pool = pool;
		this.copies = copies;
		this.loans = loans;
		this.holders = holders;
		PoolMetrics metrics = pool.getMetrics().orElseThrow();
		this.queue = new PoolQueue(loans, metrics.getMaxAllocatedSize(), metrics::acquiredSize);
	}

	/**
	 * Return a connection for a subscriber, from the pool or one of its copies.
	 */
	public Mono<Connection> borrow(ContextView subscriber) {
		if (!subscriber.hasKey(TransactionContext.class)) {
			return borrowFirst(subscriber);
		}
		TransactionContext context = subscriber.get(TransactionContext.class);
		boolean holdsWriteLock = this.holders.holdsWriteLock(subscriber);
		List<Object> resources = new ArrayList<>(context.getResources().values());
		Mono<Connection> borrowed = (!holdsWriteLock && !this.held.containsKey(context)) ? borrowFirst(context)
				: borrowSpare(this.loans.begin(context, this.holders.holdsWholeLock(subscriber),
						this.queue.room(holdsWriteLock)));
		return borrowed.map((connection) -> {
			this.held.merge(context, 1, Integer::sum);
			return new ContextConnection(connection, resources,
					() -> this.held.computeIfPresent(context, (key, count) -> (count > 1) ? count - 1 : null));
		});
	}

	private Mono<Connection> borrowFirst(Object borrower) {
		CompletableFuture<Boolean> diverted = new CompletableFuture<>();
		Place place = this.queue.enter(borrower, () -> diverted.complete(true));
		Mono<Connection> pooled = !place.asksPool() ? Mono.empty() : Mono.fromDirect((actual) -> this.pool.create()
			.subscribe(new QueuedSubscriber(Operators.toCoreSubscriber(actual), place, diverted)));
		// the overflow can't connect if the leader is at its limit of connections
		Mono<Connection> overflow = Mono
			.defer(() -> borrowSpare(Objects.requireNonNull(place.leave())).onErrorResume((ex) -> this.pool.create()));
		return pooled.switchIfEmpty(overflow).doOnCancel(() -> {
			Loan loan = place.leave();
			if (loan != null) {
				loan.stopWaiting();
			}
		});
	}

	private Mono<Connection> borrowSpare(Loan loan) {
		return Objects.requireNonNull(this.copies.get(loan.part())).create().<Connection>map((connection) -> {
			ContextConnection lent = new ContextConnection(connection, List.of(), loan::stopWaiting);
			loan.lent(lent::isReturned);
			return lent;
		})
			.onErrorMap(R2dbcTimeoutException.class, (ex) -> explain(ex, loan))
			.doOnTerminate(loan::stopWaiting)
			.doOnCancel(loan::stopWaiting);
	}

	/**
	 * Close the queue and the copies, but not the pool.
	 */
	public void close() {
		this.queue.close();
		this.copies.values().forEach(ConnectionPool::dispose);
	}

	private R2dbcTimeoutException explain(R2dbcTimeoutException ex, Loan loan) {
		String exhaustion = this.loans.describeExhaustion(loan);
		return (exhaustion != null)
				? new R2dbcTimeoutException(exhaustion, SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION, ex) : ex;
	}

}
