package io.github.dqlite4j.spring.internal.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * The view of a cache that gets no invalidations. If it needs none, like that of Redis,
 * it serves the main branch, and no other version reads or fills it. If it needs them but
 * has an obstacle, it serves nobody.
 *
 * @param caches the caches of this instance
 * @param local the application's cache
 * @param obstacle why its values may be stale, or {@code null} if they are not
 * @param call the call of an annotated method, or {@code null} for use by hand
 */
record UncoveredCache(ClusterCaches caches, Cache local, @Nullable String obstacle,
		@Nullable Caller call) implements CacheView {

	UncoveredCache forCall(Caller caller) {
		return new UncoveredCache(this.caches, this.local, this.obstacle, caller);
	}

	private Caller caller() {
		return (this.call != null) ? this.call : this.caches.callers().current();
	}

	private boolean serves() {
		if (this.obstacle != null) {
			this.caches.warnOnce(getName(), this.obstacle);
			return false;
		}
		Caller caller = caller();
		caller.readsUncovered();
		return caller.onDefault();
	}

	/** What is never served may be stored, because the cache may write it through. */
	private boolean stores() {
		return this.obstacle != null || caller().isSurelyOnDefault();
	}

	@Override
	public String getName() {
		return this.local.getName();
	}

	@Override
	public Object getNativeCache() {
		return this.local.getNativeCache();
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		return serves() ? this.local.get(key) : null;
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		return serves() ? this.local.get(key, type) : null;
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		if (serves() && stores()) {
			return this.local.get(key, loader);
		}
		try {
			return loader.call();
		}
		catch (Exception ex) {
			throw new ValueRetrievalException(key, loader, ex);
		}
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		return serves() ? this.local.retrieve(key) : null;
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		return (serves() && stores()) ? this.local.retrieve(key, loader) : loader.get();
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		if (stores()) {
			this.local.put(key, value);
		}
		else if (caller().onDefault()) {
			// the value may be from a branch, or else replace the one that is there
			this.local.evict(key);
		}
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		return stores() ? this.local.putIfAbsent(key, value) : get(key);
	}

	@Override
	public void evict(Object key) {
		this.local.evict(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		return this.local.evictIfPresent(key);
	}

	@Override
	public void clear() {
		this.local.clear();
	}

	@Override
	public boolean invalidate() {
		return this.local.invalidate();
	}

}
