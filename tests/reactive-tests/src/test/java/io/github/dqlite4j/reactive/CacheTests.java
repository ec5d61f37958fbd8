package io.github.dqlite4j.reactive;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cache.DqliteCacheAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.events.DqliteEventsAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.r2dbc.DqliteR2dbcAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.DqliteVersionsAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.ReactiveVersionsTemplate;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import io.micrometer.context.ContextRegistry;
import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcTransactionManagerAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** An application with R2DBC and no data source. */
@Timeout(300)
@Tag("slow")
@Tag("boot-4.0")
class CacheTests {

	private static final ThreadLocal<String> tenant = new ThreadLocal<>();

	private final String url = io.github.dqlite4j.testing.SharedNode.createDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(this.url));

	private final Instance a = new Instance(this.url, false);

	private final Instance b = new Instance(this.url, false);

	private final ReactivePrices prices = this.a.bean(ReactivePrices.class);

	@BeforeEach
	void createPrices() {
		this.jdbc.execute("create table price (id integer primary key, amount integer not null)");
		this.jdbc.execute("insert into price values (1, 0), (2, 0), (3, 0)");
	}

	@AfterEach
	void stop() {
		this.a.close();
		this.b.close();
	}

	private int other() {
		return this.b.catchUp().bean(ReactivePrices.class).get(1).block();
	}

	private TransactionalOperator transaction(boolean readOnly) {
		DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
		definition.setReadOnly(readOnly);
		return TransactionalOperator.create(this.a.bean(R2dbcTransactionManager.class), definition);
	}

	@Test
	void changesReachTheOtherInstanceInTheirTransaction() {
		assertThat(other()).isZero();
		assertThat(this.b.cache().get(1)).isNotNull();
		Mono<Integer> raise = this.prices.raise(1);
		raise.then(raise).block();
		assertThat(this.a.catchUp().cache().get(1, Integer.class)).isEqualTo(2);
		assertThat(other()).isEqualTo(2);
		this.prices.raiseAlone(1).blockLast();
		assertThat(other()).isEqualTo(3);
		this.jdbc.execute(SqlParser.verbatim(
				"create trigger refuse before insert on vc_dqlite_event begin select raise(abort, 'broken log'); end"));
		assertThatException().isThrownBy(raise::block).withStackTraceContaining("broken log");
		this.jdbc.execute(SqlParser.verbatim("drop trigger refuse"));
		assertThat(this.prices.get(1).block()).isEqualTo(3);
	}

	@Test
	void neitherRollbackNorOldSnapshotLeavesAValue() {
		this.prices.get(1).block();
		assertThat(transaction(false).execute((status) -> {
			status.setRollbackOnly();
			return this.prices.raise(1)
				.then(this.prices.write(2))
				.thenMany(Flux.concat(this.prices.get(1), this.prices.get(2)));
		}).collectList().block()).containsExactly(1, 1);
		assertThat(List.of(this.prices.get(1).block(), this.prices.get(2).block())).containsOnly(0);
		Mono<Integer> outside = Mono.fromFuture(() -> this.prices.raiseAlone(3).last().toFuture());
		assertThat(
				this.prices.load(3).then(outside).then(this.prices.get(3)).as(transaction(true)::transactional).block())
			.isZero();
		assertThat(this.prices.get(3).block()).isOne();
	}

	@Test
	void evictionByHandDoesNotWaitForTheWriteLock() throws SQLException {
		assertThat(other()).isZero();
		this.prices.write(1).doOnNext((price) -> this.a.cache().evict(1)).as(transaction(false)::transactional).block();
		Awaiting.until("the other instance is told", () -> other() == 1);
		try (Connection writer = DriverManager.getConnection(this.url)) {
			writer.setAutoCommit(false);
			Sql.execute(writer, "select 1 for update", "update price set amount = 2");
			Mono.fromRunnable(() -> this.a.cache().evict(1)).subscribeOn(Schedulers.parallel()).block();
			writer.commit();
		}
		Awaiting.until("the other instance is told", () -> other() == 2);
		// a dash marks what invalidates on its own instance too, and no other attempt
		// has taken a number
		this.prices.raise(1).block();
		assertThat(this.jdbc.queryForList(
				"select substr(payload, 1, 1) from vc_dqlite_event where type = 'cache' order by rowid", String.class))
			.startsWith("-", "-")
			.containsOnly("-", "1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "begin", "begin immediate" })
	void readAfterAnEvictionOnAnEventLoopIsFresh(String unrelatedWork) throws SQLException {
		try (Connection unrelated = DriverManager.getConnection(this.url)) {
			for (int price = 1; price <= 3; price++) {
				Awaiting.until("the price is cached", () -> other() >= 0 && this.b.cache().get(1) != null);
				this.prices.write(1).block();
				Sql.execute(unrelated, unrelatedWork);
				Mono.fromRunnable(() -> this.a.cache().evict(1)).subscribeOn(Schedulers.parallel()).block();
				assertThat(this.b.bean(ReactivePrices.class).get(1).block()).isEqualTo(price);
				Sql.execute(unrelated, "rollback");
			}
		}
	}

	@Test
	void readAfterACommitWithAnUnknownOutcomeIsFresh() {
		@SuppressWarnings("serial")
		R2dbcTransactionManager manager = new R2dbcTransactionManager(this.a.bean(ConnectionFactory.class)) {
			@Override
			protected Mono<Void> doCommit(TransactionSynchronizationManager synchronizations,
					GenericReactiveTransaction status) {
				return super.doCommit(synchronizations, status)
					.then(Mono.error(new IllegalStateException("no answer")));
			}
		};
		// so that the transaction can't carry the invalidation
		DefaultTransactionDefinition readOnly = new DefaultTransactionDefinition();
		readOnly.setReadOnly(true);
		this.prices.forget(2).block();
		assertThat(other()).isZero();
		this.prices.write(1).block();
		this.jdbc.execute(SqlParser.verbatim(
				"create trigger refuse before insert on vc_dqlite_event begin select raise(abort, 'broken log'); end"));
		assertThatException()
			.isThrownBy(TransactionalOperator.create(manager, readOnly).transactional(this.prices.forget(1))::block)
			.withStackTraceContaining("no answer");
		assertThat(other()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "concurrentMapCacheManager" })
	void otherVersionBypassesTheCache(String perInstance) {
		String versioned = this.url + (this.url.contains("?") ? "&" : "?") + "versions=true";
		new JdbcTemplate(new DriverManagerDataSource(versioned)).execute("call dolt_commit('-Am', 'Prices')");
		try (Instance instance = new Instance(this.url, true, "spring.datasource.dqlite.per-instance=" + perInstance)) {
			ReactivePrices own = instance.bean(ReactivePrices.class);
			own.raise(1).block();
			assertThat(instance.bean(ReactiveVersionsTemplate.class).at("HEAD", own.get(1)).block()).isZero();
			assertThat(own.get(1).block()).isOne();
			instance.cache().clear();
			assertThat(instance.bean(ReactiveVersionsTemplate.class).at("HEAD", own.get(1)).block()).isZero();
			assertThat(own.get(1).block()).isOne();
		}
	}

	@Test
	void loadFromBeforeAnEvictionIsNotKept() {
		assertThat(this.prices.getSlowly(1, this.prices.raiseAlone(1).then()).block()).isZero();
		assertThat(this.prices.get(1).block()).isOne();
	}

	/** Calls a method for a tenant, and subscribes on another thread. */
	private static <T> T callAs(String name, boolean eventLoop, Supplier<Mono<T>> method) {
		return assembleAs(name, eventLoop, method).subscribeOn(Schedulers.single()).block();
	}

	private static <T> Mono<T> assembleAs(String name, boolean eventLoop, Supplier<Mono<T>> method) {
		return Mono.fromSupplier(() -> {
			tenant.set(name);
			try {
				return method.get();
			}
			finally {
				tenant.remove();
			}
		}).subscribeOn(eventLoop ? Schedulers.parallel() : Schedulers.immediate()).block();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void keyAndMethodSeeTheThreadOfTheCall(boolean eventLoop) {
		List<Supplier<Mono<String>>> methods = List.of(this.prices::ofTenant, this.prices::ofTenantOnce,
				() -> this.prices.allOfTenant().single());
		for (int price = 0; price < 3; price++) {
			for (Supplier<Mono<String>> method : methods) {
				for (String name : List.of("x", "y", "x", "y")) {
					assertThat(callAs(name, eventLoop, method)).isEqualTo(name + price);
				}
			}
			this.b.bean(ReactivePrices.class).raiseAndClear(1).block();
		}
	}

	@ParameterizedTest
	@CsvSource({ "false, false", "false, true", "true, false", "true, true" })
	void repeatedCallStoresNothing(boolean sync, boolean inTransaction) {
		Supplier<Mono<String>> method = () -> sync ? this.prices.labelOnce(1, Mono.empty()) : this.prices.label(1);
		callAs("x", true, method);
		Mono<String> hit = assembleAs("x", true, method);
		this.b.bean(ReactivePrices.class).raise(1).block();
		this.a.catchUp();
		assertThat((inTransaction ? hit.as(transaction(false)::transactional) : hit).block()).endsWith("1");
		assertThat(callAs("x", true, method)).isEqualTo("x1");
		assertThat(this.a.cache().get(1, String.class)).isEqualTo("x1");
	}

	@Test
	void repeatedCallSharesItsLoadWithNobody() {
		CompletableFuture<Void> end = new CompletableFuture<>();
		Supplier<Mono<String>> method = () -> this.prices.labelOnce(1, Mono.empty());
		callAs("x", true, method);
		Mono<String> hit = assembleAs("x", true, () -> this.prices.labelOnce(1, Mono.fromFuture(end)));
		this.b.bean(ReactivePrices.class).raise(1).block();
		CompletableFuture<String> repeated = hit.toFuture();
		Awaiting.until("the repeated call has read", () -> end.getNumberOfDependents() > 0);
		Mono<String> next = assembleAs("x", true, method);
		end.complete(null);
		assertThat(repeated.join()).endsWith("1");
		assertThat(next.block()).isEqualTo("x1");
	}

	@ParameterizedTest
	@CsvSource({ "false, false", "false, true", "true, false", "true, true" })
	void repeatedCallSeesThePropagatedThreadLocalsOfItsCall(boolean eventLoop, boolean inTransaction) {
		ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", tenant);
		try {
			callAs("x", eventLoop, () -> this.prices.label(1));
			Mono<String> hit = assembleAs("x", eventLoop, () -> this.prices.label(1));
			this.b.bean(ReactivePrices.class).raise(1).block();
			this.a.catchUp();
			tenant.set("subscriber");
			assertThat((inTransaction ? hit.as(transaction(false)::transactional) : hit).block()).isEqualTo("x1");
			assertThat(tenant.get()).isEqualTo("subscriber");
		}
		finally {
			tenant.remove();
			ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
		}
	}

	@Test
	void methodAroundARepeatedCallStoresNothing() {
		Supplier<Mono<String>> outer = () -> this.prices.around(2, () -> this.prices.label(1));
		callAs("x", true, () -> this.prices.label(1));
		Mono<String> miss = assembleAs("x", true, outer);
		this.b.bean(ReactivePrices.class).raise(1).block();
		assertThat(miss.block()).endsWith("1");
		assertThat(callAs("x", true, outer)).isEqualTo("x1");
		assertThat(this.a.cache().get(2, String.class)).isEqualTo("x1");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void methodsThatSubscribeToARepeatedCallStoreNothing(boolean sync) {
		callAs("x", true, () -> this.prices.label(1));
		Mono<String> hit = assembleAs("x", true, () -> this.prices.label(1));
		this.b.bean(ReactivePrices.class).raise(1).block();
		Supplier<Mono<String>> inner = () -> this.prices.load(3).flatMap((price) -> hit);
		Supplier<Mono<String>> middle = () -> this.prices.load(3)
			.flatMap((price) -> sync ? this.prices.aroundOnce(2, inner) : this.prices.around(2, inner));
		assertThat(this.prices.around(3, middle).block()).endsWith("1");
		for (int key : List.of(2, 3)) {
			assertThat(this.prices.around(key, () -> Mono.just("loaded")).block()).isEqualTo("loaded");
			assertThat(this.a.cache().get(key, String.class)).isEqualTo("loaded");
		}
	}

	@Test
	void methodInsideARepeatedCallStoresNothing() {
		Supplier<Mono<String>> outer = () -> this.prices.around(2, () -> this.prices.label(1));
		callAs("x", true, outer);
		Mono<String> hit = assembleAs("x", true, outer);
		this.b.bean(ReactivePrices.class).raiseAndClear(1).block();
		assertThat(hit.block()).endsWith("1");
		assertThat(callAs("x", true, () -> this.prices.label(1))).isEqualTo("x1");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void hitThatIsAssembledBeforeAnUpdateGivesTheNewValueAndWarnsOnce(CapturedOutput output) {
		for (int price = 1; price <= 2; price++) {
			this.prices.get(1).block();
			assertThat(this.prices.raiseAndClear(1).then(this.prices.get(1)).block()).isEqualTo(price);
		}
		assertThat(output).containsOnlyOnce("ReactivePrices.get was called at its subscription");
	}

	@Test
	void hitDoesNotRunTheMethod() {
		for (String name : List.of("x", "y", "x", "y")) {
			callAs(name, false, this.prices::ofTenant);
			callAs(name, true, () -> this.prices.get(1));
		}
		assertThat(this.prices.calls()).containsExactly("x", "get", "y");
	}

	@Test
	void evictionBeforeATransactionalMethodSeesTheThreadOfTheCall() {
		callAs("x", false, this.prices::ofTenant);
		callAs("x", false, this.prices::raiseOfTenant);
		assertThat(callAs("x", false, this.prices::ofTenant)).isEqualTo("x1");
	}

	@Test
	void hitThatCannotBeRepeatedForItsTenantFails() {
		callAs("x", false, this.prices::ofTenant);
		assertThatException().isThrownBy(() -> callAs("x", false,
				() -> this.prices.raiseAndClear(1).then(this.prices.ofTenant()).as(transaction(false)::transactional)))
			.withMessageContaining("depends on the thread of the call");
		assertThat(callAs("x", false, this.prices::ofTenant)).isEqualTo("x0");
	}

	@Test
	void hitOnAnEventLoopIsFreshAndDoesNotBlockIt() {
		ReactivePrices reader = this.b.bean(ReactivePrices.class);
		for (int price = 1; price <= 10; price++) {
			this.prices.raise(1).block();
			assertThat(Mono.defer(() -> reader.get(1)).subscribeOn(Schedulers.single()).block()).isEqualTo(price);
		}
		// a stale hit stores nothing
		reader.get(1).block();
		CompletableFuture<Integer> hit;
		this.b.poller.lock();
		try {
			Awaiting.until("the poller is held", this.b.poller::hasQueuedThreads);
			hit = Mono.defer(() -> reader.get(1)).subscribeOn(Schedulers.single()).toFuture();
			assertThat(Mono.fromSupplier(hit::isDone).subscribeOn(Schedulers.single()).block()).isFalse();
		}
		finally {
			this.b.poller.unlock();
		}
		assertThat(hit.join()).isEqualTo(10);
	}

	@Test
	void hitFromBeforeALockIsCheckedBehindIt() {
		for (int price = 1; price <= 5; price++) {
			this.prices.get(1).block();
			Mono<Integer> locked = this.prices.write(2).then(this.prices.get(1)).as(transaction(false)::transactional);
			this.b.bean(ReactivePrices.class).raise(1).block();
			assertThat(locked.block()).isEqualTo(price);
		}
	}

	@Test
	void evictionOutsideATransactionDoesNotWaitForIt() {
		assertThat(other()).isZero();
		Mono<Void> detached = Mono.fromFuture(() -> this.prices.forget(1).toFuture());
		this.prices.write(1).then(detached).as(transaction(false)::transactional).block();
		Awaiting.until("the other instance is told", () -> other() == 1);
	}

	private static final class Instance implements EventLog.Subscriber, AutoCloseable {

		private final ConfigurableApplicationContext context;

		private final ReentrantLock poller = new ReentrantLock();

		private volatile long caughtUp = System.nanoTime();

		Instance(String url, boolean versions, String... properties) {
			this.context = new SpringApplicationBuilder(Application.class, ConcurrentMapCacheManager.class,
					ReactivePrices.class)
				.web(WebApplicationType.NONE)
				.properties("spring.datasource.url=" + url, "spring.datasource.dqlite.busy-timeout=10m",
						"spring.datasource.dqlite.versions.enabled=" + versions)
				.properties(properties)
				.run();
			bean(EventLog.class).subscribe(this);
			catchUp();
		}

		<T> T bean(Class<T> type) {
			return this.context.getBean(type);
		}

		Cache cache() {
			return bean(CacheManager.class).getCache("prices");
		}

		Instance catchUp() {
			long now = System.nanoTime();
			Awaiting.until("the instance has caught up", () -> this.caughtUp - now > 0);
			return this;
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

	}

	@EnableCaching
	@ImportAutoConfiguration({ DqliteDataSourceAutoConfiguration.class, DqliteR2dbcAutoConfiguration.class,
			DqliteVersionsAutoConfiguration.class, DqliteEventsAutoConfiguration.class,
			DqliteCacheAutoConfiguration.class, R2dbcAutoConfiguration.class,
			R2dbcTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class })
	static class Application {

	}

	@CacheConfig("prices")
	static class ReactivePrices {

		private final List<String> calls = new CopyOnWriteArrayList<>();

		private final DatabaseClient client;

		ReactivePrices(ConnectionFactory connections) {
			this.client = DatabaseClient.create(connections);
		}

		public Mono<Integer> load(int id) {
			return this.client.sql("select amount from price where id = " + id).mapValue(Integer.class).one();
		}

		public Mono<Integer> write(int id) {
			return this.client.sql("update price set amount = amount + 1 where id = " + id).then().then(load(id));
		}

		public List<String> calls() {
			return this.calls;
		}

		public String tenant() {
			return String.valueOf(tenant.get());
		}

		@Cacheable(key = "target.tenant()")
		public Mono<String> ofTenant() {
			String name = tenant();
			this.calls.add(name);
			return load(1).map((price) -> name + price);
		}

		@Cacheable(key = "'once ' + target.tenant()", sync = true)
		public Mono<String> ofTenantOnce() {
			return ofTenant();
		}

		@Cacheable(key = "'all ' + target.tenant()")
		public Flux<String> allOfTenant() {
			return ofTenant().flux();
		}

		@Cacheable
		public Mono<String> label(int id) {
			String name = tenant();
			return load(id).map((price) -> name + price);
		}

		@Cacheable(key = "#p0")
		public Mono<String> around(int id, Supplier<Mono<String>> inner) {
			return inner.get();
		}

		@Cacheable(key = "#p0", sync = true)
		public Mono<String> aroundOnce(int id, Supplier<Mono<String>> inner) {
			return inner.get();
		}

		@Cacheable(key = "#p0", sync = true)
		public Mono<String> labelOnce(int id, Mono<Void> meanwhile) {
			return label(id).delayUntil((label) -> meanwhile);
		}

		@CacheEvict(key = "target.tenant()", beforeInvocation = true)
		@Transactional
		public Mono<Integer> raiseOfTenant() {
			return write(1);
		}

		@CacheEvict(allEntries = true)
		@Transactional
		public Mono<Integer> raiseAndClear(int id) {
			return write(id);
		}

		@CacheEvict
		public Mono<Void> forget(int id) {
			return Mono.empty();
		}

		@Cacheable
		public Mono<Integer> get(int id) {
			this.calls.add("get");
			return load(id);
		}

		@Cacheable(key = "#p0")
		public Mono<Integer> getSlowly(int id, Mono<Void> meanwhile) {
			return load(id).delayUntil((price) -> meanwhile);
		}

		@CachePut
		@Transactional
		public Mono<Integer> raise(int id) {
			return write(id);
		}

		@CacheEvict
		public Flux<Integer> raiseAlone(int id) {
			return write(id).flux();
		}

	}

}
