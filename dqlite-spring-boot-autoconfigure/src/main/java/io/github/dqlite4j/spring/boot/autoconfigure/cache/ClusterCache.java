package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.support.SimpleValueWrapper;
import org.springframework.util.Assert;

/**
 * The view of a local cache that the application gets. It has no state of its own.
 *
 * @param caches the caches of this instance
 * @param store the application's cache
 * @param stamps the stamps of its values
 * @param call the call of an annotated method, or {@code null} for use by hand
 * @param filling whether a put only stores what {@code @Cacheable} has loaded
 */
record ClusterCache(ClusterCaches caches, Store store, Stamps stamps, @Nullable Caller call,
		boolean filling) implements Cache {

	ClusterCache forCall(Caller caller, boolean fills) {
		return new ClusterCache(this.caches, this.store, this.stamps, caller, fills);
	}

	private Caller caller() {
		return (this.call != null) ? this.call : this.caches.callers().current();
	}

	private Slots slots(Object key) {
		return Slots.of(getName(), key);
	}

	@Override
	public String getName() {
		return this.store.cache().getName();
	}

	@Override
	public Object getNativeCache() {
		return this.store.cache().getNativeCache();
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		Caller caller = caller();
		ValueWrapper hit = lookUp(caller, key);
		if (hit != null || !this.store.loads()) {
			return noteMiss(key, hit);
		}
		long since = sharesLoads(caller, key) ? caller.since() : Invalidations.UNKNOWN;
		return noteMiss(key, loadOnce(caller, key, () -> this.stamps.load(this.store, key, slots(key), since)));
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		Object value = unwrap(get(key));
		if (value != null && type != null && !type.isInstance(value)) {
			throw new IllegalStateException(
					"The cache " + getName() + " has a " + value.getClass().getName() + ", not a " + type.getName());
		}
		return (T) value;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		Caller caller = caller();
		ValueWrapper hit = lookUp(caller, key);
		return (T) unwrap((hit != null) ? hit : loadOnce(caller, key, () -> {
			try {
				T value = loader.call();
				fill(caller, key, value);
				return new SimpleValueWrapper(value);
			}
			catch (Exception ex) {
				throw new ValueRetrievalException(key, loader, ex);
			}
		}));
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		ValueWrapper hit = noteMiss(key, lookUp(caller(), key));
		return (hit != null)
				? CompletableFuture.completedFuture(this.store.cache().isAllowNullValues() ? hit : hit.get()) : null;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		Caller caller = caller();
		ValueWrapper hit = lookUp(caller, key);
		if (hit != null) {
			return CompletableFuture.completedFuture((T) hit.get());
		}
		Supplier<CompletableFuture<T>> load = () -> loader.get().thenApply((value) -> {
			if (value != null || this.store.cache().isAllowNullValues()) {
				fill(caller, key, value);
			}
			return value;
		});
		return sharesLoads(caller, key) ? this.stamps.share(key, slots(key), caller.since(), load) : load.get();
	}

	private @Nullable ValueWrapper lookUp(Caller caller, Object key) {
		if (!caller.onDefault() || !this.caches.invalidations().isInTouch()) {
			return null;
		}
		Changes changes = caller.changes();
		if (changes != null && !changes.isEmpty()) {
			Slots slots = slots(key);
			Optional<Changes.Value> own = changes.find(this.stamps, key, slots);
			if (own.isPresent() || changes.hasChanged(slots)) {
				return own.map((value) -> new SimpleValueWrapper(value.value())).orElse(null);
			}
		}
		return this.stamps.get(this.store, key);
	}

	private @Nullable ValueWrapper noteMiss(Object key, @Nullable ValueWrapper hit) {
		if (hit == null && this.call == null) {
			this.caches.misses().add(slots(key), this.caches.invalidations().now());
		}
		return hit;
	}

	private static @Nullable Object unwrap(@Nullable ValueWrapper value) {
		return (value != null) ? value.get() : null;
	}

	/** Whether what the caller loads is right for everybody. */
	private boolean sharesLoads(Caller caller, Object key) {
		Changes changes = caller.changes();
		Slots slots = slots(key);
		return this.caches.invalidations().isInTouch() && this.caches.invalidations().isCurrent(slots, caller.since())
				&& (changes == null || !(changes.mayReadUncommitted() || changes.hasChanged(slots)));
	}

	private @Nullable ValueWrapper loadOnce(Caller caller, Object key, Supplier<@Nullable ValueWrapper> load) {
		if (!sharesLoads(caller, key)) {
			return load.get();
		}
		return this.stamps.locked(this.store, key, () -> {
			ValueWrapper hit = this.stamps.has(this.store, key) ? lookUp(caller, key) : null;
			return (hit != null) ? hit : load.get();
		});
	}

	private void fill(Caller caller, Object key, @Nullable Object value) {
		Changes changes = caller.changes();
		if (sharesLoads(caller, key)) {
			this.stamps.put(this.store, key, value, slots(key), caller.since());
		}
		else if (changes != null) {
			changes.fill(value(key, value, caller.since()));
		}
	}

	private Changes.Value value(Object key, @Nullable Object value, long since) {
		Assert.isTrue(value != null || this.store.cache().isAllowNullValues(),
				() -> "The cache " + getName() + " does not allow null values");
		return new Changes.Value(this.stamps, this.store, key, value, slots(key), since);
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		if (this.filling) {
			fill(caller(), key, value);
		}
		else {
			putLocally(caller(), key, value).run();
		}
	}

	private Runnable putLocally(Caller caller, Object key, @Nullable Object value) {
		long since = caller.since();
		if (this.call == null) {
			since = Math.min(since, this.caches.misses().takeEarliest(slots(key)));
		}
		return this.caches.callers().change(caller, slots(key), value(key, value, since));
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		List<Runnable> sending = new ArrayList<>();
		ValueWrapper present = this.stamps.locked(this.store, key, () -> {
			Caller caller = caller();
			ValueWrapper hit = lookUp(caller, key);
			if (hit == null) {
				sending.add(putLocally(caller, key, value));
			}
			return hit;
		});
		// the holder of the database's write lock may be waiting for the lock of this key
		sending.forEach(Runnable::run);
		return present;
	}

	@Override
	public void evict(Object key) {
		evictIfPresent(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		boolean present = this.stamps.has(this.store, key);
		this.store.cache().evict(key);
		this.caches.callers().change(caller(), slots(key), null).run();
		return present;
	}

	@Override
	public void clear() {
		invalidate();
	}

	@Override
	public boolean invalidate() {
		boolean present = this.store.cache().invalidate();
		this.caches.callers().change(caller(), Slots.of(getName()), null).run();
		return present;
	}

}
