package io.github.dqlite4j.spring.internal.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.github.dqlite4j.jdbc.DqliteDataSource;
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
public record ClusterCache(ClusterCaches caches, Store store, Stamps stamps, @Nullable Caller call,
		boolean filling) implements CacheView {

	@Override
	public Cache local() {
		return this.store.cache();
	}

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
		ValueWrapper hit = lookUp(caller, key, this.filling || this.store.loads());
		if (hit != null || !this.store.loads()) {
			return noteMiss(key, hit);
		}
		if (!loadsCommitted(caller, key)) {
			return noteMiss(key, this.stamps.load(this.store, key, slots(key), Invalidations.UNKNOWN));
		}
		return noteMiss(key,
				loadOnce(caller, key, () -> this.stamps.load(this.store, key, slots(key), caller.since())));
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
		boolean trusted = catchUp(caller);
		ValueWrapper hit = lookUp(caller, key, true);
		if (hit != null) {
			return (T) hit.get();
		}
		Supplier<@Nullable ValueWrapper> load = () -> {
			try {
				T value = loader.call();
				fill(caller, key, value, sharesLoad(caller, key));
				return new SimpleValueWrapper(value);
			}
			catch (Exception ex) {
				throw new ValueRetrievalException(key, loader, ex);
			}
		};
		return (T) unwrap((trusted && sharesLoad(caller, key)) ? loadOnce(caller, key, load) : load.get());
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		ValueWrapper hit = noteMiss(key, lookUp(caller(), key, this.filling));
		return (hit != null)
				? CompletableFuture.completedFuture(this.store.cache().isAllowNullValues() ? hit : hit.get()) : null;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		Caller caller = caller();
		boolean trusted = catchUp(caller);
		ValueWrapper hit = lookUp(caller, key, true);
		if (hit != null) {
			return CompletableFuture.completedFuture((T) hit.get());
		}
		Supplier<CompletableFuture<T>> load = () -> {
			CompletableFuture<T> loading = loader.get();
			boolean shared = sharesLoad(caller, key);
			return loading.thenApply((value) -> {
				if (value != null || this.store.cache().isAllowNullValues()) {
					fill(caller, key, value, shared);
				}
				return value;
			});
		};
		caller.gets(getName(), key, this.caches.invalidations().now());
		if (!trusted || !sharesLoad(caller, key)) {
			return load.get();
		}
		return this.stamps.share(key, slots(key), caller.since(), () -> {
			// a load may have ended since the miss
			ValueWrapper late = this.stamps.has(this.store, key) ? lookUp(caller, key, false) : null;
			return (late != null) ? CompletableFuture.completedFuture((T) late.get()) : load.get();
		});
	}

	private boolean catchUp(Caller caller) {
		return caller.onDefault() && this.caches.callers().catchUp(caller);
	}

	/**
	 * Returns a value that no finished commit has evicted. Only a hit needs a poll.
	 * @param loading whether a load follows a miss
	 */
	private @Nullable ValueWrapper lookUp(Caller caller, Object key, boolean loading) {
		caller.asks(this.stamps, key);
		if (!caller.onDefault()) {
			return null;
		}
		boolean trusted = this.caches.callers().isTrusted(caller) || (hasValue(caller, key) && catchUp(caller));
		long now = this.caches.invalidations().now();
		ValueWrapper found = find(caller, key);
		if (found != null && trusted) {
			caller.gets(getName(), key, now);
			return found;
		}
		if (loading) {
			beforeLoad(caller, key);
		}
		return null;
	}

	/**
	 * The poll of a caller can bring the invalidation that turns its hit into a miss.
	 * That is older than its load, and must not make the new value look stale.
	 */
	private void beforeLoad(Caller caller, Object key) {
		long now = this.caches.invalidations().now();
		if (caller.since() != now && !this.caches.invalidations().isCurrent(slots(key), caller.since())
				&& this.caches.callers().hasReadNothing(caller)) {
			caller.beginsAt(now);
		}
	}

	private boolean hasValue(Caller caller, Object key) {
		Changes changes = caller.changes();
		return this.stamps.has(this.store, key)
				|| (changes != null && !changes.isEmpty() && changes.find(this.stamps, key, slots(key)).isPresent());
	}

	private @Nullable ValueWrapper find(Caller caller, Object key) {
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
	private boolean loadsCommitted(Caller caller, Object key) {
		Changes changes = caller.changes();
		return isUnchanged(caller, key) && (changes == null || !changes.mayReadUncommitted());
	}

	/**
	 * Whether others may wait for the caller's load, as with {@code sync = true}. They
	 * can't wait for its commit, so it is enough that it has not written.
	 */
	private boolean sharesLoad(Caller caller, Object key) {
		return loadsCommitted(caller, key)
				|| (isUnchanged(caller, key) && !DqliteDataSource.currentThreadHoldsWriteLock());
	}

	private boolean isUnchanged(Caller caller, Object key) {
		Changes changes = caller.changes();
		Slots slots = slots(key);
		return this.caches.invalidations().isCurrent(slots, caller.since())
				&& (changes == null || !changes.hasChanged(slots));
	}

	private @Nullable ValueWrapper loadOnce(Caller caller, Object key, Supplier<@Nullable ValueWrapper> load) {
		return this.stamps.locked(this.store, key, () -> {
			ValueWrapper hit = this.stamps.has(this.store, key) ? lookUp(caller, key, false) : null;
			if (hit != null) {
				return hit;
			}
			beforeLoad(caller, key);
			return load.get();
		});
	}

	private void fill(Caller caller, Object key, @Nullable Object value, boolean shared) {
		Changes changes = caller.changes();
		Slots slots = slots(key);
		long since = caller.since();
		if (shared && (changes == null || (!changes.hasChanged(slots) && changes.share(slots)))) {
			this.stamps.put(this.store, key, value, slots, since);
		}
		else if (changes != null) {
			changes.fill(value(key, value, since));
		}
	}

	private Changes.Value value(Object key, @Nullable Object value, long since) {
		Assert.isTrue(value != null || this.store.cache().isAllowNullValues(),
				() -> "The cache " + getName() + " does not allow null values");
		return new Changes.Value(this.stamps, this.store, key, value, slots(key), since);
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		for (Caller owner : caller().owners()) {
			if (this.filling) {
				fill(owner, key, value, loadsCommitted(owner, key));
			}
			else {
				putLocally(owner, key, value).run();
			}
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
			ValueWrapper hit = lookUp(caller, key, false);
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
		evictSlots(slots(key));
		return present;
	}

	@Override
	public void clear() {
		invalidate();
	}

	@Override
	public boolean invalidate() {
		boolean present = this.store.cache().invalidate();
		evictSlots(Slots.of(getName()));
		return present;
	}

	private void evictSlots(Slots slots) {
		Caller caller = caller();
		caller.evicts(slots);
		caller.owners().forEach((owner) -> this.caches.callers().change(owner, slots, null).run());
	}

}
