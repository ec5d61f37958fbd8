package io.github.dqlite4j.spring.boot.autoconfigure.pool;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.internal.pool.ConnectionPool;
import io.github.dqlite4j.spring.internal.pool.ConnectionPool.CopySettings;
import io.github.dqlite4j.spring.internal.pool.ConnectionPools;
import io.github.dqlite4j.testing.SharedNode;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jmx.JmxAutoConfiguration;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.metrics.DataSourcePoolMetricsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for what the holder of a write lock gets from an exhausted pool. Each pool has
 * one connection.
 */
@Timeout(120)
class SparePoolTests {

	private static final String TOMCAT = "type=org.apache.tomcat.jdbc.pool.DataSource";

	private static final String DBCP = "type=org.apache.commons.dbcp2.BasicDataSource";

	private static final String INIT = "create temp table setup as select 7 as n";

	private final String url = SharedNode.createDatabase();

	@BeforeEach
	void createTable() throws SQLException {
		execute(this.url, "create table note (text TEXT)");
	}

	@ParameterizedTest
	@ValueSource(strings = { "hikari.register-mbeans=true", "connection-fetch=lazy", TOMCAT, DBCP })
	void holderGetsAConnectionThatIsResetReusedAndClosed(String property) {
		runner(property).withConfiguration(AutoConfigurations.of(JmxAutoConfiguration.class))
			.withPropertyValues("spring.jmx.enabled=true", "spring.jmx.unique-names=true")
			.run((context) -> {
				DataSource pool = context.getBean(DataSource.class);
				Connection spare;
				try (Connection outer = lock(pool)) {
					try (Connection inner = pool.getConnection()) {
						spare = inner.unwrap(DqliteConnection.class);
						execute(inner, "begin; insert into note values ('left')");
					}
					try (Connection inner = pool.getConnection()) {
						assertThat(inner.unwrap(DqliteConnection.class)).isSameAs(spare);
						assertThat(number(inner, "select n from setup")).isEqualTo(7);
						execute(inner, "insert into note values ('inner')");
					}
					outer.commit();
					assertThat(DqliteDataSource.currentThreadHoldsWriteLock()).isFalse();
				}
				assertThat(rows(this.url, "select * from note")).containsExactlyInAnyOrder("outer", "inner");
				context.close();
				assertThat(spare.isClosed()).isTrue();
			});
	}

	/**
	 * The lock is that of another data source, since this one is read-only.
	 */
	@ParameterizedTest
	@ValueSource(strings = {
			"hikari.auto-commit=false hikari.read-only=true hikari.schema=sales hikari.connection-init-sql=values(1)"
					+ " hikari.isolate-internal-queries=true hikari.data-source-properties.busyTimeout=7s",
			TOMCAT + " tomcat.default-auto-commit=false tomcat.default-read-only=true tomcat.init-s-q-l=values(1)"
					+ " tomcat.connection-properties=busyTimeout=7s",
			DBCP + " dbcp2.default-auto-commit=false dbcp2.default-read-only=true dbcp2.default-schema=sales"
					+ " dbcp2.connection-properties=busyTimeout=7s" })
	void spareConnectionHasTheSettingsOfThePool(String properties) throws SQLException {
		execute(this.url, "create schema sales");
		DqliteDataSource other = new DqliteDataSource();
		other.setUrl(this.url);
		runner(properties.split(" ")).run((context) -> {
			DataSource pool = context.getBean(DataSource.class);
			try (Connection usual = pool.getConnection();
					Connection holder = lock(other);
					Connection spare = pool.getConnection()) {
				assertThat(spare.getAutoCommit()).isFalse();
				assertThat(spare.isReadOnly()).isTrue();
				assertThat(spare.getSchema()).isEqualTo(properties.contains("sales") ? "sales" : usual.getSchema());
				assertThat(number(spare, "pragma busy_timeout")).isEqualTo(7000);
				holder.rollback();
			}
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "commit", "rollback", "close", "abort" })
	void threadIsNoHolderAfterItsTransactionHasEndedWhileAside(String ending) throws SQLException {
		DqliteDataSource source = new DqliteDataSource();
		source.setUrl(this.url + "?rowLocks=false");
		Connection outer = lock(source);
		execute(this.url + "?rowLocks=false", "insert into note values ('inner')");
		assertThat(DqliteDataSource.currentThreadHoldsWriteLock()).isTrue();
		switch (ending) {
			case "commit" -> outer.commit();
			case "rollback" -> outer.rollback();
			case "close" -> outer.close();
			default -> outer.abort(Runnable::run);
		}
		assertThat(DqliteDataSource.currentThreadHoldsWriteLock()).isFalse();
		outer.close();
	}

	@Test
	void readerIsNoHolder() {
		runner().run((context) -> {
			HikariDataSource pool = context.getBean(HikariDataSource.class);
			try (Connection reader = pool.getConnection()) {
				execute(reader, "insert into note values ('committed')");
				reader.setAutoCommit(false);
				assertThat(rows(reader, "select * from note")).hasSize(1);
				assertThat(DqliteDataSource.currentThreadHoldsWriteLock()).isFalse();
				assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isOne();
			}
		});
	}

	@Test
	void metersDescribeThePoolOfTheApplication() {
		MeterRegistry meters = new SimpleMeterRegistry();
		runner().withBean(MeterRegistry.class, () -> meters)
			.withConfiguration(AutoConfigurations.of(DataSourcePoolMetricsAutoConfiguration.class))
			.run((context) -> {
				DataSource pool = context.getBean(DataSource.class);
				pool.unwrap(HikariDataSource.class).setConnectionInitSql(null);
				try (Connection outer = lock(pool)) {
					context.getBeanProvider(MeterBinder.class).forEach((binder) -> binder.bindTo(meters));
					pool.getConnection().close();
					assertThat(meters.get("jdbc.connections.active").gauge().value()).isOne();
					assertThat(meters.get("hikaricp.connections.active").gauges()).singleElement()
						.satisfies((gauge) -> assertThat(gauge.value()).isOne());
					outer.rollback();
				}
			});
	}

	@Test
	void methodsOfHikariReachTheSparePool() {
		runner("hikari.connection-init-sql=values(1)").run((context) -> {
			HikariDataSource pool = context.getBean(DataSource.class).unwrap(HikariDataSource.class);
			try (HikariDataSource derived = (HikariDataSource) DataSourceBuilder.derivedFrom(pool).build();
					Connection outer = lock(derived)) {
				Connection evicted = pool.getConnection();
				Connection first = evicted.unwrap(DqliteConnection.class);
				pool.evictConnection(evicted);
				Connection second = pool.getConnection().unwrap(DqliteConnection.class);
				assertThat(second).isNotSameAs(first);
				pool.close();
				assertThat(second.isClosed()).isTrue();
				assertThatExceptionOfType(SQLException.class).isThrownBy(pool::getConnection)
					.withMessageContaining("has been closed");
				outer.rollback();
			}
		});
	}

	@Test
	void subclassOfAPoolIsLeftAlone() {
		HikariDataSource own = new HikariDataSource() {
		};
		own.setJdbcUrl(this.url);
		runner().withBean(DataSource.class, () -> own)
			.run((context) -> assertThat(context.getBean(DataSource.class)).isSameAs(own));
	}

	@Test
	void copyHasItsOwnSizeAndConnectsOnDemand() throws SQLException {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(this.url);
			pool.setMaximumPoolSize(3);
			pool.setConnectionTimeout(0);
			ConnectionPool.Bounded adapter = (ConnectionPool.Bounded) ConnectionPools.of(pool);
			CopySettings settings = new CopySettings("-spare", 2, false, Duration.ofMillis(Integer.MAX_VALUE),
					Duration.ofSeconds(20));
			try (HikariDataSource copy = (HikariDataSource) adapter.copy(settings).pool();
					Connection connection = copy.getConnection()) {
				assertThat(rows(connection, "select * from note")).isEmpty();
				assertThat(copy.getMaximumPoolSize()).isEqualTo(2);
				assertThat(copy.getMinimumIdle()).isZero();
				assertThat(copy.getIdleTimeout()).isEqualTo(20_000);
				assertThat(copy.getConnectionTimeout()).isEqualTo(pool.getConnectionTimeout());
			}
		}
	}

	private static Connection lock(DataSource source) throws SQLException {
		Connection connection = source.getConnection();
		connection.setAutoCommit(false);
		execute(connection, "insert into note values ('outer')");
		return connection;
	}

	private ApplicationContextRunner runner(String... properties) {
		ApplicationContextRunner runner = new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withPropertyValues("spring.datasource.url=" + this.url, "spring.datasource.hikari.maximum-pool-size=1",
					"spring.datasource.hikari.connection-init-sql=" + INIT, "spring.datasource.tomcat.initial-size=1",
					"spring.datasource.tomcat.max-active=1", "spring.datasource.tomcat.init-s-q-l=" + INIT,
					"spring.datasource.dbcp2.max-total=1", "spring.datasource.dbcp2.connection-init-sqls=" + INIT);
		for (String property : properties) {
			runner = runner.withPropertyValues("spring.datasource." + property);
		}
		return runner;
	}

}
