package io.github.dqlite4j.r2dbc;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;

/**
 * Reads and maps rows on the thread of their connection, as far as they are requested.
 * Other work of the connection runs while nothing is requested.
 *
 * @param <T> the type of the mapped values
 */
final class RowSubscription<T> implements Subscription, Runnable {

	private final Cursor cursor;

	private final Worker worker;

	private final Mapping<T> mapping;

	private final CoreSubscriber<? super T> subscriber;

	private final AtomicLong requested = new AtomicLong();

	/**
	 * The calls that the thread has not looked at. It does not return to zero at the end.
	 */
	private final AtomicInteger calls = new AtomicInteger(1);

	private volatile boolean cancelled;

	private volatile boolean done;

	private boolean onRow;

	private boolean afterRows;

	private long count;

	private long emitted;

	/**
	 * The mapped number of changed rows, which follows the rows.
	 */
	private @Nullable T last;

	private RowSubscription(Cursor cursor, Mapping<T> mapping, CoreSubscriber<? super T> subscriber) {
		this.cursor = cursor;
		this.worker = cursor.worker();
		this.mapping = mapping;
		this.subscriber = subscriber;
	}

	/**
	 * Return the mapped segments of a cursor, for one subscriber.
	 */
	static <T> Flux<T> flux(Cursor cursor, Mapping<T> mapping) {
		return new Flux<>() {

			@Override
			public void subscribe(CoreSubscriber<? super T> subscriber) {
				RowSubscription<T> subscription = new RowSubscription<>(cursor, mapping, subscriber);
				subscriber.onSubscribe(subscription);
				cursor.worker().execute(subscription);
			}

		};
	}

	@Override
	public void request(long more) {
		if (Operators.validate(more)) {
			this.requested.accumulateAndGet(more, Operators::addCap);
			schedule();
		}
	}

	@Override
	public void cancel() {
		if (!this.cancelled && !this.done) {
			this.cancelled = true;
			this.cursor.cancellation().request();
			schedule();
		}
	}

	private void schedule() {
		if (this.calls.getAndIncrement() == 0) {
			this.worker.execute(this);
		}
	}

	@Override
	public void run() {
		int seen = this.calls.get();
		while (true) {
			boolean goesOn = step();
			if (this.done) {
				return;
			}
			if (!this.worker.isCurrent()) {
				this.worker.execute(this);
				return;
			}
			if (!goesOn) {
				seen = this.calls.addAndGet(-seen);
				if (seen == 0) {
					return;
				}
			}
		}
	}

	/**
	 * Advance by one segment.
	 * @return whether there may be more to do without another request
	 */
	private boolean step() {
		if (this.cancelled) {
			this.done = true;
			this.cursor.discard();
			return false;
		}
		T value;
		try {
			advance();
			if (this.afterRows && this.last == null) {
				this.done = true;
				this.worker.signal(this.subscriber::onComplete);
				return false;
			}
			if (this.emitted == this.requested.get()) {
				return false;
			}
			value = take();
		}
		catch (Throwable ex) {
			fail((ex instanceof SQLException failure) ? Errors.of(failure, this.cursor.sql()) : ex);
			return false;
		}
		if (value != null) {
			this.emitted++;
			this.worker.signal(() -> this.subscriber.onNext(value));
		}
		return true;
	}

	/**
	 * Look ahead, so that the end needs no request.
	 */
	private void advance() throws SQLException {
		if (this.onRow || this.afterRows) {
			return;
		}
		this.onRow = this.cursor.next();
		if (this.onRow) {
			this.count++;
			return;
		}
		this.afterRows = true;
		this.cursor.close();
		if (this.cursor.hasChangedRows()) {
			this.last = this.mapping.apply(new DqliteResult.Count(this.count));
		}
	}

	private @Nullable T take() throws SQLException {
		if (this.afterRows) {
			T value = this.last;
			this.last = null;
			return value;
		}
		this.onRow = false;
		DqliteRow row = this.cursor.row();
		try {
			return this.mapping.apply(row);
		}
		finally {
			row.invalidate();
		}
	}

	private void fail(Throwable failure) {
		this.done = true;
		if (!this.cancelled) {
			// the subscriber first: its rollback spares receiving the rest
			this.worker.signal(() -> this.subscriber.onError(failure));
		}
		else {
			this.cursor.failedInSilence(failure);
		}
		this.worker.execute(this.cursor::discard);
	}

}
