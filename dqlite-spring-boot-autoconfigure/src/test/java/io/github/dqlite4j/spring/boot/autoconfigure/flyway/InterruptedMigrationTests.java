package io.github.dqlite4j.spring.boot.autoconfigure.flyway;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import org.aopalliance.intercept.MethodInterceptor;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.JavaMigration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a start whose leader is killed while Flyway runs.
 */
@Tag("slow")
class InterruptedMigrationTests {

	private static final AtomicInteger databases = new AtomicInteger();

	private static NodeProcess node;

	private final AtomicInteger runs = new AtomicInteger();

	@TempDir
	private Path scripts;

	private String url;

	@BeforeAll
	static void startNode(@TempDir Path directory) throws Exception {
		node = NodeProcess.launch(directory, "--address", FreePort.address()).awaitReady();
	}

	@AfterAll
	static void stopNode() {
		node.close();
	}

	@BeforeEach
	void writeScripts() throws Exception {
		this.url = "jdbc:dqlite://" + node.address() + "/db" + databases.incrementAndGet();
		Files.writeString(this.scripts.resolve("V1__log.sql"),
				"CREATE TABLE log (entry TEXT); INSERT INTO log VALUES ('first');");
		Files.writeString(this.scripts.resolve("V3__last.sql"), "INSERT INTO log VALUES ('last');");
	}

	@ParameterizedTest
	@CsvSource({ "BEFORE_EACH_MIGRATE, false", "AFTER_EACH_MIGRATE, false", "AFTER_EACH_MIGRATE, true" })
	void eachScriptIsAppliedOnce(Event event, boolean group) throws SQLException {
		killing(event, 1).withPropertyValues("spring.flyway.group=" + group)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(this.runs).hasValue(2);
		assertThat(entries()).containsExactly("first", "last");
	}

	@Test
	void startSurvivesTheLossOfTheLeaderAtEachCommit() throws Exception {
		int commit = 0;
		do {
			commit++;
			this.runs.set(0);
			writeScripts();
			killingBeforeCommit(commit).run((context) -> assertThat(context).hasNotFailed());
			assertThat(entries()).as("commit %d", commit).containsExactly("first", "last");
		}
		while (this.runs.get() >= commit);
		assertThat(commit).as("the validation, the history and two scripts").isGreaterThan(4);
	}

	@Test
	void callbackThatWouldNotRunAgainFailsTheStart() throws Exception {
		application().withBean(Callback.class, () -> new BaseCallback() {

			@Override
			public boolean supports(Event event, Context context) {
				return event == Event.AFTER_MIGRATE_APPLIED;
			}

			@Override
			public void handle(Event event, Context context) {
				new JdbcTemplate(new SingleConnectionDataSource(context.getConnection(), true))
					.execute("INSERT INTO log VALUES ('lost')");
				replaceLeader();
			}

			@Override
			public String getCallbackName() {
				return "killer";
			}

		}).run((context) -> assertThat(context).hasFailed());
		assertThat(entries()).containsExactly("first", "last");
	}

	@Test
	void strategyOfTheApplicationIsRepeated() throws SQLException {
		AtomicInteger calls = new AtomicInteger();
		killing(Event.AFTER_EACH_MIGRATE, 1).withBean(FlywayMigrationStrategy.class, () -> (flyway) -> {
			calls.incrementAndGet();
			flyway.migrate();
		}).run((context) -> assertThat(context).hasNotFailed());
		assertThat(calls).hasValue(2);
		assertThat(entries()).containsExactly("first", "last");
	}

	@Test
	void scriptIsNotCarriedToAThirdLeader() throws SQLException {
		killing(Event.AFTER_EACH_MIGRATE, 2).run((context) -> assertThat(context).hasFailed());
		assertThat(this.runs).hasValue(2);
		assertThat(entries()).containsExactly("first");
	}

	@Test
	void wrongScriptIsNotRepeated() throws Exception {
		Files.writeString(this.scripts.resolve("V3__last.sql"), "INSERT INTO nowhere VALUES (1);");
		killing(Event.BEFORE_EACH_MIGRATE, 0)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("nowhere"));
		assertThat(this.runs).hasValue(1);
	}

	@ParameterizedTest
	@CsvSource({ "true", "false" })
	void migrationThatHasCommittedAPartIsNotRepeated(boolean inTransaction) throws SQLException {
		application().withBean(JavaMigration.class, () -> new V2__Parts(inTransaction))
			.run((context) -> assertThat(context).hasFailed());
		assertThat(this.runs).hasValue(1);
		assertThat(entries()).containsExactly("first", "part");
	}

	/**
	 * Return an application that kills the leader in so many runs of the last script.
	 */
	private ApplicationContextRunner killing(Event when, int times) {
		return application().withBean(Callback.class, () -> new BaseCallback() {

			@Override
			public boolean supports(Event event, Context context) {
				return event == when && context.getMigrationInfo().getDescription().equals("last");
			}

			@Override
			public void handle(Event event, Context context) {
				if (InterruptedMigrationTests.this.runs.incrementAndGet() <= times) {
					replaceLeader();
				}
			}

			@Override
			public String getCallbackName() {
				return "killer";
			}

		});
	}

	/**
	 * Return an application that kills the leader before one commit of Flyway, and counts
	 * them all.
	 */
	private ApplicationContextRunner killingBeforeCommit(int number) {
		MethodInterceptor killer = (call) -> {
			if (call.getMethod().getName().equals("commit") && this.runs.incrementAndGet() == number) {
				replaceLeader();
			}
			return call.proceed();
		};
		return application().withBean(FlywayConfigurationCustomizer.class,
				() -> (flyway) -> flyway.dataSource(new DelegatingDataSource(flyway.getDataSource()) {

					@Override
					public Connection getConnection() throws SQLException {
						ProxyFactory connection = new ProxyFactory(Connection.class, killer);
						connection.setTarget(super.getConnection());
						return (Connection) connection.getProxy();
					}

				}));
	}

	private ApplicationContextRunner application() {
		return new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
							DqliteFlywayAutoConfiguration.class, FlywayAutoConfiguration.class))
			.withPropertyValues("spring.datasource.url=" + this.url,
					"spring.flyway.locations=filesystem:" + this.scripts);
	}

	private List<String> entries() throws SQLException {
		return Sql.rows(this.url, "SELECT entry FROM log ORDER BY rowid");
	}

	private static void replaceLeader() {
		node.kill();
		node.restart();
	}

	/**
	 * Commits a row by itself, and loses the transaction of the next one.
	 */
	private final class V2__Parts extends BaseJavaMigration {

		private final boolean inTransaction;

		V2__Parts(boolean inTransaction) {
			this.inTransaction = inTransaction;
		}

		@Override
		public boolean canExecuteInTransaction() {
			return this.inTransaction;
		}

		@Override
		public void migrate(org.flywaydb.core.api.migration.Context context) throws SQLException {
			InterruptedMigrationTests.this.runs.incrementAndGet();
			Sql.execute(context.getConnection(), "INSERT INTO log VALUES ('part')");
			if (this.inTransaction) {
				context.getConnection().commit();
			}
			context.getConnection().setAutoCommit(false);
			Sql.execute(context.getConnection(), "INSERT INTO log VALUES ('lost')");
			replaceLeader();
			context.getConnection().commit();
		}

	}

}
