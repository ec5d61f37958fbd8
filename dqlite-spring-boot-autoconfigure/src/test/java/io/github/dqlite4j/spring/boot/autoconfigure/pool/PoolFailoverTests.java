package io.github.dqlite4j.spring.boot.autoconfigure.pool;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.TestCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for all supported pools on three nodes when the leader changes.
 */
@Timeout(120)
@Tag("slow")
class PoolFailoverTests {

	private static final Duration DEADLINE = Duration.ofSeconds(60);

	private static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";

	private static final String TOMCAT = "org.apache.tomcat.jdbc.pool.DataSource";

	private static final String DBCP = "org.apache.commons.dbcp2.BasicDataSource";

	private static final String SIMPLE = "org.springframework.jdbc.datasource.SimpleDriverDataSource";

	private static final Class<? extends Connection> DRIVER_CONNECTION = ClassUtils
		.resolveClassName("io.github.dqlite4j.jdbc.DqliteConnection", null)
		.asSubclass(Connection.class);

	private static final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	private ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
						JdbcTemplateAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
						TransactionAutoConfiguration.class, DqliteClusterAutoConfiguration.class))
		.withPropertyValues("spring.datasource.dqlite.monitor-interval=100ms",
				"spring.datasource.hikari.maximum-pool-size=3", "spring.datasource.tomcat.initial-size=0");

	@BeforeAll
	static void startNodes(@TempDir Path directory) throws NodeStartException {
		for (String name : List.of("a", "b", "c")) {
			nodes.add(DqliteNode.builder(directory.resolve(name))
				.networkLatency(Duration.ofMillis(200))
				.join(nodes.addresses())
				.start());
		}
	}

	/**
	 * The driver remembers the leader for each list of nodes, and a pool replaces its
	 * first connections if an earlier test has left an outdated one. An unused address
	 * gives each test a list of its own.
	 */
	@BeforeEach
	void listNodes() throws IOException {
		String running = nodes.addressList();
		this.contextRunner = this.contextRunner
			.withPropertyValues("spring.datasource.dqlite.nodes=" + running + "," + FreePort.address());
	}

	@AfterAll
	static void stopNodes() {
		nodes.close();
		nodes.clear();
	}

	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT, DBCP })
	void idleConnectionsToAFormerLeaderAreClosed(String type) {
		this.contextRunner.withPropertyValues("spring.datasource.type=" + type)
			.run((context) -> assertIdleConnectionsAreClosed(context.getBean(DataSource.class)));
	}

	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT, DBCP })
	void worksForAProxyOfThePool(String type) {
		this.contextRunner
			.withPropertyValues("spring.datasource.type=" + type, "spring.datasource.connection-fetch=lazy")
			.run((context) -> {
				DataSource pool = context.getBean(LazyConnectionDataSourceProxy.class).getTargetDataSource();
				assertThat(pool).isInstanceOf(Class.forName(type));
				assertIdleConnectionsAreClosed(pool);
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT, DBCP })
	void spareConnectionsToAFormerLeaderAreClosed(String type) {
		this.contextRunner.withPropertyValues("spring.datasource.type=" + type).run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			Connection spare;
			try (Connection holder = pool.getConnection()) {
				holder.createStatement().execute("BEGIN IMMEDIATE");
				try (Connection inner = pool.getConnection()) {
					spare = physical(inner);
				}
			}
			assertThat(isClosed(spare)).isFalse();
			transferLeadership();
			Awaiting.until("the spare connection is closed", DEADLINE, () -> isClosed(spare));
		});
	}

	@Test
	void worksForAnotherDatabase() {
		this.contextRunner.withUserConfiguration(AuditConfiguration.class)
			.run((context) -> assertIdleConnectionsAreClosed(context.getBean("auditDataSource", DataSource.class)));
	}

	/**
	 * Without a monitor, the first connection that finds the new leader triggers the
	 * eviction.
	 */
	@Test
	void worksForAUserDefinedDataSource() {
		this.contextRunner.withUserConfiguration(OwnConfiguration.class).run((context) -> {
			HikariDataSource pool = context.getBean(HikariDataSource.class);
			assertThat(context).doesNotHaveBean(DqliteConnectionDetails.class);
			List<Connection> idle = new ArrayList<>();
			try (Connection used = pool.getConnection()) {
				try (Connection first = pool.getConnection(); Connection second = pool.getConnection()) {
					idle.add(physical(first));
					idle.add(physical(second));
				}
				transferLeadership();
				used.createStatement().execute("SELECT 1");
				Awaiting.until("idle connections are closed", DEADLINE,
						() -> idle.stream().allMatch(PoolFailoverTests::isClosed));
			}
		});
	}

	private static void assertIdleConnectionsAreClosed(DataSource pool) throws Exception {
		List<Connection> idle = new ArrayList<>();
		try (Connection first = pool.getConnection(); Connection second = pool.getConnection()) {
			idle.add(physical(first));
			idle.add(physical(second));
		}
		assertThat(idle).doesNotHaveDuplicates().noneMatch(PoolFailoverTests::isClosed);
		transferLeadership();
		Awaiting.until("idle connections are closed", DEADLINE,
				() -> idle.stream().allMatch(PoolFailoverTests::isClosed));
	}

	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT, DBCP })
	void connectionInUseIsClosedWhenReturned(String type) {
		this.contextRunner.withPropertyValues("spring.datasource.type=" + type).run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			Connection busy;
			try (Connection used = pool.getConnection()) {
				busy = physical(used);
				List<Connection> idle = new ArrayList<>();
				try (Connection other = pool.getConnection()) {
					idle.add(physical(other));
				}
				transferLeadership();
				Awaiting.until("the pool has replaced its connections", DEADLINE, () -> isClosed(idle.get(0)));
			}
			try (Connection next = pool.getConnection()) {
				assertThat(physical(next)).isNotSameAs(busy);
				assertThat(next.isValid(10)).isTrue();
			}
			Awaiting.until("the returned connection is closed", DEADLINE, () -> isClosed(busy));
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT })
	void transactionThatHasLostTheLeaderDelaysNoEvictionAndReturnsQuietly(String type) {
		this.contextRunner.withPropertyValues("spring.datasource.type=" + type).run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
			jdbc.execute("DROP TABLE IF EXISTS payment");
			jdbc.execute("CREATE TABLE payment (text TEXT)");
			Connection used = pool.getConnection();
			used.setAutoCommit(false);
			used.createStatement().execute("SELECT * FROM payment FOR UPDATE");
			Connection idle;
			try (Connection other = pool.getConnection()) {
				idle = physical(other);
			}
			transferLeadership();
			Awaiting.until("the idle connection is closed", DEADLINE, () -> isClosed(idle));
			used.close();
			jdbc.update("INSERT INTO payment VALUES ('next')");
			assertThat(jdbc.queryForList("SELECT * FROM payment", String.class)).containsExactly("next");
		});
	}

	/**
	 * For every pool: the driver finds the new leader between two statements.
	 */
	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT, DBCP, SIMPLE, "io.github.dqlite4j.jdbc.DqliteDataSource",
			"io.github.dqlite4j.spring.boot.autoconfigure.pool.UnknownPool" })
	void transactionsStartedAfterTheChangeSucceed(String type) {
		this.contextRunner
			.withPropertyValues("spring.datasource.type=" + type, "spring.datasource.tomcat.test-on-borrow=false",
					"spring.datasource.dbcp2.test-on-borrow=false", "spring.datasource.dqlite.monitor-interval=0")
			.run((context) -> {
				assertThat(context.getBean(DataSource.class)).isInstanceOf(Class.forName(type));
				JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
				TransactionTemplate transaction = context.getBean(TransactionTemplate.class);
				jdbc.execute("DROP TABLE IF EXISTS note");
				jdbc.execute("CREATE TABLE note (text TEXT)");
				for (int i = 1; i <= 3; i++) {
					transferLeadership();
					transaction.executeWithoutResult((status) -> jdbc.update("INSERT INTO note VALUES ('a')"));
					transferLeadership();
					jdbc.update("INSERT INTO note VALUES ('b')");
					assertThat(jdbc.queryForObject("SELECT count(*) FROM note", Integer.class)).isEqualTo(2 * i);
				}
			});
	}

	@Test
	void tomcatValidatesConnectionsByDefault() {
		ApplicationContextRunner tomcat = this.contextRunner.withPropertyValues("spring.datasource.type=" + TOMCAT);
		tomcat
			.run((context) -> assertThat(context.getBean(org.apache.tomcat.jdbc.pool.DataSource.class).isTestOnBorrow())
				.isTrue());
		tomcat.withPropertyValues("spring.datasource.tomcat.test-on-borrow=false")
			.run((context) -> assertThat(context.getBean(org.apache.tomcat.jdbc.pool.DataSource.class).isTestOnBorrow())
				.isFalse());
	}

	private static void transferLeadership() {
		nodes.transferLeadershipTo(nodes.followers().get(0));
	}

	private static Connection physical(Connection connection) throws SQLException {
		return connection.unwrap(DRIVER_CONNECTION);
	}

	private static boolean isClosed(Connection connection) {
		try {
			return connection.isClosed();
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class AuditConfiguration {

		@Bean(defaultCandidate = false)
		HikariDataSource auditDataSource(DqliteConnectionDetails details) {
			return DataSourceBuilder.create()
				.type(HikariDataSource.class)
				.url(details.forDatabase("audit").getJdbcUrl())
				.build();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnConfiguration {

		@Bean
		HikariDataSource ownDataSource(@Value("${spring.datasource.dqlite.nodes}") String nodes) {
			return DataSourceBuilder.create()
				.type(HikariDataSource.class)
				.url("jdbc:dqlite://" + nodes + "/own")
				.build();
		}

	}

}
