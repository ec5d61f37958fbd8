package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.io.File;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.cache.actuate.endpoint.CachesEndpoint;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer;
import org.springframework.boot.cache.autoconfigure.metrics.CacheMetricsAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.NoOpCache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.dao.DataAccessException;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.data.repository.Repository;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The ways in which applications set up their caches. */
@Timeout(300)
@Tag("slow")
@Tag("boot-4.0")
class CacheManagerTests {

	private final String url = Instance.newDatabase();

	private Instance start(Class<?> setup, String... properties) {
		return new Instance(this.url, List.of(Prices.class, setup), properties);
	}

	@ParameterizedTest
	@ValueSource(
			classes = { Simple.class, Async.class, Loading.class, Standard.class, Several.class, Configurer.class })
	void managerIsKeptRight(Class<?> setup) {
		try (Instance a = start(setup); Instance b = start(setup)) {
			assertThat(List.of(a.price(1), b.price(1), b.price(1), b.prices().standardGet(1, Instance.NOTHING)))
				.containsOnly(0);
			assertThat(b.prices().loads()).isOne();
			a.prices().raise(1);
			assertThat(List.of(a.price(1), b.catchUp().price(1))).containsOnly(1);
			assertThat(a.entries()).hasSize(1);
			a.transaction().executeWithoutResult((status) -> {
				a.prices().write(2);
				assertThat(a.price(2)).isOne();
				assertThat(Instance.elsewhere(() -> a.price(2))).isZero();
				status.setRollbackOnly();
			});
			TransactionTemplate snapshot = b.transaction();
			snapshot.setReadOnly(true);
			snapshot.executeWithoutResult((status) -> {
				b.prices().load(3, () -> Instance.elsewhere(() -> a.prices().raiseAndClear(3)));
				assertThat(b.catchUp().price(3)).isZero();
			});
			assertThat(b.price(3)).isOne();
		}
	}

	@Test
	void concreteClassAndActuatorKeepWorking() {
		try (Instance a = start(Metrics.class, "spring.cache.cache-names=prices",
				"spring.cache.caffeine.spec=recordStats")) {
			IntStream.range(0, 3).forEach((i) -> a.price(1));
			assertThat(Stream.of("hit", "miss")
				.map((result) -> a.bean(MeterRegistry.class)
					.get("cache.gets")
					.tag("result", result)
					.functionCounter()
					.count()))
				.containsExactly(2.0, 1.0);
			CachesEndpoint endpoint = new CachesEndpoint(Map.of("manager", a.bean(CaffeineCacheManager.class)));
			assertThat(endpoint.cache("prices", null).getTarget()).contains("caffeine");
			endpoint.clearCaches();
			assertThat(a.entries()).hasSize(1);
		}
	}

	@Test
	void repositoryInvalidatesInItsOwnTransaction() {
		try (Instance a = start(Repositories.class, "spring.flyway.enabled=false")) {
			a.price(1);
			a.bean(PriceRepository.class).save(new Price(5));
			assertThat(a.price(1)).isEqualTo(5);
			assertThat(a.entries()).hasSize(1);
			Instance.withBrokenLog(this.url, () -> assertThatExceptionOfType(DataAccessException.class)
				.isThrownBy(() -> a.bean(PriceRepository.class).save(new Price(6))));
			assertThat(a.price(1)).isEqualTo(5);
			// a transaction without changes does not need the write lock of its caller
			a.transaction().executeWithoutResult((caller) -> {
				a.prices().write(1);
				Instance.elsewhere(() -> a.transaction().execute((own) -> a.cache().evictIfPresent(1)));
			});
			assertThat(a.price(1)).isEqualTo(6);
		}
	}

	@Test
	void cacheThatCannotBeInvalidatedIsRefusedUnlessItIsMarked() {
		String line = "spring.datasource.dqlite.per-instance=manager";
		assertThatException().isThrownBy(() -> start(Others.class))
			.withStackTraceContaining("the cache weak of the cache manager manager, because it has weak keys")
			.withStackTraceContaining(line);
		try (Instance a = start(Others.class, line)) {
			a.prices().raise(1);
			assertThat(a.bean(Others.class).evictedInTransaction).containsExactly(false);
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { FinalManager.class, FinalMethodManager.class })
	void finalManagerIsRefused(Class<?> manager) {
		assertThatException().isThrownBy(() -> start(manager))
			.withStackTraceContaining("can't do that for the cache manager");
	}

	@Test
	void nothingIsAddedIfItIsSwitchedOff() {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Instance.Application.class,
				Simple.class)
			.web(WebApplicationType.NONE)
			.run("--spring.datasource.url=" + this.url, "--spring.datasource.dqlite.cache.enabled=false")) {
			assertThat(context.getBean(CacheManager.class)).isExactlyInstanceOf(ConcurrentMapCacheManager.class);
			assertThat(context.getBean(EventLog.class).isActive()).isFalse();
			assertThat(context.getBean(DqliteProperties.class).getCache().getEnabled()).isFalse();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "caffeine|spring-context-support|", "" })
	void optionalLibrariesMayBeMissing(String missing) throws Exception {
		Pattern unwanted = Pattern.compile(
				missing + "cache-api|jcache|reactor|reactive-streams|r2dbc|micrometer-core|servlet|dqlite-versions");
		List<java.net.URL> jars = new ArrayList<>();
		for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
			if (!unwanted.matcher(entry).find()) {
				jars.add(Path.of(entry).toUri().toURL());
			}
		}
		try (URLClassLoader loader = new URLClassLoader(jars.toArray(java.net.URL[]::new),
				ClassLoader.getPlatformClassLoader())) {
			FutureTask<Object> run = new FutureTask<>(
					() -> ReflectionTestUtils.invokeMethod(loader.loadClass(Plain.class.getName()), "run", this.url,
							missing.isEmpty() ? "caffeine" : "simple"));
			Thread thread = new Thread(run);
			thread.setContextClassLoader(loader);
			thread.start();
			assertThat(run.get()).isEqualTo(List.of(1, 1, 3));
		}
	}

	static class Plain {

		static List<Integer> run(String url, String type) {
			try (Instance a = new Instance(url, List.of(Plain.class), "spring.cache.type=" + type)) {
				Plain plain = a.bean(Plain.class);
				int first = plain.get(1);
				int second = plain.get(2);
				a.transaction().executeWithoutResult((status) -> a.cache().evict(0));
				return List.of(first, second, plain.get(3));
			}
		}

		@Cacheable(cacheNames = "prices", key = "0")
		public int get(int value) {
			return value;
		}

	}

	static final class FinalManager extends ConcurrentMapCacheManager {

	}

	static class FinalMethodManager extends ConcurrentMapCacheManager {

		final boolean storesNull() {
			return isAllowNullValues();
		}

	}

	static class Simple {

		@Bean
		CacheManager manager() {
			return new ConcurrentMapCacheManager();
		}

	}

	static class Async {

		@Bean
		CacheManagerCustomizer<CaffeineCacheManager> async() {
			return (manager) -> manager.setAsyncCacheMode(true);
		}

	}

	static class Loading {

		@Bean
		CacheManagerCustomizer<CaffeineCacheManager> loading(ObjectProvider<Prices> prices) {
			return (manager) -> manager.setCacheLoader((id) -> prices.getObject().load((Integer) id, Instance.NOTHING));
		}

	}

	static class Standard {

		@Bean
		CacheManager manager() {
			javax.cache.CacheManager provided = new com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider()
				.getCacheManager();
			provided.createCache("prices", new javax.cache.configuration.MutableConfiguration<>());
			JCacheCacheManager manager = new JCacheCacheManager(provided);
			manager.setTransactionAware(true);
			return manager;
		}

	}

	static class Several {

		@Bean
		CaffeineCacheManager caffeine() {
			return new CaffeineCacheManager();
		}

		@Bean
		@Primary
		CacheManager manager(CaffeineCacheManager caffeine) {
			return new CompositeCacheManager(new ConcurrentMapCacheManager("other"),
					new TransactionAwareCacheManagerProxy(caffeine));
		}

	}

	static class Configurer implements CachingConfigurer {

		private final CacheManager noBean = new ConcurrentMapCacheManager();

		@Override
		public CacheManager cacheManager() {
			return this.noBean;
		}

	}

	@ImportAutoConfiguration(CacheMetricsAutoConfiguration.class)
	static class Metrics {

		@Bean
		MeterRegistry registry() {
			return new SimpleMeterRegistry();
		}

	}

	static class Others {

		private final List<Boolean> evictedInTransaction = new ArrayList<>();

		@Bean
		CacheManager manager() {
			Cache notLocal = new NoOpCache("prices") {
				@Override
				public void evict(Object key) {
					Others.this.evictedInTransaction.add(TransactionSynchronizationManager.isActualTransactionActive());
				}
			};
			SimpleCacheManager manager = new SimpleCacheManager();
			manager.setCaches(List.of(notLocal, new CaffeineCache("weak", Caffeine.newBuilder().weakKeys().build()),
					(Cache) new ProxyFactory(new ConcurrentMapCache("own")).getProxy()));
			return manager;
		}

	}

	@EnableJpaRepositories(considerNestedRepositories = true)
	@EnableAutoConfiguration
	static class Repositories {

	}

	@Entity(name = "price")
	public static class Price {

		@Id
		public int id = 1;

		int amount;

		Price() {
		}

		Price(int amount) {
			this.amount = amount;
		}

	}

	interface PriceRepository extends Repository<Price, Integer> {

		@CacheEvict(cacheNames = "prices", key = "#result.id")
		Price save(Price price);

	}

}
