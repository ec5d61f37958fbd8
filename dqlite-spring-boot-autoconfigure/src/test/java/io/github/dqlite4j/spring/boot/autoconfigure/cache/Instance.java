package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.events.DqliteEventsAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.DqliteVersionsAutoConfiguration;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.testing.Awaiting;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An instance of an application with caches, whose poller the test can watch and hold.
 */
final class Instance implements EventLog.Subscriber, AutoCloseable {

	static final Runnable NOTHING = () -> {
	};

	/** Lets reads trust the last poll, so that they go on while the poller is held. */
	static final String TRUSTING = "spring.datasource.dqlite.cache.max-staleness=10m";

	private final ConfigurableApplicationContext context;

	private final ReentrantLock poller = new ReentrantLock();

	private volatile long caughtUp = System.nanoTime();

	Instance(String url, List<Class<?>> sources, String... properties) {
		this.context = new SpringApplicationBuilder(Application.class).sources(sources.toArray(Class<?>[]::new))
			.web(WebApplicationType.NONE)
			.registerShutdownHook(false)
			.properties("spring.datasource.url=" + url, "spring.main.banner-mode=off", "spring.cache.type=caffeine")
			.properties(properties)
			.run();
		bean(EventLog.class).subscribe(this);
		catchUp();
	}

	/** Returns the URL of a new database, in which the prices 1 to 200 are 0. */
	static String newDatabase() {
		String url = io.github.dqlite4j.testing.SharedNode.createDatabase();
		createPrices(new JdbcTemplate(new DriverManagerDataSource(url)));
		return url;
	}

	static void createPrices(JdbcTemplate jdbc) {
		jdbc.execute("create table price (id integer primary key, amount integer not null)");
		jdbc.execute("insert into price values "
				+ IntStream.rangeClosed(1, 200).mapToObj((id) -> "(" + id + ", 0)").collect(Collectors.joining(",")));
	}

	static <T> T elsewhere(Supplier<T> work) {
		return CompletableFuture.supplyAsync(work, (task) -> new Thread(task).start()).join();
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	Prices prices() {
		return bean(Prices.class);
	}

	int price(int id) {
		return prices().get(id, NOTHING);
	}

	int read(String how, int id, Runnable then) {
		return switch (how) {
			case "sync" -> prices().getOnce(id, then);
			case "future" -> prices().future(id, then).join();
			case "sync future" -> prices().futureOnce(id, then).join();
			case "jsr" -> prices().standardGet(id, then);
			case "loader" -> cache().get(id, () -> prices().load(id, then));
			default -> prices().get(id, then);
		};
	}

	Cache cache() {
		return bean(CacheManager.class).getCache("prices");
	}

	TransactionTemplate transaction() {
		return new TransactionTemplate(bean(PlatformTransactionManager.class));
	}

	List<String> entries() {
		return bean(JdbcTemplate.class).queryForList(
				SqlParser.verbatim("select payload from " + EventTable.NAME + " where type = 'cache' order by rowid"),
				String.class);
	}

	/** Runs work while the database refuses invalidations. */
	static void withBrokenLog(String url, Runnable work) {
		JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
		jdbc.execute(SqlParser.verbatim(EventTable.CREATE));
		jdbc.execute(SqlParser.verbatim("create trigger refuse before insert on " + EventTable.NAME
				+ " begin select raise(abort, 'broken log'); end"));
		try {
			work.run();
		}
		finally {
			jdbc.execute(SqlParser.verbatim("drop trigger refuse"));
		}
	}

	/** Waits until this instance has heard of all commits so far. */
	Instance catchUp() {
		long now = System.nanoTime();
		Awaiting.until("the instance has caught up", () -> this.caughtUp - now > 0);
		return this;
	}

	void withoutPolls(Runnable work) {
		this.poller.lock();
		try {
			Awaiting.until("the poller is held", this.poller::hasQueuedThreads);
			work.run();
		}
		finally {
			this.poller.unlock();
		}
	}

	@Override
	public void entry(String type, String text, boolean own) {
	}

	@Override
	public void missed(String reason) {
	}

	@Override
	public void caughtUp(long nanoTime) {
		this.poller.lock();
		this.caughtUp = nanoTime;
		this.poller.unlock();
	}

	@Override
	public void close() {
		this.context.close();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	@ImportAutoConfiguration({ AopAutoConfiguration.class, DqliteDataSourceAutoConfiguration.class,
			DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
			JdbcTemplateAutoConfiguration.class, TransactionAutoConfiguration.class, CacheAutoConfiguration.class,
			DqliteEventsAutoConfiguration.class, DqliteCacheAutoConfiguration.class,
			DqliteVersionsAutoConfiguration.class })
	static class Application {

	}

}
