package io.github.dqlite4j.spring.boot.autoconfigure.pool;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.testing.SharedNode;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that each borrower gets a connection as the pool has set it up, whatever the one
 * before has done with it.
 */
@Tag("slow")
@Tag("boot-4.0")
class PoolResetTests {

	private static final String HIKARI = "type=com.zaxxer.hikari.HikariDataSource";

	private static final String TOMCAT = "type=org.apache.tomcat.jdbc.pool.DataSource";

	private static final String DBCP = "type=org.apache.commons.dbcp2.BasicDataSource";

	private static final String INIT = "pragma recursive_triggers = on; pragma busy_timeout = 700";

	private final String url = SharedNode.createDatabase();

	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT, DBCP, TOMCAT + " tomcat.jdbc-interceptors=ConnectionState;StatementCache",
			DBCP + " dbcp2.pool-prepared-statements=true" })
	void undoesWhatABorrowerHasLeft(String properties) {
		withPool(properties, (pool) -> {
			Map<String, Object> initial;
			try (Connection connection = pool.getConnection()) {
				initial = settings(connection);
			}
			assertThat(initial).containsEntry("recursive_triggers", 1L).containsEntry("busy_timeout", 700L);
			Map<String, ThrowingConsumer<Connection>> changes = changes();
			List<String> names = new ArrayList<>(changes.keySet());
			List<List<String>> rounds = new ArrayList<>(names.stream().map(List::of).toList());
			Random random = new Random(25);
			for (int i = 0; i < 10; i++) {
				// settings come first in the list, because a transaction refuses some
				rounds.add(List.of(names.get(random.nextInt(4)), names.get(4 + random.nextInt(names.size() - 4))));
			}
			for (List<String> round : rounds) {
				try (Connection connection = pool.getConnection()) {
					round.forEach((name) -> changes.get(name).accept(connection));
				}
				execute(this.url + "?busyTimeout=2s", "begin immediate", "rollback");
				try (Connection connection = pool.getConnection()) {
					assertThat(settings(connection)).as("after %s", round).isEqualTo(initial);
					execute(connection, "insert into note values ('next')");
				}
				assertThat(rows(this.url, "delete from note returning text")).as("after %s", round)
					.containsExactly("next");
			}
		});
	}

	private static Map<String, ThrowingConsumer<Connection>> changes() {
		Map<String, ThrowingConsumer<Connection>> changes = new LinkedHashMap<>();
		for (String sql : List.of("pragma foreign_keys = off", "pragma recursive_triggers = off",
				"pragma busy_timeout = 1", "pragma case_sensitive_like = on", "pragma query_only = on",
				"pragma analysis_limit = 7", "begin", "begin immediate", "begin deferred; select * from note",
				"begin; insert into note values ('left')", "begin; savepoint a; insert into note values ('left')")) {
			changes.put(sql, (connection) -> execute(connection, sql));
		}
		changes.put("failing text",
				(connection) -> assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(connection,
						"begin; insert into note values ('left'); insert into nope values (1); commit")));
		changes.put("manual commit", (connection) -> {
			connection.setAutoCommit(false);
			execute(connection, "insert into note values ('left')");
		});
		changes.put("past the pool", (connection) -> connection.unwrap(DqliteConnection.class).setAutoCommit(false));
		changes.put("read-only transaction", (connection) -> {
			connection.setReadOnly(true);
			connection.setAutoCommit(false);
			rows(connection, "select * from note");
		});
		changes.put("isolation",
				(connection) -> connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE));
		changes.put("network timeout", (connection) -> connection.setNetworkTimeout(Runnable::run, 12_345));
		changes.put("client info", (connection) -> connection.setClientInfo(DqliteConnection.MAY_IDLE, "true"));
		return changes;
	}

	private static Map<String, Object> settings(Connection connection) throws SQLException {
		Map<String, Object> settings = new LinkedHashMap<>();
		for (String pragma : List.of("foreign_keys", "recursive_triggers", "busy_timeout", "query_only",
				"analysis_limit")) {
			settings.put(pragma, number(connection, "pragma " + pragma));
		}
		settings.put("like", number(connection, "/* verbatim */ select 'a' like 'A'"));
		settings.put("auto-commit", connection.getAutoCommit());
		settings.put("read-only", connection.isReadOnly());
		settings.put("isolation", connection.getTransactionIsolation());
		settings.put("network timeout", connection.getNetworkTimeout());
		settings.put("client info", connection.getClientInfo());
		return settings;
	}

	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT, DBCP })
	void closesResultsAndKeepsTemporaryTables(String properties) {
		withPool(properties, (pool) -> {
			ResultSet left;
			try (Connection connection = pool.getConnection()) {
				execute(connection, "create temp table kept as select 7 as n");
				left = connection.unwrap(DqliteConnection.class).createStatement().executeQuery("select * from kept");
			}
			assertThat(left.isClosed()).isTrue();
			try (Connection connection = pool.getConnection()) {
				assertThat(number(connection, "select n from kept")).isEqualTo(7);
			}
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { HIKARI, TOMCAT, DBCP })
	void leavesABorrowedConnectionAlone(String properties) {
		withPool(properties, (pool) -> {
			try (Connection connection = pool.getConnection()) {
				execute(connection, "pragma foreign_keys = off; begin; insert into note values ('kept')");
				connection.clearWarnings();
				assertThat(connection.isValid(10)).isTrue();
				execute(connection, "commit");
				assertThat(number(connection, "pragma foreign_keys")).isZero();
			}
			assertThat(rows(this.url, "select * from note")).containsExactly("kept");
		});
	}

	@ParameterizedTest
	@CsvSource({ HIKARI + " hikari.auto-commit=false, 0", TOMCAT + " tomcat.default-auto-commit=false, 0",
			DBCP + " dbcp2.default-auto-commit=false, 0",
			TOMCAT + " tomcat.default-auto-commit=false tomcat.commit-on-return=true, 2",
			DBCP + " dbcp2.default-auto-commit=false dbcp2.rollback-on-return=false, 2" })
	void obeysThePoolWithoutAutoCommit(String properties, int committed) {
		withPool(properties, (pool) -> {
			for (int i = 0; i < 2; i++) {
				try (Connection connection = pool.getConnection()) {
					assertThat(connection.getAutoCommit()).isFalse();
					execute(connection, "insert into note values ('left')");
				}
			}
			assertThat(rows(this.url, "delete from note returning text")).hasSize(committed);
		});
	}

	private void withPool(String properties, ThrowingConsumer<DataSource> test) {
		ApplicationContextRunner runner = new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withPropertyValues("spring.datasource.url=" + this.url, "spring.datasource.hikari.maximum-pool-size=1",
					"spring.datasource.hikari.connection-init-sql=" + INIT, "spring.datasource.tomcat.initial-size=1",
					"spring.datasource.tomcat.max-active=1", "spring.datasource.tomcat.init-s-q-l=" + INIT,
					"spring.datasource.dbcp2.max-total=1", "spring.datasource.dbcp2.connection-init-sqls=" + INIT);
		for (String property : properties.split(" ")) {
			runner = runner.withPropertyValues("spring.datasource." + property);
		}
		runner.run((context) -> {
			execute(this.url, "create table note (text TEXT)");
			test.accept(context.getBean(DataSource.class));
		});
	}

}
