package io.github.dqlite4j.spring.internal.instances;

import java.util.stream.Stream;

import org.hibernate.cache.spi.CacheImplementor;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;

import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.hibernate.LocalSessionFactoryBean;
import org.springframework.util.CollectionUtils;

/**
 * Finds a second-level cache of Hibernate that has regions, and keeps them in this JVM.
 * The starter disables that of Boot's factory, except beside a node without {@code join}.
 */
public final class HibernateCacheDetector implements Detector {

	private static final String PREFIX = "spring.jpa.properties.hibernate.cache.";

	@Override
	public Stream<PerInstanceItem> find(Singletons beans) {
		return beans.byName()
			.values()
			.stream()
			.map(HibernateCacheDetector::unwrap)
			.filter(SessionFactoryImplementor.class::isInstance)
			.map(SessionFactoryImplementor.class::cast)
			.filter((factory) -> factory.isOpen() && isLocal(factory.getCache()))
			.map((factory) -> new PerInstanceItem(PerInstanceCheck.HIBERNATE_CACHE,
					"Hibernate's second-level cache keeps rows that another instance has changed.",
					"Set " + PREFIX + "use_second_level_cache=false"
							+ (factory.getSessionFactoryOptions().isQueryCacheEnabled()
									? " and " + PREFIX + "use_query_cache=false." : ".")));
	}

	private static @Nullable Object unwrap(Object bean) {
		if (bean instanceof LocalSessionFactoryBean factory) {
			return factory.getObject();
		}
		return (bean instanceof EntityManagerFactoryInfo info) ? info.getNativeEntityManagerFactory() : bean;
	}

	private static boolean isLocal(CacheImplementor cache) {
		Object regions = cache.getRegionFactory();
		// null if the cache is disabled
		return !CollectionUtils.isEmpty(cache.getCacheRegionNames())
				&& Singletons.isA(regions, "org.hibernate.cache.jcache.internal.JCacheRegionFactory")
				&& CacheDetector.isOfLocalLibrary(Singletons.field(regions, "cacheManager"));
	}

}
