package io.github.dqlite4j.spring.internal.cache;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * When each slot was last invalidated on this instance, by a clock that counts
 * invalidations. A value is stamped with the time at which its load began. For example, a
 * load begins at 4, an eviction arrives at 5, and the load ends: its value has the stamp
 * 4 and is never served.
 */
public final class Invalidations {

	/** The stamp of a value whose age is unknown. It is never current. */
	static final long UNKNOWN = -1;

	private final AtomicLongArray times = new AtomicLongArray(Slots.ALL + 1);

	private final ReentrantLock lock = new ReentrantLock();

	private final long maxStaleness;

	/**
	 * False if a test has replaced the data source: then there are no other instances.
	 */
	private final BooleanSupplier connected;

	private volatile long now = 1;

	private volatile long trustedUntil = System.nanoTime();

	private volatile boolean behind;

	/**
	 * Create the invalidations of an instance.
	 * @param maxStaleness for how long a poll is trusted
	 * @param connected whether the event log is active
	 */
	public Invalidations(Duration maxStaleness, BooleanSupplier connected) {
		this.connected = connected;
		this.maxStaleness = maxStaleness.toNanos();
	}

	long now() {
		return this.now;
	}

	boolean isCurrent(Slots slots, long stamp) {
		return stamp >= this.times.get(slots.key()) && stamp >= this.times.get(slots.cache())
				&& stamp >= this.times.get(Slots.ALL);
	}

	/**
	 * Invalidate slots on this instance.
	 */
	public void invalidate(Collection<Integer> slots) {
		invalidate(slots, () -> {
		});
	}

	/**
	 * Invalidates slots, with no other invalidation between a check and this one.
	 * @return the time of the invalidation
	 */
	long invalidate(Collection<Integer> slots, Runnable check) {
		this.lock.lock();
		try {
			check.run();
			long next = this.now + 1;
			slots.forEach((slot) -> this.times.set(slot, next));
			// last, so that a load with the new stamp can't read an old value from
			// another cache
			this.now = next;
			return next;
		}
		finally {
			this.lock.unlock();
		}
	}

	void caughtUp(long nanoTime) {
		this.trustedUntil = nanoTime + this.maxStaleness;
		this.behind = false;
	}

	/** Stops hits until the end of the current poll. */
	void fallBehind() {
		this.behind = true;
	}

	/** Whether a read may be served without a poll of its own, if it is in touch. */
	boolean allowsStaleness() {
		return this.maxStaleness > 0;
	}

	/**
	 * Each hit asks this, since a timer might run after the requests when a paused JVM
	 * goes on.
	 */
	boolean isInTouch() {
		return (!this.behind && System.nanoTime() - this.trustedUntil < 0) || !this.connected.getAsBoolean();
	}

}
