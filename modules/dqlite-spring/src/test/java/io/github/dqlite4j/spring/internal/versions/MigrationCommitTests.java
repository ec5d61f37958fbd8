package io.github.dqlite4j.spring.internal.versions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.jdbc.internal.hook.TransactionState;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import liquibase.Scope;
import liquibase.changelog.FastCheckService;
import liquibase.integration.spring.SpringLiquibase;
import org.aopalliance.intercept.MethodInterceptor;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the commit of migrated data.
 */
@Tag("slow")
@Tag("boot-4.0")
class MigrationCommitTests {

	@Test
	void flywayWaitsLongerThanTheBusyTimeout(@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).diskReserve(0).start();
				Connection other = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app")) {
			String url = "jdbc:dqlite://" + node.address() + "/app?versions=true&busyTimeout=100ms";
			CompletableFuture<Boolean> migrated = new CompletableFuture<>();
			CompletableFuture<Boolean> locked = new CompletableFuture<>();
			Callback pause = new BaseCallback() {

				@Override
				public boolean supports(Event event, Context context) {
					return event == Event.AFTER_MIGRATE;
				}

				@Override
				public void handle(Event event, Context context) {
					migrated.complete(true);
					locked.orTimeout(60, TimeUnit.SECONDS).join();
				}

				@Override
				public String getCallbackName() {
					return "pause";
				}

			};
			Flyway flyway = Flyway.configure()
				.dataSource(new DriverManagerDataSource(url))
				.locations("classpath:none")
				.callbacks(MigrationCommit.addTo(new Callback[] { pause }))
				.load();
			CompletableFuture<?> commit = CompletableFuture.runAsync(flyway::migrate);
			migrated.get(60, TimeUnit.SECONDS);
			other.setAutoCommit(false);
			Sql.execute(other, "CREATE TABLE note (id INTEGER PRIMARY KEY)");
			locked.complete(true);
			assertThat(Awaiting.holdsWithin(Duration.ofSeconds(3), commit::isDone)).isFalse();
			other.commit();
			commit.get(60, TimeUnit.SECONDS);
			assertThat(Sql.rows(url, "SELECT message FROM dolt_log").get(0)).startsWith("Migrations");
		}
	}

	@Test
	void flywayCommitsTheVersionOnTheNextLeader(@TempDir Path directory) throws Exception {
		try (NodeProcess node = NodeProcess.launch(directory.resolve("node"), "--address", FreePort.address())
			.awaitReady()) {
			String url = "jdbc:dqlite://" + node.address() + "/app?versions=true";
			Path scripts = Files.createDirectory(directory.resolve("scripts"));
			migrate("Flyway", url, scripts, 1, "CREATE TABLE team (id INT PRIMARY KEY)");
			Files.writeString(scripts.resolve("V2__script.sql"), "INSERT INTO team VALUES (1)");
			AtomicBoolean killed = new AtomicBoolean();
			MethodInterceptor killer = (call) -> {
				if (call.getMethod().getName().equals("commit") && Sql.rows(url, "SELECT id FROM team").size() == 1
						&& ((Connection) call.getThis()).unwrap(HookableConnection.class)
							.transactionState() == TransactionState.WRITING
						&& !killed.getAndSet(true)) {
					node.kill();
					node.restart();
				}
				return call.proceed();
			};
			DataSource dataSource = new DriverManagerDataSource(url) {

				@Override
				public Connection getConnection() throws SQLException {
					ProxyFactory proxy = new ProxyFactory(Connection.class, killer);
					proxy.setTarget(super.getConnection());
					return (Connection) proxy.getProxy();
				}

			};
			// with a target, Flyway takes no further lock between the script and the
			// version
			Flyway.configure()
				.dataSource(dataSource)
				.locations("filesystem:" + scripts)
				.target("next")
				.callbacks(MigrationCommit.addTo(new Callback[0]))
				.load()
				.migrate();
			assertThat(killed).isTrue();
			assertThat(Sql.rows(url, "SELECT message FROM dolt_log")).startsWith("Migrations up to V2 script",
					"Migrations up to V1 script");
		}
	}

	@ParameterizedTest
	@CsvSource({ "Flyway, true", "Flyway, false", "Liquibase, true", "Liquibase, false" })
	void revertOfAMigrationKeepsTheRowsOfTheApplication(String library, boolean versionedBefore,
			@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory.resolve("node")).diskReserve(0).start()) {
			String plain = "jdbc:dqlite://" + node.address() + "/app";
			String url = plain + "?versions=true";
			Path scripts = Files.createDirectory(directory.resolve("scripts"));
			migrate(library, versionedBefore ? url : plain, scripts, 1, "CREATE TABLE team (id INT PRIMARY KEY)");
			Sql.execute(plain, "INSERT INTO team VALUES (1)");
			migrate(library, url, scripts, 2, "ALTER TABLE team ADD motto TEXT");
			Sql.execute(url, "INSERT INTO team VALUES (2, NULL)", "CALL dolt_revert('HEAD')");
			assertThat(Sql.rows(url, "SELECT * FROM team ORDER BY id")).containsExactly("1", "2");
			migrate(library, url, scripts, 3, "UPDATE team SET motto = 'again'");
			assertThat(Sql.rows(url, "SELECT motto FROM team AS OF 'HEAD'")).containsExactly("again", "again");
		}
	}

	@ParameterizedTest
	@CsvSource({ "Flyway", "Liquibase" })
	void scriptsAfterOneOutsideATransactionAreRevertedIfNobodyElseHasWritten(String library, @TempDir Path directory)
			throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory.resolve("node")).diskReserve(0).start()) {
			String url = "jdbc:dqlite://" + node.address() + "/app?versions=true";
			Path scripts = Files.createDirectory(directory.resolve("scripts"));
			migrate(library, url, scripts, 1,
					"CREATE TABLE team (id INT PRIMARY KEY, motto TEXT); INSERT INTO team VALUES (1, 'old')");
			String random = "UPDATE team SET motto = gen_random_uuid();\n";
			if (library.equals("Flyway")) {
				Files.writeString(scripts.resolve("V2__script.sql"), random + random);
				Files.writeString(scripts.resolve("V2__script.sql.conf"), "executeInTransaction=false");
			}
			else {
				Files.writeString(scripts.resolve("log.sql"), "--changeset shop:2 runInTransaction:false\n" + random
						+ random + "--changeset shop:3\n" + random, StandardOpenOption.APPEND);
			}
			migrate(library, url, scripts, 4, "UPDATE team SET motto = 'new'");
			Sql.execute(url, "CALL dolt_revert('HEAD')");
			assertThat(Sql.rows(url, "SELECT motto FROM team")).containsExactly("old");
		}
	}

	/**
	 * Add a script, and migrate as the starter does.
	 */
	private static void migrate(String library, String url, Path scripts, int version, String sql) throws Exception {
		DataSource dataSource = new DriverManagerDataSource(url);
		if (library.equals("Flyway")) {
			Files.writeString(scripts.resolve("V" + version + "__script.sql"), sql);
			Flyway.configure()
				.dataSource(dataSource)
				.locations("filesystem:" + scripts)
				.callbacks(MigrationCommit.addTo(new Callback[0]))
				.load()
				.migrate();
			return;
		}
		Path log = Files
			.writeString(
					scripts.resolve("log.sql"), ((version == 1) ? "--liquibase formatted sql\n" : "")
							+ "--changeset shop:" + version + "\n" + sql + ";\n",
					StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
		SpringLiquibase liquibase = new SpringLiquibase();
		liquibase.setAnalyticsEnabled(false);
		liquibase.setDataSource(dataSource);
		liquibase.setResourceLoader(new DefaultResourceLoader());
		liquibase.setChangeLog(log.toUri().toString());
		LiquibaseCommit commit = new LiquibaseCommit(() -> dataSource);
		commit.postProcessBeforeInitialization(liquibase, "liquibase");
		liquibase.afterPropertiesSet();
		commit.postProcessAfterInitialization(liquibase, "liquibase");
	}

	@Test
	void liquibaseWaitsLongerThanTheBusyTimeout(@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).diskReserve(0).start()) {
			String url = "jdbc:dqlite://" + node.address() + "/app?versions=true&busyTimeout=100ms";
			Sql.execute(url, "CREATE TABLE DATABASECHANGELOG (id TEXT PRIMARY KEY, orderexecuted INT)",
					"INSERT INTO DATABASECHANGELOG VALUES ('one', 1)");
			CompletableFuture<?> commit;
			try (Connection other = DriverManager.getConnection(url)) {
				other.setAutoCommit(false);
				Sql.execute(other, "INSERT INTO DATABASECHANGELOG VALUES ('two', 2)");
				commit = CompletableFuture.runAsync(() -> new LiquibaseCommit(() -> new DriverManagerDataSource(url))
					.postProcessAfterInitialization(new SpringLiquibase(), "liquibase"));
				assertThat(Awaiting.holdsWithin(Duration.ofSeconds(3), commit::isDone)).isFalse();
				other.commit();
			}
			Awaiting.until("the commit has ended", commit::isDone);
			commit.get();
			List<String> log = Sql.rows(url, "SELECT message FROM dolt_log");
			assertThat(log.get(0)).startsWith("Change sets up to");
		}
	}

}
