package io.github.dqlite4j.benchmarks.jmh;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cache.DqliteCacheAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.events.DqliteEventsAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Measures a cache hit with plain Caffeine, and with invalidation on all instances,
 * beside the cheapest query that a hit could save.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@SuppressWarnings("NullAway.Init")
public class CacheHit {

	private static final int KEYS = 1024;

	/**
	 * The value of {@code cache.max-staleness}, or {@code off} for plain Caffeine.
	 */
	@Param({ "off", "5s", "0" })
	String staleness;

	private ConfigurableApplicationContext context;

	private Application application;

	private Cache cache;

	private DataSource dataSource;

	private int calls;

	/**
	 * Start an application, and fill its cache.
	 * @param node the node
	 * @throws SQLException if the node can't be reached
	 */
	@Setup
	public void start(InProcessNode node) throws SQLException {
		boolean off = this.staleness.equals("off");
		this.context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--spring.main.banner-mode=off", "--spring.datasource.url=" + node.connection().getMetaData().getURL(),
					"--spring.datasource.dqlite.cache.enabled=" + !off,
					"--spring.datasource.dqlite.cache.max-staleness=" + (off ? "0" : this.staleness));
		this.dataSource = this.context.getBean(DataSource.class);
		this.application = this.context.getBean(Application.class);
		this.cache = Objects.requireNonNull(this.context.getBean(CacheManager.class).getCache("names"));
		Awaiting.until("the cache is full", () -> IntStream.range(0, KEYS)
			.allMatch((id) -> this.application.name(id).equals(this.cache.get(id, String.class))));
	}

	/**
	 * Call a method with {@code @Cacheable}.
	 * @return the value
	 */
	@Benchmark
	public String annotated() {
		return this.application.name(this.calls++ & (KEYS - 1));
	}

	/**
	 * Ask the cache, and fail on a miss.
	 * @return the value
	 */
	@Benchmark
	public Object byHand() {
		return Objects.requireNonNull(this.cache.get(this.calls++ & (KEYS - 1)));
	}

	/**
	 * Run a query that reads no table, on a connection of the pool.
	 * @return its value
	 * @throws SQLException if it fails
	 */
	@Benchmark
	public int query() throws SQLException {
		try (Connection connection = this.dataSource.getConnection();
				PreparedStatement statement = connection.prepareStatement("SELECT ?")) {
			statement.setInt(1, this.calls++);
			try (ResultSet rows = statement.executeQuery()) {
				rows.next();
				return rows.getInt(1);
			}
		}
	}

	/**
	 * Stop the application.
	 */
	@TearDown
	public void stop() {
		this.context.close();
	}

	@EnableCaching
	@ImportAutoConfiguration({ DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
			DqliteEventsAutoConfiguration.class, DqliteCacheAutoConfiguration.class })
	static class Application {

		@Bean
		static CacheManager cacheManager() {
			CaffeineCacheManager manager = new CaffeineCacheManager();
			manager.setCacheSpecification("maximumSize=10000");
			return manager;
		}

		@Cacheable("names")
		public String name(int id) {
			return "item " + id;
		}

	}

}
