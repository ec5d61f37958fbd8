package io.github.dqlite4j.spring.internal.pool.spare;

import java.util.concurrent.CompletionStage;

import io.github.dqlite4j.spring.internal.pool.spare.PoolQueue.Place;
import io.r2dbc.spi.Connection;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/**
 * Waits for a connection of the pool, and completes without one if the borrower is sent
 * to the overflow. The connection that the pool lends later is then returned at once.
 * Reactor's own operators would drop one that comes at the same moment, and the pool
 * would never get it back.
 *
 * @param actual the borrower
 * @param place its place in the queue
 * @param diverted completes when it is sent to the overflow
 */
record QueuedSubscriber(CoreSubscriber<? super Connection> actual, Place place,
		CompletionStage<?> diverted) implements CoreSubscriber<Connection> {

	@Override
	public Context currentContext() {
		return this.actual.currentContext();
	}

	@Override
	public void onSubscribe(Subscription subscription) {
		this.actual.onSubscribe(subscription);
		this.diverted.thenRun(() -> Schedulers.parallel().schedule(this.actual::onComplete));
	}

	@Override
	public void onNext(Connection connection) {
		if (this.place.leave() == null) {
			this.actual.onNext(connection);
		}
		else {
			// on another thread, because the pool goes on with the next such borrower
			Mono.from(connection.close()).subscribeOn(Schedulers.parallel()).onErrorComplete().subscribe();
		}
	}

	@Override
	public void onError(Throwable failure) {
		if (this.place.leave() == null) {
			this.actual.onError(failure);
		}
	}

	@Override
	public void onComplete() {
		if (this.place.leave() == null) {
			this.actual.onComplete();
		}
	}

}
