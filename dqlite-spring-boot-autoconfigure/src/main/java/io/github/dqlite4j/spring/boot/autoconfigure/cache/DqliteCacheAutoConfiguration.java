package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.events.DqliteEventsAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.BranchMergedEvent;
import io.github.dqlite4j.spring.internal.cache.CacheBeanPostProcessor;
import io.github.dqlite4j.spring.internal.cache.Callers;
import io.github.dqlite4j.spring.internal.cache.ClusterCache;
import io.github.dqlite4j.spring.internal.cache.ClusterCaches;
import io.github.dqlite4j.spring.internal.cache.InvalidationLog;
import io.github.dqlite4j.spring.internal.cache.Invalidations;
import io.github.dqlite4j.spring.internal.cache.Slots;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.versions.Versions;
import io.micrometer.core.instrument.binder.MeterBinder;
import jakarta.servlet.Filter;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.util.LambdaSafe;
import org.springframework.cache.Cache;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.function.SingletonSupplier;

/**
 * Auto-configuration that invalidates the application's local caches on all instances.
 */
@AutoConfiguration(after = DqliteEventsAutoConfiguration.class)
@ConditionalOnBooleanProperty(DqliteProperties.PREFIX + ".cache.enabled")
@ConditionalOnBean(EventLog.class)
public final class DqliteCacheAutoConfiguration {

	private static final long MIN_STALENESS_MILLIS = 200;

	@Bean
	static CacheBeanPostProcessor dqliteCacheBeanPostProcessor(ConfigurableListableBeanFactory beans) {
		return new CacheBeanPostProcessor(beans, DqliteCacheAutoConfiguration::refusal);
	}

	private static DqliteConfigurationException refusal(String what, String remedy) {
		return new DqliteConfigurationException(
				DqliteProperties.PREFIX + ".cache.enabled does not work with " + what + ".", remedy);
	}

	@Bean
	Invalidations dqliteCacheInvalidations(DqliteProperties properties, EventLog events) {
		Duration limit = properties.getCache().getMaxStaleness();
		if (!limit.isZero() && limit.toMillis() < MIN_STALENESS_MILLIS) {
			throw new DqliteConfigurationException(
					DqliteProperties.PREFIX + ".cache.max-staleness is " + limit.toMillis()
							+ "ms, so caches would stop serving between two polls.",
					"Set it to " + MIN_STALENESS_MILLIS
							+ "ms or more, such as 5s, or to 0 if hits must never be stale.");
		}
		return new Invalidations(limit, events::isActive);
	}

	@Bean
	InvalidationLog dqliteCacheInvalidationLog(EventLog events, Invalidations invalidations) {
		InvalidationLog log = new InvalidationLog(events, invalidations);
		events.subscribeFirst(log);
		return log;
	}

	@Bean
	ClusterCaches dqliteClusterCaches(Invalidations invalidations, InvalidationLog log, BeanFactory beans) {
		return new ClusterCaches(invalidations, new Callers(invalidations, log, beans));
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(Versions.class)
	static class MergeConfiguration {

		private final Invalidations invalidations;

		MergeConfiguration(Invalidations invalidations) {
			this.invalidations = invalidations;
		}

		/** The caller of a merge reads its result before the next poll. */
		@EventListener(BranchMergedEvent.class)
		@Order(Ordered.HIGHEST_PRECEDENCE)
		void clear() {
			this.invalidations.invalidate(Set.of(Slots.ALL));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ CacheMeterBinderProvider.class, MeterBinder.class })
	static class MetricsConfiguration {

		@Bean
		CacheMeterBinderProvider<ClusterCache> dqliteCacheMeterBinderProvider(
				ObjectProvider<CacheMeterBinderProvider<?>> providers) {
			return new Meters(providers);
		}

		/** Boot chooses the meters by the class of the cache. */
		private record Meters(ObjectProvider<CacheMeterBinderProvider<?>> providers)
				implements
					CacheMeterBinderProvider<ClusterCache> {

			@Override
			@SuppressWarnings({ "unchecked", "NullAway" }) // LambdaSafe has raw types
			public @Nullable MeterBinder getMeterBinder(ClusterCache view,
					Iterable<io.micrometer.core.instrument.Tag> tags) {
				Cache cache = view.local();
				return LambdaSafe
					.callbacks(CacheMeterBinderProvider.class, this.providers.orderedStream().toList(), cache)
					.invokeAnd((provider) -> Optional.ofNullable(provider.getMeterBinder(cache, tags)))
					.flatMap(Optional::stream)
					.findFirst()
					.orElse(null);
			}

		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@ConditionalOnClass(name = "jakarta.persistence.EntityManager")
	@ConditionalOnBooleanProperty(name = "spring.jpa.open-in-view", matchIfMissing = true)
	static class OpenInViewConfiguration {

		@Bean
		Filter dqliteCacheRequestFilter(ObjectProvider<ClusterCaches> caches) {
			SingletonSupplier<Callers> callers = SingletonSupplier.of(() -> caches.getObject().callers());
			return (request, response, chain) -> {
				callers.obtain().beginRequest();
				try {
					chain.doFilter(request, response);
				}
				finally {
					callers.obtain().endRequest();
				}
			};
		}

	}

}
