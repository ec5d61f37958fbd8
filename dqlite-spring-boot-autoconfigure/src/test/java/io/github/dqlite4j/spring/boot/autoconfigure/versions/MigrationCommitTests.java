package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Sql;
import liquibase.integration.spring.SpringLiquibase;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that the commit of migrated data waits for another instance.
 */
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
			await().during(Duration.ofSeconds(3)).until(() -> !commit.isDone());
			other.commit();
			commit.get(60, TimeUnit.SECONDS);
			assertThat(Sql.rows(url, "SELECT message FROM dolt_log").get(0)).startsWith("Migrations");
		}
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
				await().during(Duration.ofSeconds(3)).until(() -> !commit.isDone());
				other.commit();
			}
			await().atMost(Duration.ofSeconds(60)).until(commit::isDone);
			commit.get();
			List<String> log = Sql.rows(url, "SELECT message FROM dolt_log");
			assertThat(log.get(0)).startsWith("Change sets up to");
		}
	}

}
