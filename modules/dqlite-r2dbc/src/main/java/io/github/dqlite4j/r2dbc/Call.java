package io.github.dqlite4j.r2dbc;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

/**
 * Runs a task on the thread of a connection, for one subscriber. Unlike with
 * {@link Mono#create}, a value that is not delivered always goes back to its task.
 *
 * @param <T> the type of the value
 */
final class Call<T> extends Mono<T> {

	private static final Logger logger = LoggerFactory.getLogger(Call.class);

	private static final int REQUESTED = 1;

	private static final int READY = 2;

	private static final int CANCELLED = 4;

	private final Worker worker;

	private final Task<T> task;

	Call(Worker worker, Task<T> task) {
		this.worker = worker;
		this.task = task;
	}

	@Override
	public void subscribe(CoreSubscriber<? super T> subscriber) {
		Delivery delivery = new Delivery(subscriber);
		subscriber.onSubscribe(delivery);
		this.worker.execute(delivery);
	}

	/**
	 * Blocking work. By default, it goes on when the subscriber cancels.
	 *
	 * @param <T> the type of the value
	 */
	@FunctionalInterface
	interface Task<T> {

		@Nullable T run() throws SQLException;

		/**
		 * Stop early. Called by any thread, and must not block.
		 */
		default void cancel() {
		}

		/**
		 * Release a value that nobody gets. Called by any thread, and must not block.
		 */
		default void discard(T value) {
		}

		/**
		 * Note a failure that nobody gets. Called by the thread that has run the task.
		 */
		default void failedInSilence(Throwable failure) {
		}

	}

	private final class Delivery implements Subscription, Runnable {

		private final CoreSubscriber<? super T> subscriber;

		private final AtomicInteger state = new AtomicInteger();

		private volatile @Nullable T value;

		Delivery(CoreSubscriber<? super T> subscriber) {
			this.subscriber = subscriber;
		}

		@Override
		public void run() {
			T result;
			try {
				result = Call.this.task.run();
			}
			catch (Throwable ex) {
				fail((ex instanceof SQLException failure) ? Errors.of(failure, null) : ex);
				return;
			}
			this.value = result;
			int before = set(READY);
			if ((before & CANCELLED) != 0) {
				discard();
			}
			else if (result == null || before == REQUESTED) {
				Call.this.worker.signal(this::deliver);
			}
		}

		private void fail(Throwable failure) {
			if ((set(READY) & CANCELLED) == 0) {
				Call.this.worker.signal(() -> this.subscriber.onError(failure));
			}
			else {
				Call.this.task.failedInSilence(failure);
				logger.debug("A cancelled call has ended with an error: {}", failure.getMessage());
			}
		}

		@Override
		public void request(long count) {
			if (Operators.validate(count) && set(REQUESTED) == READY && this.value != null) {
				deliver();
			}
		}

		@Override
		public void cancel() {
			int before = set(CANCELLED);
			if (before == READY) {
				discard();
			}
			else if ((before & (READY | CANCELLED)) == 0) {
				Call.this.task.cancel();
			}
		}

		private int set(int flag) {
			return this.state.getAndUpdate((flags) -> flags | flag);
		}

		private void deliver() {
			T result = this.value;
			if (result != null) {
				this.subscriber.onNext(result);
			}
			this.subscriber.onComplete();
		}

		private void discard() {
			T result = this.value;
			if (result != null) {
				Call.this.task.discard(result);
			}
		}

	}

}
