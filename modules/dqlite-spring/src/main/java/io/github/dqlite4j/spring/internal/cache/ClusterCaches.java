package io.github.dqlite4j.spring.internal.cache;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.util.ClassUtils;

/**
 * Decides which caches are kept right, and gives each native cache one set of
 * {@link Stamps}, by however many managers and decorators it is reached.
 */
public final class ClusterCaches {

	private static final Logger logger = LoggerFactory.getLogger(ClusterCaches.class);

	private static final boolean CONTEXT_SUPPORT = ClassUtils.isPresent(
			"org.springframework.cache.transaction.TransactionAwareCacheDecorator",
			ClusterCaches.class.getClassLoader());

	private static final List<String> NOT_LOCAL = List.of("org.springframework.cache.support.NoOp",
			"org.springframework.data.redis.", "org.springframework.data.couchbase.", "org.redisson.", "com.hazelcast.",
			"org.apache.ignite.", "org.infinispan.spring.remote.", "org.infinispan.jcache.remote.",
			"org.infinispan.client.");

	private static final ClassValue<Boolean> SHARED = new ClassValue<>() {
		@Override
		protected Boolean computeValue(Class<?> type) {
			return NOT_LOCAL.stream().anyMatch(type.getName()::startsWith)
					|| (type.getSuperclass() != null && get(type.getSuperclass()));
		}
	};

	private final Map<Identity, Optional<Stamps>> stamps = new ConcurrentHashMap<>();

	private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

	private final Set<Class<?>> unknown = ConcurrentHashMap.newKeySet();

	private final Misses misses = new Misses();

	private final Invalidations invalidations;

	private final Callers callers;

	/**
	 * Create the caches of an application.
	 */
	public ClusterCaches(Invalidations invalidations, Callers callers) {
		this.invalidations = invalidations;
		this.callers = callers;
	}

	Invalidations invalidations() {
		return this.invalidations;
	}

	/**
	 * Return what is known of those who use the caches.
	 */
	public Callers callers() {
		return this.callers;
	}

	Misses misses() {
		return this.misses;
	}

	static boolean isShared(Object cacheOrManager) {
		return SHARED.get(cacheOrManager.getClass());
	}

	/** Returns a {@link ClusterCache}, or the cache itself if it is left alone. */
	Cache cover(Cache cache) {
		if (cache instanceof ClusterCache || isShared(cache) || isShared(cache.getNativeCache())) {
			return cache;
		}
		if (CONTEXT_SUPPORT && cache instanceof TransactionAwareCacheDecorator decorator) {
			// it would hide a change from us until after the commit
			return (cover(decorator.getTargetCache()) instanceof ClusterCache covered) ? covered : cache;
		}
		Store store = storeOf(cache);
		if (store == null) {
			if (this.unknown.add(cache.getClass())) {
				warn(cache, "it is a " + cache.getClass().getName());
			}
			return cache;
		}
		return this.stamps.computeIfAbsent(identity(cache), (absent) -> newStamps(store))
			.<Cache>map((found) -> new ClusterCache(this, store, found, null, false))
			.orElse(cache);
	}

	private Identity identity(Cache cache) {
		for (Reference<?> gone = this.collected.poll(); gone != null; gone = this.collected.poll()) {
			this.stamps.remove(gone);
		}
		return new Identity(cache.getNativeCache(), this.collected);
	}

	private Optional<Stamps> newStamps(Store store) {
		String obstacle = store.obstacle();
		if (obstacle != null) {
			warn(store.cache(), obstacle);
			return Optional.empty();
		}
		return Optional.of(new Stamps(this.invalidations));
	}

	private static @Nullable Store storeOf(Cache cache) {
		if (cache instanceof ConcurrentMapCache map) {
			return new Store.OfMap(map);
		}
		if (!CONTEXT_SUPPORT || !(cache instanceof AbstractValueAdaptingCache adapting)) {
			return null;
		}
		if (cache instanceof CaffeineCache) {
			return new Store.OfCaffeine(adapting);
		}
		return (cache instanceof JCacheCache) ? new Store.OfJCache(adapting) : null;
	}

	private static void warn(Cache cache, String reason) {
		logger.warn(
				"The cache {} is not invalidated on the other instances, because {}. Unless they share it, use a plain cache of Caffeine, JCache or the simple provider (docs/caching.md).",
				cache.getName(), reason);
	}

	/** A native cache may be a map, whose own {@code equals} compares the content. */
	private static final class Identity extends WeakReference<Object> {

		private final int hash;

		Identity(Object cache, ReferenceQueue<Object> queue) {
			super(cache, queue);
			this.hash = System.identityHashCode(cache);
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return this == other || (other instanceof Identity identity && get() != null && identity.get() == get());
		}

		@Override
		public int hashCode() {
			return this.hash;
		}

	}

}
