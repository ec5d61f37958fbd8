package io.github.dqlite4j.spring.internal.cache;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cache.support.NoOpCache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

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
			return isOfSharedLibrary(type.getName()) || (type.getSuperclass() != null && get(type.getSuperclass()));
		}
	};

	private final Map<Identity, Optional<Stamps>> stamps = new ConcurrentHashMap<>();

	private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

	/** The caches without invalidations, and whether each is kept to the main branch. */
	private final Map<Identity, Boolean> uncovered = new ConcurrentHashMap<>();

	private final List<CacheManager> perInstance = new CopyOnWriteArrayList<>();

	private final Set<String> warned = ConcurrentHashMap.newKeySet();

	private final Misses misses = new Misses();

	private final Invalidations invalidations;

	private final Callers callers;

	private final boolean hasVersions;

	private final SingletonSupplier<InvalidationLog> openLog;

	/**
	 * Create the caches of an application.
	 * @param hasVersions whether a thread can select a branch or a commit
	 */
	public ClusterCaches(Invalidations invalidations, InvalidationLog log, Callers callers, boolean hasVersions) {
		this.invalidations = invalidations;
		this.callers = callers;
		this.hasVersions = hasVersions;
		this.openLog = SingletonSupplier.of(() -> {
			log.open(this::clearUncovered);
			return log;
		});
	}

	/** Begins to receive invalidations, unless that has happened. */
	void open() {
		this.openLog.obtain();
	}

	/** Notes that the caches of a manager need no invalidations. */
	void keepPerInstance(CacheManager manager) {
		this.perInstance.add(manager);
	}

	/**
	 * Clear all caches, because a merge has changed the main branch.
	 */
	public void clearAfterMerge() {
		this.invalidations.invalidate(Set.of(Slots.ALL));
		clearUncovered();
	}

	private void clearUncovered() {
		this.uncovered.forEach((identity, keptToMain) -> {
			if (keptToMain && identity.get() instanceof Cache cache) {
				try {
					cache.invalidate();
				}
				catch (RuntimeException ex) {
					// the merge is committed, and must not seem to have failed
					logger.warn("The cache {} may have values from before a merge, reset or revert. Clear it.",
							cache.getName(), ex);
				}
			}
		});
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

	static boolean isShared(Class<?> cacheOrManager) {
		return SHARED.get(cacheOrManager);
	}

	/**
	 * Return whether a class belongs to a library whose caches all instances share.
	 */
	public static boolean isOfSharedLibrary(String className) {
		return NOT_LOCAL.stream().anyMatch(className::startsWith);
	}

	/** Returns a {@link CacheView}, or the cache itself if it is left alone. */
	Cache cover(Cache cache) {
		if (cache instanceof CacheView || cache.getClass() == NoOpCache.class) {
			return cache;
		}
		if (CONTEXT_SUPPORT && cache instanceof TransactionAwareCacheDecorator decorator) {
			Cache target = cover(decorator.getTargetCache());
			if (target instanceof UncoveredCache view) {
				return new UncoveredCache(this, cache, view.obstacle(), null);
			}
			// it would hide a change from us until after the commit
			return (target instanceof ClusterCache) ? target : cache;
		}
		if (isShared(cache.getClass()) || isShared(cache.getNativeCache().getClass()) || isPerInstance(cache)) {
			return this.hasVersions ? keepToMain(cache) : cache;
		}
		Store store = storeOf(cache);
		if (store == null) {
			return new UncoveredCache(this, cache, "it is a " + cache.getClass().getName(), null);
		}
		open();
		return this.stamps
			.computeIfAbsent(identity(cache.getNativeCache()),
					(absent) -> (store.obstacle() != null) ? Optional.empty()
							: Optional.of(new Stamps(this.invalidations)))
			.<Cache>map((found) -> new ClusterCache(this, store, found, null, false))
			.orElseGet(() -> new UncoveredCache(this, cache, Objects.requireNonNull(store.obstacle()), null));
	}

	private boolean isPerInstance(Cache cache) {
		for (CacheManager manager : this.perInstance) {
			Cache own = manager.getCacheNames().contains(cache.getName()) ? manager.getCache(cache.getName()) : null;
			if (own != null && own.getNativeCache() == cache.getNativeCache()) {
				return true;
			}
		}
		return false;
	}

	/** Clearing a JCache that writes through would delete the data behind it. */
	private Cache keepToMain(Cache cache) {
		open();
		boolean kept = this.uncovered.computeIfAbsent(identity(cache),
				(absent) -> !(storeOf(cache) instanceof Store.OfJCache store && store.obstacle() != null));
		return kept ? new UncoveredCache(this, cache, null, null) : cache;
	}

	private Identity identity(Object cache) {
		for (Reference<?> gone = this.collected.poll(); gone != null; gone = this.collected.poll()) {
			this.stamps.remove(gone);
			this.uncovered.remove(gone);
		}
		return new Identity(cache, this.collected);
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

	void warnOnce(String cache, String obstacle) {
		if (this.warned.add(cache)) {
			logger
				.warn("The cache {} serves no values, because it can't be invalidated on the other instances: {}. Use a plain cache of Caffeine, JCache or the simple provider."
						+ " If it needs no invalidation, add the name of its manager's bean to spring.datasource.dqlite.per-instance (docs/caching.md).",
						cache, obstacle);
		}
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
