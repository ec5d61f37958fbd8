package io.github.dqlite4j.r2dbc;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

import io.r2dbc.spi.Result;
import io.r2dbc.spi.Row;
import io.r2dbc.spi.RowMetadata;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The result of one execution: a number of changed rows, rows, or rows and then their
 * number. Errors are signals, never segments.
 */
final class DqliteResult implements Result {

	private final @Nullable Cursor cursor;

	private final long count;

	private final Predicate<Segment> filter;

	private final AtomicBoolean consumed;

	private DqliteResult(@Nullable Cursor cursor, long count, Predicate<Segment> filter, AtomicBoolean consumed) {
		this.cursor = cursor;
		this.count = count;
		this.filter = filter;
		this.consumed = consumed;
	}

	static DqliteResult of(Cursor cursor) {
		return new DqliteResult(cursor, 0, (segment) -> true, new AtomicBoolean());
	}

	static DqliteResult of(long count) {
		return new DqliteResult(null, count, (segment) -> true, new AtomicBoolean());
	}

	@Override
	public Flux<Long> getRowsUpdated() {
		return this.<Long>segments((segment) -> (segment instanceof UpdateCount changed) ? changed.value() : null);
	}

	@Override
	public <T> Flux<T> map(BiFunction<Row, RowMetadata, ? extends T> mapping) {
		Errors.required(mapping, "mappingFunction");
		return this.<T>segments(
				(segment) -> (segment instanceof DqliteRow row) ? mapped(mapping.apply(row, row.getMetadata())) : null);
	}

	@Override
	public <T> Flux<T> flatMap(Function<Segment, ? extends Publisher<? extends T>> mapping) {
		Errors.required(mapping, "mappingFunction");
		return this.<Publisher<? extends T>>segments((segment) -> mapped(mapping.apply(segment)))
			.concatMap(Function.identity());
	}

	private static <T> T mapped(@Nullable T value) {
		return Objects.requireNonNull(value,
				"The mapping function has returned null: wrap values that can be NULL in an Optional");
	}

	@Override
	public Result filter(Predicate<Segment> filter) {
		Errors.required(filter, "filter");
		requireUnconsumed(this.consumed.get());
		return new DqliteResult(this.cursor, this.count, this.filter.and(filter), this.consumed);
	}

	private <T> Flux<T> segments(Mapping<T> mapping) {
		requireUnconsumed(this.consumed.get());
		Mapping<T> filtered = (segment) -> this.filter.test(segment) ? mapping.apply(segment) : null;
		return Flux.defer(() -> {
			requireUnconsumed(this.consumed.getAndSet(true));
			return (this.cursor != null) ? RowSubscription.flux(this.cursor, filtered)
					: Mono.justOrEmpty(filtered.apply(new Count(this.count)));
		});
	}

	private static void requireUnconsumed(boolean consumed) {
		if (consumed) {
			throw new IllegalStateException("The result was already consumed: execute the statement again");
		}
	}

	/**
	 * Release a result that nobody gets. Called by any thread.
	 */
	void discard() {
		if (this.cursor != null) {
			this.cursor.worker().execute(this.cursor::discard);
		}
	}

	record Count(long value) implements UpdateCount {
	}

}
