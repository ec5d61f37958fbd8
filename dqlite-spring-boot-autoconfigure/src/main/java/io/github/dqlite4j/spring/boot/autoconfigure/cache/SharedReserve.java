package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.lang.ref.WeakReference;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

/**
 * Lets reactive calls with {@code sync = true} share one load if their hits prove stale.
 * A method may read before it returns its publisher, so only that of the latest call is
 * fresh enough for all. Thread-safe.
 */
final class SharedReserve {

	private final AtomicLong numbers = new AtomicLong();

	/** Weak, so that a cached key does not keep the arguments of its last call. */
	private final AtomicReference<WeakReference<Offer>> latest = new AtomicReference<>(new WeakReference<>(null));

	/** Calls a method, and offers its publisher to the earlier callers. */
	Offer offer(Supplier<Flux<Object>> method) {
		long number = this.numbers.incrementAndGet();
		Flux<Object> own = method.get();
		Offer offer = new Offer(number, own, own.cache());
		this.latest.updateAndGet((known) -> new WeakReference<>(offer.orLater(known.get())));
		return offer;
	}

	/** Returns the load for the caller that has made an offer. */
	Flux<Object> loadFor(Offer offer) {
		return offer.orLater(Objects.requireNonNull(this.latest.get()).get()).shared();
	}

	record Offer(long number, Flux<Object> own, Flux<Object> shared) {

		private Offer orLater(@Nullable Offer other) {
			return (other != null && other.number > this.number) ? other : this;
		}

	}

}
