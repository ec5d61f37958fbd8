package io.github.dqlite4j.spring.boot.autoconfigure.alarm;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Raises the alarms about writers.
 */
@ExtendWith(OutputCaptureExtension.class)
class WriterAlarmTests {

	@TempDir
	private Path directory;

	@Test
	void writerOfAnotherProcessWaitsInVain() {
		Alarm timeouts = Alarm.named("DqliteLockTimeouts");
		embedded().run((application) -> {
			MeterRegistry meters = application.getBean(MeterRegistry.class);
			Awaiting.until("locks are counted", () -> timeouts.value(application) == 0);
			String url = "jdbc:dqlite://" + application.getBean(LocalNode.class).address() + "/app?busyTimeout=100ms";
			try (Connection holder = hold(application)) {
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> Sql.execute(url, "INSERT INTO note VALUES (2)"));
				Awaiting.until("the timeout is counted", () -> timeouts.value(application) > 0);
				Awaiting.until("the lock ages", () -> Monitored.gauge(application, "dqlite.cluster.lock.age") > 0);
				holder.commit();
			}
			Awaiting.until("the lock is free", () -> Monitored.gauge(application, "dqlite.cluster.lock.age") == 0);
			FunctionTimer waits = meters.get("dqlite.cluster.lock.wait").functionTimer();
			FunctionTimer holds = meters.get("dqlite.cluster.lock.hold").functionTimer();
			assertThat(waits.count()).isPositive();
			assertThat(holds.count()).isGreaterThanOrEqualTo(2);
			assertThat(waits.totalTime(TimeUnit.SECONDS)).isPositive()
				.isLessThanOrEqualTo(holds.totalTime(TimeUnit.SECONDS));
		});
	}

	@Test
	@Tag("slow")
	void oneTransactionKeepsTheWriteLock() {
		Alarm blocked = Alarm.named("DqliteBlockedWriters");
		embedded()
			.withConfiguration(AutoConfigurations.of(HealthContributorRegistryAutoConfiguration.class,
					HealthContributorAutoConfiguration.class, HealthEndpointAutoConfiguration.class))
			.withPropertyValues("management.endpoint.health.group.readiness.include=ping,dqlite",
					"management.endpoints.web.exposure.include=health")
			.run((application) -> {
				blocked.awaitSilence(application);
				try (Connection holder = hold(application)) {
					blocked.awaitFiring(application);
					Health health = Monitored.awaitHealth(application, new Status(blocked.names("BLOCKED")),
							"dqlite disconnect " + application.getBean(LocalNode.class).address());
					assertThat(health.getDetails().get("holder")).asString()
						.contains("state=idle in transaction", "statement=INSERT INTO note VALUES (?)");
					HealthEndpoint endpoint = application.getBean(HealthEndpoint.class);
					assertThat(endpoint.healthForPath("readiness").getStatus()).isEqualTo(Status.UP);
					assertThat(endpoint.healthForPath("alarms").getStatus()).isEqualTo(Monitored.BLOCKED);
					assertThat(endpoint.health().getStatus()).isEqualTo(Monitored.BLOCKED);
					holder.commit();
				}
				blocked.awaitSilence(application);
				assertThat(Monitored.awaitHealth(application, Status.UP, "").getDetails()).doesNotContainKey("holder");
			});
	}

	@Test
	@Tag("slow")
	void writersUseUpHikariPool() {
		Alarm waiting = Alarm.named("DqliteWaitingWriters");
		useUpPool(waiting::fires, "spring.datasource.hikari.maximum-pool-size=2");
	}

	@Test
	@Tag("slow")
	void writersUseUpAnotherPool() {
		Alarm waiting = Alarm.named("waiting writers, without HikariCP");
		String active = waiting.names("jdbc_connections_active").replace('_', '.');
		String max = waiting.names("jdbc_connections_max").replace('_', '.');
		useUpPool((application) -> Monitored.gauge(application, active) == Monitored.gauge(application, max),
				"spring.datasource.type=org.apache.commons.dbcp2.BasicDataSource",
				"spring.datasource.dbcp2.max-total=2");
	}

	private void useUpPool(Predicate<ApplicationContext> fires, String... pool) {
		embedded().withPropertyValues(pool)
			.withPropertyValues("spring.datasource.dqlite.busy-timeout=4m")
			.run((application) -> {
				List<CompletableFuture<Integer>> writers = new ArrayList<>();
				try (Connection holder = hold(application)) {
					assertThat(fires.test(application)).isFalse();
					for (int i = 0; i < 2; i++) {
						writers.add(CompletableFuture.supplyAsync(
								() -> Monitored.jdbc(application).update("INSERT INTO note VALUES (2)"),
								(task) -> new Thread(task).start()));
					}
					Awaiting.until("the alarm fires", () -> fires.test(application));
					holder.commit();
				}
				assertThat(writers).allSatisfy((writer) -> assertThat(writer).succeedsWithin(Awaiting.DEADLINE));
				Awaiting.until("the alarm is silent", () -> !fires.test(application));
			});
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "com.zaxxer.hikari.HikariDataSource", "org.apache.tomcat.jdbc.pool.DataSource",
			"org.apache.commons.dbcp2.BasicDataSource" })
	void leaderHangsDuringACommit(String pool, CapturedOutput log) {
		Alarm inDoubt = Alarm.named("DqliteCommitInDoubt");
		String state = inDoubt.names("08007");
		try (NodeProcess node = NodeProcess.launch(this.directory.resolve("node")).awaitReady()) {
			Monitored.application("nodes=" + node.address())
				.withPropertyValues("spring.datasource.type=" + pool)
				.run((application) -> {
					try (Connection holder = hold(application)) {
						holder.setNetworkTimeout(Runnable::run, 500);
						assertThat(log).doesNotContain(state);
						double before = inDoubt.value(application);
						node.pause();
						assertThatExceptionOfType(SQLException.class).isThrownBy(holder::commit)
							.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo(state));
						node.resume();
						assertThat(log).contains(state);
						assertThat(inDoubt.value(application)).isGreaterThan(before);
					}
				});
		}
	}

	private ApplicationContextRunner embedded() {
		return Monitored.application("node.data-dir=" + this.directory);
	}

	private static Connection hold(ApplicationContext application) throws SQLException {
		Connection connection = application.getBean(DataSource.class).getConnection();
		Sql.execute(connection, "CREATE TABLE note (number INTEGER)");
		connection.setAutoCommit(false);
		Sql.execute(connection, "SELECT 1 FOR UPDATE", "INSERT INTO note VALUES (1)");
		return connection;
	}

}
