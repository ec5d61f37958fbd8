package io.github.dqlite4j.spring.internal.cache;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;

/**
 * A call of an annotated method that returns a {@code Mono} or {@code Flux}. Spring
 * computes the key, asks the cache and runs the method on the thread of the call. Its
 * puts and evictions follow at a subscription, and belong to that subscriber.
 * <p>
 * A hit is checked again at the subscription, because an event loop can't wait for a
 * poll, and a subscriber's transaction may take a lock after the call. If it is stale by
 * then, the method is needed after all, and the thread of the call is gone. If the key
 * only depends on the arguments, the call is repeated for this subscriber alone, with the
 * {@link ThreadLocals} that are known. But a key may contain the tenant of the thread.
 * Such a method is called at once, and its publisher is kept in reserve.
 */
final class ReactiveCall extends Caller {

	private final List<Caller> subscribers = new CopyOnWriteArrayList<>();

	/** The evictions before the invocation, which each subscriber repeats at its end. */
	private final List<Slots> evicted = new CopyOnWriteArrayList<>();

	private final MethodInvocation invocation;

	private final Callers.Work work;

	private final Invalidations invalidations;

	private final InvalidationLog log;

	private final Runnable beforeRepetition;

	private final Lookup lookup = new Lookup();

	private volatile Flux<Object> result = Flux.empty();

	private volatile @Nullable Flux<Object> reserve;

	private volatile @Nullable Hit hit;

	private volatile ThreadLocals threadLocals = ThreadLocals.NONE;

	private volatile boolean started;

	private volatile boolean invoked;

	private volatile boolean readUncovered;

	private volatile boolean subscribedOnBranch;

	ReactiveCall(MethodInvocation invocation, Callers.Work work, Caller thread, Invalidations invalidations,
			InvalidationLog log, Runnable beforeRepetition) {
		super(thread.since(), null, thread.onDefault(), thread.scope());
		this.invocation = invocation;
		this.work = work;
		this.invalidations = invalidations;
		this.log = log;
		this.beforeRepetition = beforeRepetition;
	}

	/**
	 * Runs the interceptor.
	 * @param mayBeInTransaction whether a reactive transaction is open
	 * @return false if the method has returned null
	 */
	boolean start(boolean mayBeInTransaction) throws Throwable {
		MethodInvocation method = copyOfInvocation();
		Object publisher = this.work.run(this, new CacheAdvice.Relayed(method, method.getThis(), (next) -> {
			this.invoked = true;
			Object returned = next.proceed();
			if (returned == null) {
				return null;
			}
			return subscribedForThisCall(this.work.continuesInTransaction() ? proceedingAgain(returned) : returned);
		}));
		this.started = true;
		this.result = toFlux(publisher);
		if (this.hit != null || this.readUncovered) {
			this.threadLocals = ThreadLocals.ofThisThread();
		}
		if (this.hit != null && !this.invoked && (mayBeInTransaction || !isTrusted(this))
				&& this.work.readsByThread()) {
			this.reserve = toFlux(copyOfInvocation().proceed());
		}
		return publisher != null;
	}

	/** Lets the calls to which the method's publisher subscribes find this one. */
	private Object subscribedForThisCall(Object publisher) {
		Context context = Context.of(ReactiveCall.class, this);
		return (publisher instanceof Mono<?> mono) ? mono.contextWrite(context)
				: toFlux(publisher).contextWrite(context);
	}

	/**
	 * Keeps what a repetition has given out of the cache of the method that subscribes,
	 * as in {@code flatMap}.
	 */
	void emits(Signal<?> signal) {
		if (isDisplaced()) {
			signal.getContextView().<Caller>getOrEmpty(ReactiveCall.class).ifPresent(Caller::displace);
		}
	}

	/**
	 * A second subscription, as by a retry, begins a new transaction, but Spring would
	 * skip the interceptors inside it, and with them the eviction.
	 */
	private Object proceedingAgain(Object first) {
		AtomicBoolean subscribed = new AtomicBoolean();
		Flux<Object> each = Flux.defer(() -> {
			try {
				return toFlux(subscribed.getAndSet(true) ? copyOfInvocation().proceed() : first);
			}
			catch (Throwable ex) {
				return Flux.error(ex);
			}
		});
		return (first instanceof Mono) ? each.singleOrEmpty() : each;
	}

	/** Aspects further on look for the invocation in their thread. */
	private MethodInvocation copyOfInvocation() {
		MethodInvocation copy = ((ProxyMethodInvocation) this.invocation).invocableClone();
		return new CacheAdvice.Relayed(copy, copy.getThis(), ExposeInvocationInterceptor.INSTANCE);
	}

	private static Flux<Object> toFlux(@Nullable Object publisher) {
		return (publisher != null) ? Flux.from((Publisher<?>) publisher) : Flux.empty();
	}

	private boolean isTrusted(Caller caller) {
		return caller.isCaughtUp() || this.log.mayTrustLastPoll(caller);
	}

	Flux<Object> resultFor(Caller subscriber) {
		Changes changes = Objects.requireNonNull(subscriber.changes());
		this.evicted.forEach((slots) -> changes.change(slots, null));
		Flux<Object> first = Flux.using(() -> join(subscriber), (joined) -> this.result, this.subscribers::remove);
		Hit taken = this.hit;
		if (!subscriber.onDefault()) {
			this.subscribedOnBranch = true;
			return (taken != null || (this.readUncovered && onDefault())) ? instead(subscriber) : first;
		}
		if (taken == null) {
			return first;
		}
		boolean settled = !subscriber.mayWrite() && (this.invoked || isTrusted(this));
		if (settled && (this.invoked || (this.reserve == null && this.work.readsByThread()))) {
			// it was right at the call, and nothing better is at hand
			return first;
		}
		return (settled ? Mono.just(true) : catchUp(subscriber))
			.flatMapMany((trusted) -> (trusted && this.invalidations.isCurrent(taken.slots(), taken.time())
					&& !changes.hasChanged(taken.slots())) ? first : instead(subscriber));
	}

	private Caller join(Caller subscriber) {
		// the method may have read its value before it returned a publisher
		Caller owner = new Caller(Math.min(since(), subscriber.since()), subscriber.changes(), subscriber.onDefault(),
				subscriber.scope());
		this.subscribers.add(owner);
		return owner;
	}

	private Mono<Boolean> catchUp(Caller subscriber) {
		if (isTrusted(subscriber)) {
			return Mono.just(true);
		}
		return Mono.fromFuture(() -> this.log.catchUp(subscriber), true)
			.timeout(EventLog.CATCH_UP_PATIENCE, Mono.just(false))
			.publishOn(ReactiveCallers.isOnEventLoop() ? Schedulers.parallel() : Schedulers.boundedElastic())
			.doOnNext((succeeded) -> {
				if (succeeded) {
					subscriber.caughtUp();
				}
			});
	}

	/** Replaces a hit that is wrong for a subscriber. */
	private Flux<Object> instead(Caller subscriber) {
		Flux<Object> kept = this.reserve;
		if (kept != null) {
			return kept;
		}
		this.beforeRepetition.run();
		displace();
		Repetition again = new Repetition(subscriber);
		again.runsIn(this);
		ThreadLocals.Scope scope = this.threadLocals.set();
		try (scope) {
			Flux<Object> repeated = toFlux(this.work.run(again, copyOfInvocation()));
			return again.lookup.isSameAs(this.lookup) ? repeated : Flux
				.error(new IllegalStateException("The cached value of " + this.invocation.getMethod().getName()
						+ " is not valid for its subscriber, and can't be loaded again, because its key or cache depends on the thread of the call."
						+ " Call the method again, or pass what the thread knows, such as the tenant, as an argument."));
		}
		catch (Throwable ex) {
			return Flux.error(ex);
		}
	}

	@Override
	boolean checksLater() {
		return !this.started;
	}

	@Override
	void asks(Stamps stamps, Object key) {
		this.lookup.note(stamps, key);
	}

	@Override
	void gets(String cache, Object key, long time) {
		if (!this.started) {
			this.hit = new Hit(Slots.of(cache, key), time);
		}
	}

	@Override
	void readsUncovered() {
		this.readUncovered = true;
	}

	@Override
	boolean isSurelyOnDefault() {
		return super.isSurelyOnDefault() && !this.subscribedOnBranch;
	}

	@Override
	void evicts(Slots slots) {
		if (!this.started) {
			this.evicted.add(slots);
		}
	}

	/**
	 * Spring does not tell which subscriber a value is for. So unless there is just one,
	 * each of them invalidates the key, and none stores the value.
	 */
	@Override
	List<Caller> owners() {
		List<Caller> present = List.copyOf(this.subscribers);
		if (present.size() == 1 && !isDisplaced()) {
			return present;
		}
		return (present.isEmpty() ? List.<Caller>of(this) : present).stream()
			.map((each) -> new Caller(Invalidations.UNKNOWN, each.changes(), each.onDefault(), each.scope()))
			.toList();
	}

	private record Hit(Slots slots, long time) {
	}

	/** The first key that a run of the interceptor has looked up. */
	private static final class Lookup {

		private volatile List<Object> cacheAndKey = List.of();

		void note(Stamps stamps, Object key) {
			if (this.cacheAndKey.isEmpty()) {
				this.cacheAndKey = List.of(stamps, key);
			}
		}

		boolean isSameAs(Lookup other) {
			return this.cacheAndKey.equals(other.cacheAndKey);
		}

	}

	/** A subscriber that runs the interceptor itself. */
	private static final class Repetition extends Caller {

		private final Lookup lookup = new Lookup();

		Repetition(Caller subscriber) {
			super(Invalidations.UNKNOWN, subscriber.changes(), subscriber.onDefault(), subscriber.scope());
			if (subscriber.isCaughtUp()) {
				caughtUp();
			}
		}

		@Override
		void asks(Stamps stamps, Object key) {
			this.lookup.note(stamps, key);
		}

	}

}
