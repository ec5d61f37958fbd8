package io.github.dqlite4j.spring.internal.instances;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.SimpleCacheManager;

/**
 * Finds Spring's cache managers that keep their entries in this JVM. One that is not
 * known to do so, such as that of Redis, counts as shared. It is only for applications
 * whose caches get no invalidations.
 */
public final class CacheDetector implements Detector {

	private static final String PROPERTY = "spring.datasource.dqlite.cache.enabled";

	private static final String SPRING = "org.springframework.cache.";

	/**
	 * The packages of the libraries, also providers of JCache, whose caches are local.
	 */
	private static final List<String> LOCAL_LIBRARIES = List.of("java.util.", "com.github.benmanes.caffeine.",
			"com.google.common.cache.", "org.ehcache.", "org.cache2k.", "org.jsr107.ri.");

	@Override
	public Stream<PerInstanceItem> find(Singletons beans) {
		return beans.byName()
			.entrySet()
			.stream()
			.filter((bean) -> bean.getValue() instanceof CacheManager && isLocal(bean.getValue()))
			.map((bean) -> new PerInstanceItem(bean.getKey(),
					"Its caches keep values that another instance has changed.", "Set " + PROPERTY + "=true."));
	}

	private static boolean isLocal(@Nullable Object manager) {
		if (manager == null) {
			return false;
		}
		if (manager instanceof Advised) {
			return isLocal(AopProxyUtils.getSingletonTarget(manager));
		}
		if (Singletons.isA(manager, SPRING + "transaction.TransactionAwareCacheManagerProxy")) {
			return isLocal(Singletons.field(manager, "targetCacheManager"));
		}
		if (manager instanceof CompositeCacheManager
				&& Singletons.field(manager, "cacheManagers") instanceof List<?> parts) {
			return parts.stream().anyMatch(CacheDetector::isLocal);
		}
		if (manager instanceof SimpleCacheManager simple) {
			return simple.getCacheNames()
				.stream()
				.map(simple::getCache)
				.anyMatch((cache) -> cache != null && isOfLocalLibrary(cache.getNativeCache()));
		}
		if (Singletons.isA(manager, SPRING + "jcache.JCacheCacheManager")) {
			return isOfLocalLibrary(Singletons.field(manager, "cacheManager"));
		}
		return manager instanceof ConcurrentMapCacheManager
				|| Singletons.isA(manager, SPRING + "caffeine.CaffeineCacheManager") || isOfLocalLibrary(manager);
	}

	static boolean isOfLocalLibrary(@Nullable Object object) {
		return object != null && LOCAL_LIBRARIES.stream().anyMatch(object.getClass().getName()::startsWith);
	}

}
