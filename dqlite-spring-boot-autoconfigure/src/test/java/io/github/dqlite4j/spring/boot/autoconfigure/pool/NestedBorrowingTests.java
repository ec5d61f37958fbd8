package io.github.dqlite4j.spring.boot.autoconfigure.pool;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for threads that hold a connection and ask for more. Each pool has two
 * connections. The timeouts are longer than the test, so none of them can resolve a
 * deadlock. The threads are virtual where the JDK has them.
 */
@Timeout(120)
@Tag("slow")
@Tag("boot-4.0")
class NestedBorrowingTests {

	private static final String HIKARI = "type=com.zaxxer.hikari.HikariDataSource";

	private static final String TOMCAT = "type=org.apache.tomcat.jdbc.pool.DataSource";

	private static final String DBCP = "type=org.apache.commons.dbcp2.BasicDataSource";

	private final String url = SharedNode.createDatabase();

	private final SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor();

	@BeforeEach
	void createTable() throws SQLException {
		execute(this.url, "create table note (depth INTEGER)");
		this.threads.setVirtualThreads(true);
		this.threads.setDaemon(true);
	}

	@AfterEach
	void endThreads() {
		this.threads.close();
	}

	/**
	 * The first requests wait until they have filled the pool, as during a failover.
	 */
	@ParameterizedTest
	@CsvSource({ HIKARI + ", 2", HIKARI + ", 12", TOMCAT + ", 6", DBCP + ", 6" })
	void listenersWriteAfterTheCommitWhileThePoolIsFull(String type, int depth) {
		runner(type).withBean(Listener.class).run((context) -> {
			CountDownLatch full = new CountDownLatch(2);
			runAll(Collections.nCopies(6, () -> context.getBean(TransactionTemplate.class).execute((status) -> {
				meet(full);
				context.getBean(Listener.class).write(depth);
				return null;
			})));
			assertThat(rows(this.url, "select count(*) from note group by depth")).hasSize(depth).containsOnly("6");
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT, DBCP })
	void allThreadsOfThePoolGetThreeConnectionsAtOnce(String type) {
		runner(type).run((context) -> {
			CountDownLatch all = new CountDownLatch(2);
			runAll(Collections.nCopies(2, () -> holding(context.getBean(DataSource.class), 3, () -> meet(all))));
		});
	}

	@Test
	void threadsThatHaveFilledTheSparePoolGoDeeperInTurn() {
		runner().run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			CountDownLatch full = new CountDownLatch(2);
			runAll(Collections.nCopies(6, () -> holding(pool, 3, () -> meet(full)
					&& holding(pool, 8, () -> new JdbcTemplate(pool).update("insert into note values (12)") == 1))));
			assertThat(rows(this.url, "select * from note")).hasSize(6);
		});
	}

	@Test
	void writersThatWaitInTheSparePoolDoNotStopTheHolderOfTheLock() {
		runner("dqlite.row-locks=false").run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			CountDownLatch full = new CountDownLatch(1);
			Future<?> waiting;
			try (Connection holder = pool.getConnection()) {
				holder.setAutoCommit(false);
				execute(holder, "insert into note values (1)");
				// one of the pool, four shared ones, and all ten of the reserve
				waiting = this.threads.submit(() -> holding(pool, 14, () -> {
					try (Connection last = pool.getConnection()) {
						full.countDown();
						execute(last, "insert into note values (3)");
						return null;
					}
				}));
				full.await();
				holding(pool, 9, () -> new JdbcTemplate(pool).update("insert into note values (2)"));
				holder.commit();
			}
			waiting.get();
			assertThat(rows(this.url, "select * from note")).containsExactlyInAnyOrder("1", "2", "3");
		});
	}

	@Test
	void twoPoolsAreUsedInOppositeOrders() {
		runner().withBean("first", DataSource.class, this::poolOfOne)
			.withBean("second", DataSource.class, this::poolOfOne)
			.run((context) -> {
				DataSource first = context.getBean("first", DataSource.class);
				DataSource second = context.getBean("second", DataSource.class);
				CountDownLatch both = new CountDownLatch(2);
				runAll(List.of(() -> holding(first, 1, () -> meet(both) && holding(second, 1, () -> true)),
						() -> holding(second, 1, () -> meet(both) && holding(first, 1, () -> true))));
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { TOMCAT, DBCP })
	void borrowerPastTheBoundIsToldWhy(String type) {
		runner(type, "tomcat.max-wait=1", "dbcp2.max-wait-millis=1").run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			for (int round = 0; round < 2; round++) {
				holding(pool, 15,
						() -> assertThatExceptionOfType(SQLTransientConnectionException.class)
							.isThrownBy(pool::getConnection)
							.withMessageContainingAll("The spare pool of dataSource is exhausted", "holds 14", "all 10",
									"maximum size"));
			}
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT, DBCP })
	void connectionThatAnotherThreadHasClosedNoLongerCounts(String type) {
		runner(type, "hikari.maximum-pool-size=1", "tomcat.max-active=1", "dbcp2.max-total=1").run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			Connection first = pool.getConnection();
			Connection physical = first.unwrap(DqliteConnection.class);
			runAll(List.of(() -> close(first)));
			try (Connection next = pool.getConnection()) {
				assertThat(next.unwrap(DqliteConnection.class)).isSameAs(physical);
			}
		});
	}

	@Test
	void threadThatHandsItsConnectionsOnWaitsAtTheBound() {
		runner().run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			List<Connection> handed = new ArrayList<>();
			while (handed.size() < 15) {
				handed.add(pool.getConnection());
			}
			Connection physical = handed.get(14).unwrap(DqliteConnection.class);
			Thread borrower = Thread.currentThread();
			Future<?> closing = this.threads.submit(() -> {
				Awaiting.until("the borrower waits", () -> borrower.getState() == Thread.State.TIMED_WAITING);
				return close(handed.get(14));
			});
			handed.add(pool.getConnection());
			closing.get();
			assertThat(handed.get(15).unwrap(DqliteConnection.class)).isSameAs(physical);
			for (Connection connection : handed) {
				connection.close();
			}
		});
	}

	@Test
	void suspendedPoolLetsItsBorrowersFinish() {
		runner("hikari.allow-pool-suspension=true").run((context) -> {
			HikariDataSource pool = context.getBean(HikariDataSource.class);
			holding(pool, 1, () -> {
				HikariPoolMXBean connections = pool.getHikariPoolMXBean();
				connections.suspendPool();
				assertThat(holding(pool, 2, connections::getActiveConnections)).isOne();
				connections.resumePool();
				return null;
			});
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT, DBCP })
	void allSpareConnectionsAreClosedWithTheApplication(String type) {
		runner(type).run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			List<Connection> lent = new ArrayList<>();
			List<Connection> physical = new ArrayList<>();
			while (lent.size() < 6) {
				lent.add(0, pool.getConnection());
				physical.add(lent.get(0).unwrap(DqliteConnection.class));
			}
			for (Connection connection : lent) {
				connection.close();
			}
			context.close();
			for (Connection connection : physical) {
				assertThat(connection.isClosed()).isTrue();
			}
		});
	}

	private static <T> T holding(DataSource pool, int count, Callable<T> work) throws Exception {
		if (count == 0) {
			return work.call();
		}
		try (Connection connection = pool.getConnection()) {
			assertThat(connection.isClosed()).isFalse();
			return holding(pool, count - 1, work);
		}
	}

	private static boolean close(Connection connection) throws SQLException {
		connection.close();
		return true;
	}

	private static boolean meet(CountDownLatch latch) {
		latch.countDown();
		Awaiting.until("the other threads have come", () -> latch.getCount() == 0);
		return true;
	}

	private void runAll(List<Callable<?>> tasks) throws Exception {
		for (Future<?> task : tasks.stream().map(this.threads::submit).toList()) {
			task.get(2, TimeUnit.MINUTES);
		}
	}

	private DataSource poolOfOne() {
		HikariDataSource pool = DataSourceBuilder.create().type(HikariDataSource.class).url(this.url).build();
		pool.setMaximumPoolSize(1);
		pool.setConnectionTimeout(540_000);
		return pool;
	}

	private ApplicationContextRunner runner(String... properties) {
		ApplicationContextRunner runner = new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
							DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class))
			.withPropertyValues("spring.datasource.url=" + this.url, "spring.datasource.dqlite.busy-timeout=9m",
					"spring.datasource.hikari.maximum-pool-size=2",
					"spring.datasource.hikari.connection-timeout=540000", "spring.datasource.tomcat.initial-size=1",
					"spring.datasource.tomcat.max-active=2", "spring.datasource.tomcat.max-wait=540000",
					"spring.datasource.dbcp2.max-total=2", "spring.datasource.dbcp2.max-wait-millis=540000");
		for (String property : properties) {
			runner = runner.withPropertyValues("spring.datasource." + property);
		}
		return runner;
	}

	record Written(int depth) {
	}

	static class Listener {

		private final ApplicationContext context;

		Listener(ApplicationContext context) {
			this.context = context;
		}

		@TransactionalEventListener
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public void written(Written event) {
			write(event.depth() - 1);
		}

		public void write(int depth) {
			new JdbcTemplate(this.context.getBean(DataSource.class)).update("insert into note values (?)", depth);
			if (depth > 1) {
				this.context.publishEvent(new Written(depth));
			}
		}

	}

}
