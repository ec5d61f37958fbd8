package io.github.dqlite4j.spring.internal.cache;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache.ValueWrapper;

/**
 * The stamps of the values in one native cache. They are kept beside it, so that its
 * weighers, expiry rules and type checks see the application's own values. A value
 * without a current stamp is not served. The store is a parameter because a field would
 * keep a removed cache from being collected.
 */
final class Stamps {

	private static final int FIRST_SWEEP = 256;

	private final Map<Object, Entry> entries = new ConcurrentHashMap<>();

	private final AtomicInteger nextSweep = new AtomicInteger(FIRST_SWEEP);

	private final Map<Object, Load> loads = new ConcurrentHashMap<>();

	private final Invalidations invalidations;

	Stamps(Invalidations invalidations) {
		this.invalidations = invalidations;
	}

	@Nullable ValueWrapper get(Store store, Object key) {
		Entry entry = this.entries.get(key);
		Stamp stamp = (entry != null) ? entry.stamp : null;
		if (entry != null && isCurrent(stamp)) {
			ValueWrapper value = store.getWithoutLoading(key);
			return (entry.stamp == stamp) ? value : null;
		}
		if (entry != null) {
			removeIfUseless(store, key, entry);
		}
		if (!store.loads()) {
			// for the cache's count of misses
			store.getWithoutLoading(key);
		}
		return null;
	}

	boolean has(Store store, Object key) {
		Entry entry = this.entries.get(key);
		return entry != null && isCurrent(entry.stamp) && store.contains(key);
	}

	private boolean isCurrent(@Nullable Stamp stamp) {
		return stamp != null && this.invalidations.isCurrent(stamp.slots(), stamp.time());
	}

	/** Never waits: if another thread is busy with the key, the value is dropped. */
	void put(Store store, Object key, @Nullable Object value, Slots slots, long time) {
		Entry entry = entry(store, key);
		if (entry.lock.tryLock()) {
			try {
				if (this.entries.get(key) == entry && this.invalidations.isCurrent(slots, time)) {
					store.cache().put(key, value);
					entry.stamp = new Stamp(slots, time);
				}
			}
			finally {
				entry.lock.unlock();
			}
		}
	}

	/** Runs the cache's own loader. */
	@Nullable ValueWrapper load(Store store, Object key, Slots slots, long time) {
		return locked(store, key, () -> {
			Entry entry = entry(store, key);
			entry.stamp = null;
			store.cache().evict(key);
			ValueWrapper value = store.cache().get(key);
			if (this.invalidations.isCurrent(slots, time)) {
				entry.stamp = new Stamp(slots, time);
			}
			else {
				store.cache().evict(key);
			}
			return value;
		});
	}

	/** Joins a running load of the key unless it began before an invalidation. */
	@SuppressWarnings("unchecked")
	<T> CompletableFuture<T> share(Object key, Slots slots, long time, Supplier<CompletableFuture<T>> loader) {
		CompletableFuture<T> result = new CompletableFuture<>();
		Load own = new Load(new Stamp(slots, time), result);
		Load load = this.loads.merge(key, own, (running, next) -> isCurrent(running.stamp()) ? running : next);
		if (load == own) {
			CompletableFuture.completedFuture(loader).thenCompose(Supplier::get).whenComplete((value, failure) -> {
				this.loads.remove(key, own);
				if (failure != null) {
					result.completeExceptionally(failure);
				}
				else {
					result.complete(value);
				}
			});
		}
		return (CompletableFuture<T>) load.result().copy();
	}

	@Nullable ValueWrapper locked(Store store, Object key, Supplier<@Nullable ValueWrapper> work) {
		while (true) {
			Entry entry = entry(store, key);
			entry.lock.lock();
			try {
				if (!entry.removed) {
					return work.get();
				}
			}
			finally {
				entry.lock.unlock();
			}
		}
	}

	/** Sweeps whenever the entries have doubled, so they follow the size of the cache. */
	private Entry entry(Store store, Object key) {
		int limit = this.nextSweep.get();
		if (size() > limit && this.nextSweep.compareAndSet(limit, Integer.MAX_VALUE)) {
			try {
				this.entries.forEach((other, entry) -> removeIfUseless(store, other, entry));
			}
			finally {
				this.nextSweep.set(Math.max(FIRST_SWEEP, 2 * size()));
			}
		}
		return this.entries.computeIfAbsent(key, (absent) -> new Entry());
	}

	private void removeIfUseless(Store store, Object key, Entry entry) {
		if (entry.lock.isHeldByCurrentThread() || !entry.lock.tryLock()) {
			return;
		}
		try {
			if (!entry.removed && !has(store, key)) {
				entry.stamp = null;
				store.cache().evict(key);
				entry.removed = this.entries.remove(key, entry);
			}
		}
		finally {
			entry.lock.unlock();
		}
	}

	int size() {
		return this.entries.size();
	}

	private record Stamp(Slots slots, long time) {
	}

	private record Load(Stamp stamp, CompletableFuture<?> result) {
	}

	/** Whoever stores a value for a key holds the lock of its entry. Hits take none. */
	private static final class Entry {

		private final ReentrantLock lock = new ReentrantLock();

		private volatile @Nullable Stamp stamp;

		private boolean removed;

	}

}
