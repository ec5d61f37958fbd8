package io.github.dqlite4j.spring.internal.eventlog;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

/**
 * A request to the poller, which all share who ask before its next poll begins.
 */
final class PollRequest {

	private final AtomicReference<@Nullable CompletableFuture<Boolean>> answer = new AtomicReference<>();

	private final Thread poller;

	PollRequest(Thread poller) {
		this.poller = poller;
	}

	/**
	 * Wake the poller, and return its answer.
	 */
	CompletableFuture<Boolean> make() {
		CompletableFuture<Boolean> next = Objects.requireNonNull(
				this.answer.updateAndGet((waiting) -> (waiting != null) ? waiting : new CompletableFuture<>()));
		LockSupport.unpark(this.poller);
		return next;
	}

	boolean isWaiting() {
		return this.answer.get() != null;
	}

	/**
	 * Return what the poller must complete, or {@code null} if nobody has asked.
	 */
	@Nullable CompletableFuture<Boolean> take() {
		return this.answer.getAndSet(null);
	}

}
