package io.github.dqlite4j.spring.boot.autoconfigure.pool;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.BlockedWriters;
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

	@Test
	void connectionsAreBoundedAndFurtherWritersWaitForThePool() {
		runner().run((context) -> {
			HikariDataSource pool = context.getBean(HikariDataSource.class);
			List<Future<Integer>> writes;
			try (Connection holder = DriverManager.getConnection(this.url)) {
				lock(holder);
				writes = start(92, (id) -> insert(pool, id));
				Awaiting.until("72 writers wait for the lock, and 20 for the pool", () -> waitingForLock() == 72
						&& pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 20);
				assertThat(Awaiting.holdsWithin(Duration.ofSeconds(2), () -> waitingForLock() > 72)).isFalse();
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
				for (Future<Integer> write : writes) {
					assertThat(write.get()).isOne();
				}
			});
	}

	@ParameterizedTest
	@CsvSource({ "10, 499, false", "10, 500, true", "4, 1000, false", "4, 1250, true" })
	void queueThatMovesInTimeIsNotBlocked(int poolSize, int lockMillis, boolean blocked) {
		try (PoolQueue queue = new PoolQueue(new SpareLoans("pool", poolSize), poolSize, () -> poolSize)) {
			BlockedWriters.report(Duration.ofMillis(lockMillis));
			assertThat(queue.enter(this, () -> true).asksPool()).isNotEqualTo(blocked);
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

	private void assertAllSucceed(List<Future<Integer>> writes) throws Exception {
		for (Future<Integer> write : writes) {
			assertThat(write.get()).isOne();
		}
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
