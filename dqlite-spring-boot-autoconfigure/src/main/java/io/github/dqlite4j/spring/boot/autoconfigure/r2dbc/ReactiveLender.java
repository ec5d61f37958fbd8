package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.r2dbc.internal.LockHolders;
import io.github.dqlite4j.spring.boot.autoconfigure.pool.internal.ContextConnection;
import io.github.dqlite4j.spring.boot.autoconfigure.pool.internal.SpareLoans;
import io.github.dqlite4j.spring.boot.autoconfigure.pool.internal.SpareLoans.Loan;
import io.github.dqlite4j.spring.boot.autoconfigure.pool.internal.SpareLoans.Part;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.R2dbcTimeoutException;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import org.springframework.transaction.reactive.TransactionContext;

/**
 * Serves a subscriber that holds a connection from the copies of a pool. Spring's
 * transaction context takes the place of the thread: an outer transaction shares it with
 * its inner ones and its callbacks.
 */
final class ReactiveLender {

	private final Map<TransactionContext, Integer> held = new ConcurrentHashMap<>();

	private final ConnectionPool pool;

	private final Map<Part, ConnectionPool> copies;

	private final SpareLoans loans;

	private final LockHolders holders;

	ReactiveLender(ConnectionPool pool, Map<Part, ConnectionPool> copies, SpareLoans loans, LockHolders holders) {
		this.pool = pool;
		this.copies = copies;
		this.loans = loans;
		this.holders = holders;
	}

	Mono<Connection> borrow(ContextView subscriber) {
		if (!subscriber.hasKey(TransactionContext.class)) {
			return this.pool.create();
		}
		TransactionContext context = subscriber.get(TransactionContext.class);
		boolean holdsWriteLock = this.holders.holdsWriteLock(subscriber);
		if (!holdsWriteLock && !this.held.containsKey(context)) {
			return borrow(this.pool, context).cast(Connection.class);
		}
		Loan loan = this.loans.begin(context, holdsWriteLock);
		return borrow(Objects.requireNonNull(this.copies.get(loan.part())), context)
			.doOnNext((connection) -> loan.lent(connection::isReturned))
			.onErrorMap(R2dbcTimeoutException.class, (ex) -> explain(ex, loan))
			.doOnTerminate(loan::stopWaiting)
			.doOnCancel(loan::stopWaiting)
			.cast(Connection.class);
	}

	private Mono<ContextConnection> borrow(ConnectionPool lender, TransactionContext context) {
		List<Object> resources = new ArrayList<>(context.getResources().values());
		return lender.create().map((connection) -> {
			this.held.merge(context, 1, Integer::sum);
			return new ContextConnection(connection, resources,
					() -> this.held.computeIfPresent(context, (key, count) -> (count > 1) ? count - 1 : null));
		});
	}

	private R2dbcTimeoutException explain(R2dbcTimeoutException ex, Loan loan) {
		String exhaustion = this.loans.describeExhaustion(loan);
		return (exhaustion != null)
				? new R2dbcTimeoutException(exhaustion, SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION, ex) : ex;
	}

}
