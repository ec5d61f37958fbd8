package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.events.DqliteEventsAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.InstanceSettings;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.BranchMergedEvent;
import io.github.dqlite4j.spring.internal.cache.CacheBeanPostProcessor;
import io.github.dqlite4j.spring.internal.cache.CacheSettings;
import io.github.dqlite4j.spring.internal.cache.CacheView;
import io.github.dqlite4j.spring.internal.cache.Callers;
import io.github.dqlite4j.spring.internal.cache.ClusterCaches;
import io.github.dqlite4j.spring.internal.cache.InvalidationLog;
import io.github.dqlite4j.spring.internal.cache.Invalidations;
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
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.util.LambdaSafe;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Auto-configuration that invalidates the application's local caches on all instances,
 * and keeps branches out of its caches. The beans do nothing unless the application
 * caches and needs that.
 */
@AutoConfiguration(after = DqliteEventsAutoConfiguration.class)
@ConditionalOnBean(DqliteProperties.class)
public final class DqliteCacheAutoConfiguration {

	private static final String ENABLED = DqliteProperties.PREFIX + ".cache.enabled";

	private static final long MIN_STALENESS_MILLIS = 200;

	@Bean
	static CacheBeanPostProcessor dqliteCacheBeanPostProcessor(ConfigurableListableBeanFactory beans,
			Environment environment) {
		InstanceSettings instances = InstanceSettings.of(environment, beans);
		boolean wanted = Binder.get(environment)
			.bind(ENABLED, Boolean.class)
			.orElseGet(() -> instances.mayBeSeveral() || instances.hasVersions());
		boolean usesDqlite = defines(beans, EventLog.class) || instances.hasVersions();
		boolean enabled = wanted && usesDqlite && defines(beans, CacheManager.class, CacheAspectSupport.class);
		return new CacheBeanPostProcessor(beans,
				new CacheSettings(enabled, instances.hasVersions(), instances.perInstance()),
				(what, remedy, manager) -> new DqliteConfigurationException(
						"The starter keeps caches right on all instances and branches, but can't do that for " + what
								+ ".",
						remedy + " If the caches need no invalidation, add this line instead:\n" + ((manager != null)
								? instances.lineThatMarks(List.of(manager)) : ENABLED + "=false")));
	}

	private static boolean defines(ConfigurableListableBeanFactory beans, Class<?>... types) {
		return Stream.of(types).anyMatch((type) -> beans.getBeanNamesForType(type, true, false).length > 0);
	}

	/**
	 * An application with versions and a data source of its own has no log. One that is
	 * never opened leaves the caches to a single instance.
	 */
	private static EventLog logOf(ObjectProvider<EventLog> events) {
		return events.getIfAvailable(() -> new EventLog(() -> null));
	}

	@Bean
	@Lazy
	Invalidations dqliteCacheInvalidations(DqliteProperties properties, ObjectProvider<EventLog> events) {
		Duration limit = properties.getCache().getMaxStaleness();
		if (!limit.isZero() && limit.toMillis() < MIN_STALENESS_MILLIS) {
			throw new DqliteConfigurationException(
					DqliteProperties.PREFIX + ".cache.max-staleness is " + limit.toMillis()
							+ "ms, so caches would stop serving between two polls.",
					"Set it to " + MIN_STALENESS_MILLIS
							+ "ms or more, such as 5s, or to 0 if hits must never be stale.");
		}
		return new Invalidations(limit, logOf(events)::isActive);
	}

	@Bean
	@Lazy
	InvalidationLog dqliteCacheInvalidationLog(ObjectProvider<EventLog> events, Invalidations invalidations,
			ConfigurableListableBeanFactory beans) {
		// its last invalidations are sent before the log closes
		for (String name : beans.getBeanNamesForType(EventLog.class, true, false)) {
			beans.registerDependentBean(name, "dqliteCacheInvalidationLog");
		}
		return new InvalidationLog(logOf(events), invalidations);
	}

	@Bean
	@Lazy
	ClusterCaches dqliteClusterCaches(Invalidations invalidations, InvalidationLog log, BeanFactory beans,
			CacheBeanPostProcessor processor) {
		return new ClusterCaches(invalidations, log, new Callers(invalidations, log, beans),
				processor.settings().hasVersions());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(Versions.class)
	static class MergeConfiguration {

		private final CacheBeanPostProcessor processor;

		private final ObjectProvider<ClusterCaches> caches;

		MergeConfiguration(CacheBeanPostProcessor processor, ObjectProvider<ClusterCaches> caches) {
			this.processor = processor;
			this.caches = caches;
		}

		/** The caller of a merge reads its result before the next poll. */
		@EventListener(BranchMergedEvent.class)
		@Order(Ordered.HIGHEST_PRECEDENCE)
		void clear() {
			if (this.processor.settings().enabled()) {
				this.caches.getObject().clearAfterMerge();
			}
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ CacheMeterBinderProvider.class, MeterBinder.class })
	static class MetricsConfiguration {

		@Bean
		CacheMeterBinderProvider<CacheView> dqliteCacheMeterBinderProvider(
				ObjectProvider<CacheMeterBinderProvider<?>> providers) {
			return new Meters(providers);
		}

		/** Boot chooses the meters by the class of the cache. */
		private record Meters(
				ObjectProvider<CacheMeterBinderProvider<?>> providers) implements CacheMeterBinderProvider<CacheView> {

			@Override
			@SuppressWarnings({ "unchecked", "NullAway" }) // LambdaSafe has raw types
			public @Nullable MeterBinder getMeterBinder(CacheView view,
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
		Filter dqliteCacheRequestFilter(CacheBeanPostProcessor processor, ObjectProvider<ClusterCaches> caches) {
			if (!processor.settings().enabled()) {
				return (request, response, chain) -> chain.doFilter(request, response);
			}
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
