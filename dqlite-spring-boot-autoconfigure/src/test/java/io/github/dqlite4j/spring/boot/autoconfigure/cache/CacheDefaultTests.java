package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.events.DqliteEventsAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.versions.MergeOptions;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.NoOpCache;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.support.SimpleValueWrapper;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** What caches do if nobody has set {@code cache.enabled}. */
@Timeout(300)
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class CacheDefaultTests {

	private static final String DQLITE = "spring.datasource.dqlite.";

	private static final String VERSIONS = DQLITE + "versions.enabled=true";

	@TempDir
	private Path directory;

	@Test
	void instancesWithJoinSeeEachOthersEvictions() throws Exception {
		String first = FreePort.address();
		String join = DQLITE + "node.join=" + first;
		try (ConfigurableApplicationContext a = start(Local.class, node("a"), DQLITE + "node.address=" + first, join);
				ConfigurableApplicationContext b = start(Local.class, node("b"),
						DQLITE + "node.address=" + FreePort.address(), join)) {
			Instance.createPrices(a.getBean(JdbcTemplate.class));
			awaitHit(b);
			a.getBean(Prices.class).raise(1);
			assertThat(price(b)).isOne();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "dqlite", "development" })
	void draftDoesNotReachMainOnOneInstance(String engine) {
		try (ConfigurableApplicationContext one = start(Local.class, node("one"), DQLITE + "node.engine=" + engine,
				VERSIONS)) {
			Instance.createPrices(one.getBean(JdbcTemplate.class));
			assertBranchesStayApart(one);
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { Remote.class, Local.class })
	void draftDoesNotReachMainThroughACacheWithoutInvalidations(Class<?> caches) {
		try (ConfigurableApplicationContext one = start(caches, url(), VERSIONS,
				DQLITE + "per-instance=" + ((caches == Local.class) ? "manager" : ""))) {
			assertBranchesStayApart(one);
		}
	}

	private static void assertBranchesStayApart(ConfigurableApplicationContext application) {
		JdbcTemplate jdbc = application.getBean(JdbcTemplate.class);
		VersionsTemplate versions = application.getBean(VersionsTemplate.class);
		Prices prices = application.getBean(Prices.class);
		Cache cache = application.getBean(CacheManager.class).getCache("prices");
		jdbc.execute("call dolt_commit('-Am', 'Prices')");
		jdbc.execute("call dolt_branch('draft')");
		versions.on("draft", () -> prices.raiseAndPut(1));
		assertThat(versions.on("draft", () -> price(application))).isOne();
		assertThat(versions.on("draft", () -> prices.getOnce(1, Instance.NOTHING))).isOne();
		assertThat(versions.on("draft", () -> cache.get(1, () -> prices.load(1, Instance.NOTHING)))).isOne();
		assertThat(price(application)).isZero();
		awaitHit(application);
		assertThat(versions.on("draft", () -> price(application))).isOne();
		versions.on("draft", () -> versions.commit("Raise"));
		versions.merge("draft", MergeOptions.DEFAULT);
		assertThat(price(application)).isOne();
		awaitHit(application);
		jdbc.execute("call dolt_revert('HEAD')");
		Awaiting.until("the revert has cleared the cache", () -> price(application) == 0);
	}

	@Test
	void applicationThatNeedsNoInvalidationsHasNoLog() {
		assertHasNoLog(
				new SpringApplicationBuilder(Uncached.class).web(WebApplicationType.NONE).properties(url()).run());
		assertHasNoLog(start(Local.class, node("alone")));
		assertHasNoLog(start(Remote.class, url()));
		assertHasNoLog(start(Prices.class, url(), "spring.cache.type=none"));
		assertHasNoLog(start(Local.class, url(), DQLITE + "per-instance=manager"));
		assertHasNoLog(start(Local.class, url(), DQLITE + "cache.enabled=false"));
	}

	private static void assertHasNoLog(ConfigurableApplicationContext application) {
		try (application) {
			application.getBeanProvider(Prices.class).ifAvailable((prices) -> prices.forget(1));
			assertThat(application.getBean(EventLog.class).isActive()).isFalse();
			assertThat(hasTable(application)).isFalse();
		}
	}

	@Test
	void cachesOfAnotherDatabaseAreLeftAlone() {
		try (ConfigurableApplicationContext other = start(Local.class, "spring.datasource.url=jdbc:h2:mem:caches")) {
			assertThat(other.getBean(CacheManager.class)).isExactlyInstanceOf(ConcurrentMapCacheManager.class);
		}
	}

	@Test
	void flywayStillFindsAnEmptySchema() throws Exception {
		Files.writeString(this.directory.resolve("V1__note.sql"), "create table note (id integer primary key)");
		String url = SharedNode.createDatabase();
		try (ConfigurableApplicationContext application = start(Local.class, "spring.datasource.url=" + url)) {
			Awaiting.until("the log has its table", () -> hasTable(application));
			assertThat(Flyway.configure()
				.dataSource(url, "", "")
				.locations("filesystem:" + this.directory)
				.load()
				.migrate().migrationsExecuted).isOne();
		}
	}

	@Test
	void instanceThatPublishesNoEvictionsLeavesNoOldValue(CapturedOutput output) throws Exception {
		String url = Instance.newDatabase();
		try (ConfigurableApplicationContext application = start(Local.class, "spring.datasource.url=" + url,
				DQLITE + "application-name=shop");
				JavaProcess reports = JavaProcess.start(Writer.class, named(url, "reports"))) {
			reports.awaitLine("connected");
			awaitHit(application);
			try (JavaProcess earlier = JavaProcess.start(Writer.class, named(url, "shop"))) {
				earlier.awaitLine("connected");
				Awaiting.until("it is noticed",
						() -> !isHit(application) && output.toString().contains("which publishes no evictions"));
				earlier.send("raise");
				earlier.awaitLine("raised");
			}
			awaitHit(application);
			assertThat(price(application)).isOne();
		}
	}

	@Test
	void unknownCacheThatAppearsAfterTheStartServesNothing(CapturedOutput output) {
		try (ConfigurableApplicationContext application = start(Unknown.class, url())) {
			assertThat(price(application)).isZero();
			application.getBean(Prices.class).write(1);
			assertThat(price(application)).isOne();
			assertThat(output).containsOnlyOnce("The cache prices serves no values");
		}
	}

	private static String named(String url, String name) {
		return url + (url.contains("?") ? "&" : "?") + "applicationName=" + name;
	}

	private static boolean hasTable(ConfigurableApplicationContext application) {
		return !application.getBean(JdbcTemplate.class)
			.queryForList(SqlParser.verbatim("select 1 from sqlite_schema where name = ?"), EventTable.NAME)
			.isEmpty();
	}

	private static int price(ConfigurableApplicationContext application) {
		return application.getBean(Prices.class).get(1, Instance.NOTHING);
	}

	private static boolean isHit(ConfigurableApplicationContext application) {
		int loads = application.getBean(Prices.class).loads();
		price(application);
		return application.getBean(Prices.class).loads() == loads;
	}

	private static void awaitHit(ConfigurableApplicationContext application) {
		Awaiting.until("the price is cached", () -> isHit(application));
	}

	private static String url() {
		return "spring.datasource.url=" + Instance.newDatabase();
	}

	private String node(String name) {
		return DQLITE + "node.data-dir=" + this.directory.resolve(name);
	}

	private static ConfigurableApplicationContext start(Class<?> caches, String... properties) {
		return new SpringApplicationBuilder(Instance.Application.class, Prices.class, caches)
			.web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off")
			.properties(properties)
			.run();
	}

	@ImportAutoConfiguration({ DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
			JdbcTemplateAutoConfiguration.class, DqliteEventsAutoConfiguration.class,
			DqliteCacheAutoConfiguration.class })
	static class Uncached {

	}

	static class Local {

		@Bean
		CacheManager manager() {
			return new ConcurrentMapCacheManager();
		}

	}

	static class Unknown {

		@Bean
		CacheManager manager() {
			return new ConcurrentMapCacheManager() {
				@Override
				protected Cache createConcurrentMapCache(String name) {
					return (Cache) new ProxyFactory(new ConcurrentMapCache(name)).getProxy();
				}
			};
		}

	}

	/** Its superclass makes it count as shared, like the manager of Redis. */
	static class Remote extends NoOpCacheManager {

		private final Cache cache = new RemoteCache();

		@Override
		public Cache getCache(String name) {
			return this.cache;
		}

	}

	private static final class RemoteCache extends NoOpCache {

		private final Map<Object, ValueWrapper> values = new ConcurrentHashMap<>();

		RemoteCache() {
			super("prices");
		}

		@Override
		public ValueWrapper get(Object key) {
			return this.values.get(key);
		}

		@Override
		@SuppressWarnings("unchecked")
		public <T> T get(Object key, Callable<T> loader) {
			return (T) this.values.computeIfAbsent(key, (absent) -> new SimpleValueWrapper(super.get(key, loader)))
				.get();
		}

		@Override
		public void put(Object key, Object value) {
			this.values.put(key, new SimpleValueWrapper(value));
		}

		@Override
		public boolean invalidate() {
			this.values.clear();
			return true;
		}

	}

	/** Changes a price as an instance without invalidations does. */
	static final class Writer {

		private static final PrintStream OUTPUT = System.out;

		private Writer() {
		}

		public static void main(String[] arguments) throws Exception {
			try (Connection connection = DriverManager.getConnection(arguments[0])) {
				OUTPUT.println("connected " + Sql.number(connection, "select 1"));
				if (System.in.read() >= 0) {
					Sql.execute(connection, "update price set amount = 1 where id = 1");
					OUTPUT.println("raised");
					System.in.readAllBytes();
				}
			}
		}

	}

}
