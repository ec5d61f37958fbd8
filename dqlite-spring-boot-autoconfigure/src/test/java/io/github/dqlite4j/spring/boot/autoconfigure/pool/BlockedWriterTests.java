package io.github.dqlite4j.spring.boot.autoconfigure.pool;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.BlockedWriters;
import io.github.dqlite4j.client.internal.BlockedWriters.Report;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.hibernate.DqliteHibernateAutoConfiguration;
import io.github.dqlite4j.spring.internal.pool.spare.PoolQueue;
import io.github.dqlite4j.spring.internal.pool.spare.SpareLoans;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that reads go on while writers wait for a lock that is held. Five writes a second
 * that each wait for five seconds are 25 writers. The timeouts are longer than the test,
 * so a read that waits for a writer never ends.
 */
@Timeout(180)
@Tag("slow")
@Tag("boot-4.0")
class BlockedWriterTests {

	private static final int WRITERS = 25;

	private final String url = SharedNode.createDatabase();

	private final SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor();

	@BeforeEach
	void createTable() throws SQLException {
		Sql.execute(this.url, "create table note (id integer primary key)");
		this.threads.setVirtualThreads(true);
		this.threads.setDaemon(true);
	}

	@AfterEach
	void endThreads() {
		this.threads.close();
	}

	/**
	 * The writers come at once, so most of them are already waiting for the pool when the
	 * lock turns out to be held.
	 */
	@ParameterizedTest
	@CsvSource({ "com.zaxxer.hikari.HikariDataSource, false", "com.zaxxer.hikari.HikariDataSource, true",
			"org.apache.tomcat.jdbc.pool.DataSource, false", "org.apache.commons.dbcp2.BasicDataSource, false" })
	void readsGoOnInAutoCommit(String type, boolean heldByThisInstance) {
		runner().withPropertyValues("spring.datasource.type=" + type).run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			readBesideWriters(heldByThisInstance ? pool.getConnection() : DriverManager.getConnection(this.url),
					(id) -> insert(pool, id), () -> count(pool));
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void readsGoOnInTransactionsOfJpa(boolean openInView) {
		jpa().run((context) -> {
			TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
			EntityManager entities = entities(context);
			readBesideWriters(DriverManager.getConnection(this.url),
					(id) -> request(context, openInView, () -> transactions.execute((status) -> {
						entities.persist(new Note(id));
						return 1;
					})), () -> request(context, openInView, () -> transactions.execute((status) -> count(entities))));
		});
	}

	/**
	 * Each request has two connections, and the writers also fill the shared part.
	 */
	@Test
	void readsGoOnInAutoCommitBesideAnOpenEntityManager() {
		jpa().run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			readBesideWriters(DriverManager.getConnection(this.url),
					(id) -> request(context, true, () -> insert(pool, id)),
					() -> request(context, true, () -> count(pool)));
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "select 1 for update", "update note set id = 0" })
	void readsGoOnBehindAHundredWriters(String lock) throws SQLException {
		Sql.execute(this.url, "insert into note values (0)");
		runner().run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			List<Future<Integer>> writes;
			try (Connection holder = DriverManager.getConnection(this.url)) {
				holder.setClientInfo(DqliteConnection.MAY_IDLE, "true");
				holder.setAutoCommit(false);
				Sql.execute(holder, lock);
				writes = start(100, (id) -> new JdbcTemplate(pool).update("update note set id = 0"));
				Awaiting.until("all writers wait for the lock", () -> waitingForLock() == 100);
				assertThat(this.threads.submit(() -> count(pool)).get()).isOne();
				holder.commit();
			}
			assertEachChangesARow(writes);
		});
	}

	/**
	 * No holder keeps the row for long. Only with the default timeout can further writers
	 * wait without harm.
	 */
	@ParameterizedTest
	@CsvSource({ "5s, true", "9m, false" })
	void readsPassAQueueThatMovesIfItsWritersCannotTimeOut(String timeout, boolean passes) throws SQLException {
		Sql.execute(this.url, "insert into note values (0)");
		runner()
			.withPropertyValues("spring.datasource.dqlite.busy-timeout=" + timeout,
					"spring.datasource.hikari.maximum-pool-size=2")
			.run((context) -> {
				DataSource pool = context.getBean(DataSource.class);
				CountDownLatch fiveTurns = new CountDownLatch(5);
				AtomicBoolean hurry = new AtomicBoolean();
				List<Future<Integer>> writes = start(WRITERS, (id) -> {
					try (Connection connection = pool.getConnection()) {
						connection.setAutoCommit(false);
						Sql.execute(connection, "update note set id = 0");
						Awaiting.holdsWithin(Duration.ofMillis(400), hurry::get);
						connection.commit();
						fiveTurns.countDown();
						return 1;
					}
				});
				if (passes) {
					Awaiting.until("the overflow is open, or all writers are done",
							() -> waitingForLock() > 2 || writes.stream().allMatch(Future::isDone));
					assertThat(count(pool)).isOne();
					assertThat(writes).filteredOn(Future::isDone).hasSizeLessThan(WRITERS / 2);
				}
				else {
					fiveTurns.await();
					assertThat(waitingForLock()).isLessThanOrEqualTo(2);
				}
				hurry.set(true);
				assertEachChangesARow(writes);
			});
	}

	/**
	 * HikariCP connects on one thread, so a reader would wait for the connection of each
	 * writer before it. Here the first of those takes until the read is done.
	 */
	@Test
	void readDoesNotWaitWhileTheOverflowConnectsForAWriter() {
		AtomicBoolean delaysNext = new AtomicBoolean();
		AtomicBoolean hasRead = new AtomicBoolean();
		DataSource slow = new DriverManagerDataSource(this.url + "?busyTimeout=540000") {

			@Override
			public Connection getConnection() throws SQLException {
				if (delaysNext.getAndSet(false)) {
					Awaiting.until("the read is done", hasRead::get);
				}
				return super.getConnection();
			}

		};
		runner().withPropertyValues("spring.datasource.hikari.maximum-pool-size=5").run((context) -> {
			HikariDataSource pool = context.getBean(HikariDataSource.class);
			pool.setDataSource(slow);
			assertThat(count(pool)).isZero();
			Awaiting.until("the pool has connected", () -> pool.getHikariPoolMXBean().getTotalConnections() == 5);
			List<Future<Integer>> writes;
			try (Connection holder = DriverManager.getConnection(this.url)) {
				lock(holder);
				delaysNext.set(true);
				writes = start(6, (id) -> insert(pool, id));
				Awaiting.until("the overflow connects", () -> !delaysNext.get());
				assertThat(this.threads.submit(() -> count(pool)).get()).isZero();
				hasRead.set(true);
				holder.commit();
			}
			assertAllSucceed(writes);
		});
	}

	@Test
	void connectionsAreBoundedAndFurtherWritersWaitForThePool() {
		runner().run((context) -> {
			HikariDataSource pool = context.getBean(HikariDataSource.class);
			List<Future<Integer>> writes;
			try (Connection holder = DriverManager.getConnection(this.url)) {
				lock(holder);
				writes = start(148, (id) -> insert(pool, id));
				Awaiting.until("128 writers wait for the lock, and 20 for the pool", () -> waitingForLock() == 128
						&& pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 20);
				assertThat(Awaiting.holdsWithin(Duration.ofSeconds(2), () -> waitingForLock() > 128)).isFalse();
				assertThat(pool.getHikariPoolMXBean().getTotalConnections()).isEqualTo(10);
				holder.commit();
			}
			assertAllSucceed(writes);
		});
	}

	/**
	 * That node lists no connections, and its writers wait in the driver.
	 */
	@Test
	void readsGoOnWithTheDevelopmentNode(@TempDir Path directory) {
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withPropertyValues("spring.datasource.dqlite.node.engine=development",
					"spring.datasource.dqlite.node.data-dir=" + directory, "spring.datasource.dqlite.busy-timeout=9m",
					"spring.datasource.hikari.connection-timeout=540000")
			.run((context) -> {
				HikariDataSource pool = context.getBean(HikariDataSource.class);
				new JdbcTemplate(pool).execute("create table note (id integer primary key)");
				List<Future<Integer>> writes;
				try (Connection holder = pool.getConnection()) {
					lock(holder);
					writes = start(WRITERS, (id) -> insert(pool, id));
					Awaiting.until("the pool is full", () -> pool.getHikariPoolMXBean().getActiveConnections() == 10);
					assertThat(this.threads.submit(() -> count(pool)).get()).isZero();
					holder.commit();
				}
				assertEachChangesARow(writes);
			});
	}

	@ParameterizedTest
	@CsvSource({ "10, 99, true, 1, 0", "10, 100, true, 1, 32", "10, 499, true, 0.5, 11", "10, 499, true, 0.1, 0",
			"10, 499, false, 1, 0", "10, 500, false, 1, 118", "10, 500, true, 0.75, 86", "10, 500, true, 0.1, 62",
			"4, 1000, false, 0, 0", "4, 1250, false, 0, 44", "50, 100, true, 1, 182" })
	void overflowHasItsShareOfWhatTheLeaderCanKeepWaiting(int poolSize, int lockMillis, boolean patient, double share,
			int room) {
		try (PoolQueue queue = new PoolQueue(new SpareLoans("pool", poolSize, 1), poolSize, () -> poolSize)) {
			BlockedWriters.report(new Report(Duration.ofMillis(lockMillis), patient, share));
			assertThat(queue.room(false)).isEqualTo(room);
			assertThat(queue.enter(this, () -> true).asksPool()).isEqualTo(room == 0);
		}
	}

	@Test
	void fullPoolWithoutBlockedWritersKeepsItsSize() {
		runner().withPropertyValues("spring.datasource.hikari.maximum-pool-size=1").run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			Future<Long> read;
			try (Connection holder = pool.getConnection()) {
				lock(holder);
				read = this.threads.submit(() -> count(pool));
				assertThat(Awaiting.holdsWithin(Duration.ofSeconds(2), read::isDone)).isFalse();
				holder.commit();
			}
			assertThat(read.get()).isOne();
		});
	}

	private void readBesideWriters(Connection holder, Write write, Callable<Long> read) throws Exception {
		List<Future<Integer>> writes;
		try (holder) {
			lock(holder);
			writes = start(WRITERS, write);
			Awaiting.until("all writers wait for the lock", () -> waitingForLock() == WRITERS);
			for (int i = 0; i < 20; i++) {
				assertThat(this.threads.submit(read).get()).isZero();
			}
			assertThat(writes).noneMatch(Future::isDone);
			holder.commit();
		}
		assertAllSucceed(writes);
	}

	private List<Future<Integer>> start(int writers, Write write) {
		return IntStream.rangeClosed(1, writers).mapToObj((id) -> this.threads.submit(() -> {
			int rows = write.run(id);
			assertThat(Thread.currentThread().isInterrupted()).isFalse();
			return rows;
		})).toList();
	}

	private static void assertEachChangesARow(List<Future<Integer>> writes) throws Exception {
		for (Future<Integer> write : writes) {
			assertThat(write.get()).isOne();
		}
	}

	private void assertAllSucceed(List<Future<Integer>> writes) throws Exception {
		assertEachChangesARow(writes);
		assertThat(Sql.number(this.url, "select count(*) from note")).isEqualTo(writes.size() + 1);
	}

	private static void lock(Connection holder) throws SQLException {
		holder.setClientInfo(DqliteConnection.MAY_IDLE, "true");
		holder.setAutoCommit(false);
		Sql.execute(holder, "select 1 for update", "insert into note values (0)");
	}

	private long waitingForLock() throws Exception {
		String[] parts = this.url.split("/");
		NodeAddress node = NodeAddress.parse(parts[2]);
		return new ClusterAdministration(List.of(node), Duration.ofMinutes(1)).connections(node)
			.stream()
			.filter((open) -> open.database().equals(parts[3]))
			.filter(OpenConnection::waitsForLock)
			.count();
	}

	private static int insert(DataSource pool, int id) {
		return new JdbcTemplate(pool).update("insert into note values (?)", id);
	}

	private static long count(DataSource pool) {
		return new JdbcTemplate(pool).queryForList("select id from note").size();
	}

	private static long count(EntityManager entities) {
		return entities.createQuery("select count(*) from Note", Long.class).getSingleResult();
	}

	private static EntityManager entities(ApplicationContext context) {
		return SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class));
	}

	/**
	 * With open-in-view, a request keeps the connection of its first query.
	 */
	private static <T> T request(ApplicationContext context, boolean openInView, Callable<T> work) throws Exception {
		if (!openInView) {
			return work.call();
		}
		EntityManagerFactory factory = context.getBean(EntityManagerFactory.class);
		try (EntityManager open = factory.createEntityManager()) {
			TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(open));
			count(open);
			return work.call();
		}
		finally {
			TransactionSynchronizationManager.unbindResource(factory);
		}
	}

	private ApplicationContextRunner jpa() {
		return runner()
			.withConfiguration(AutoConfigurations.of(DqliteHibernateAutoConfiguration.class,
					HibernateJpaAutoConfiguration.class, TransactionAutoConfiguration.class))
			.withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(Note.class.getName()))
			.withPropertyValues("spring.jpa.hibernate.ddl-auto=none");
	}

	private ApplicationContextRunner runner() {
		return new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withPropertyValues("spring.datasource.url=" + this.url, "spring.datasource.dqlite.busy-timeout=9m",
					"spring.datasource.hikari.connection-timeout=540000", "spring.datasource.tomcat.max-active=10",
					"spring.datasource.tomcat.max-wait=540000", "spring.datasource.dbcp2.max-total=10");
	}

	@FunctionalInterface
	private interface Write {

		int run(int id) throws Exception;

	}

	@Entity(name = "Note")
	static class Note {

		@Id
		private int id;

		Note() {
		}

		Note(int id) {
			this.id = id;
		}

	}

}
