package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import javax.sql.DataSource;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.internal.FailoverCounts;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.alarm.Alarm;
import io.github.dqlite4j.spring.boot.autoconfigure.backup.DqliteBackupAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.health.DqliteHealthContributorAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Tmpfs;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the meters of the cluster, the node and the backups, on the real engine.
 */
class MetricsTests {

	private static final double MEBIBYTE = 1024 * 1024;

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
				DataSourceAutoConfiguration.class, DqliteClusterAutoConfiguration.class,
				DqliteBackupAutoConfiguration.class, MetricsAutoConfiguration.class,
				CompositeMeterRegistryAutoConfiguration.class, SimpleMetricsExportAutoConfiguration.class));

	@Test
	void metersCoverClusterNodeAndBackups(@TempDir Path directory) {
		this.contextRunner
			.withPropertyValues("spring.datasource.dqlite.node.data-dir=" + directory.resolve("data"),
					"spring.datasource.dqlite.monitor-interval=100ms",
					"spring.datasource.dqlite.backup.directory=" + directory.resolve("backup"),
					"spring.datasource.dqlite.backup.schedule=0 0 0 1 1 *")
			.run((context) -> {
				MeterRegistry meters = context.getBean(MeterRegistry.class);
				// the engine creates its files at the first write
				new JdbcTemplate(context.getBean(DataSource.class)).execute("CREATE TABLE note (text TEXT)");
				System.gc();
				Awaiting.until("the leader is known", () -> gauge(meters, "dqlite.cluster.leader.known") == 1);
				Awaiting.until("the voter is counted",
						() -> meters.get("dqlite.cluster.members").tag("role", "voter").gauge().value() == 1);
				assertThat(meters.get("dqlite.cluster.members").tag("role", "spare").gauge().value()).isZero();
				assertThat(meters.get("dqlite.cluster.leader.changes").functionCounter().count()).isZero();
				assertThat(gauge(meters, "dqlite.node.leader")).isEqualTo(1);
				assertThat(gauge(meters, "dqlite.node.data.size")).isGreaterThan(MEBIBYTE);
				assertThat(gauge(meters, "dqlite.node.disk.free")).isGreaterThan(MEBIBYTE);
				assertThat(gauge(meters, "dqlite.node.process.memory")).isGreaterThan(MEBIBYTE);
				assertThat(gauge(meters, "dqlite.backup.newest")).isZero();
				assertThat(gauge(meters, "dqlite.backup.size")).isZero();
				assertThat(meters.get("dqlite.backup.runs").tag("outcome", "success").functionCounter().count())
					.isZero();
				assertThat(meters.get("dqlite.backup.runs").tag("outcome", "failure").functionCounter().count())
					.isZero();
			});
	}

	@Test
	@Tag("slow")
	void healthAndMetersFollowTheRoomForData(@TempDir(factory = Tmpfs.class) Path directory) {
		this.contextRunner.withConfiguration(AutoConfigurations.of(DqliteHealthContributorAutoConfiguration.class))
			.withPropertyValues("spring.datasource.dqlite.node.data-dir=" + directory,
					"spring.datasource.dqlite.node.memory=38MB", "spring.datasource.dqlite.monitor-interval=100ms")
			.run((context) -> {
				MeterRegistry meters = context.getBean(MeterRegistry.class);
				HealthIndicator health = context.getBean(HealthIndicator.class);
				JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
				jdbc.execute("CREATE TABLE note (text TEXT)");
				for (int i = 0; i < 11; i++) {
					jdbc.update("INSERT INTO note VALUES (?)", "x".repeat((int) MEBIBYTE));
				}
				Awaiting.untilAsserted("the meters show the data", () -> {
					assertThat(gauge(meters, "dqlite.cluster.data.size") / MEBIBYTE).isBetween(11.0, 11.2);
					assertThat(Alarm.named("DqliteFullDatabase").value(context) / MEBIBYTE).isBetween(0.8, 1.0);
					assertThat(gauge(meters, "dqlite.cluster.data.quota") / MEBIBYTE).isEqualTo(12);
					assertThat(gauge(meters, "dqlite.cluster.pages.disk") / MEBIBYTE).isBetween(8.0, 13.0);
					assertThat(gauge(meters, "dqlite.cluster.pages.cached") / MEBIBYTE).isBetween(1.0, 12.0);
					assertThat(gauge(meters, "dqlite.cluster.pages.hits")).isPositive();
					assertThat(gauge(meters, "dqlite.cluster.pages.misses")).isNotNaN();
					assertThat(gauge(meters, "dqlite.cluster.pages.scrubbed")).isNotNaN();
					assertThat(health.health().getStatus().getCode()).isEqualTo("WARNING");
					assertThat(health.health().getDetails()).containsKeys("memory", "dataSize", "dataRoom")
						.containsEntry("dataQuota", 12L << 20);
				});
				jdbc.execute("DELETE FROM note");
				Awaiting.until("the health is UP", () -> health.health().getStatus().getCode().equals("UP"));
			});
	}

	@Test
	void applicationWithoutANodeHasNoNodeMeters() {
		this.contextRunner
			.withPropertyValues("spring.datasource.dqlite.nodes=127.0.0.1:1",
					"spring.datasource.dqlite.monitor-interval=0")
			.run((context) -> {
				assertThat(context.getBean(MeterRegistry.class).find("dqlite.node.leader").gauge()).isNull();
				assertThat(gauge(context.getBean(MeterRegistry.class), "dqlite.cluster.leader.known")).isNaN();
			});
	}

	@Test
	void failoversOfAllDatabasesAreCounted() {
		this.contextRunner
			.withPropertyValues("spring.datasource.dqlite.nodes=127.0.0.1:1",
					"spring.datasource.dqlite.monitor-interval=0")
			.run((context) -> {
				MeterRegistry meters = context.getBean(MeterRegistry.class);
				List<FunctionCounter> counters = List.of(
						meters.get("dqlite.failover.commits").tag("outcome", "not_applied").functionCounter(),
						meters.get("dqlite.failover.replays").functionCounter(),
						meters.get("dqlite.failover.replays.refused").tag("reason", "too_large").functionCounter());
				List<Double> expected = counters.stream().map((counter) -> counter.count() + 2).toList();
				for (String database : List.of("app", "other")) {
					FailoverCounts counts = Cluster.shared(DqliteUrl.parse("jdbc:dqlite://127.0.0.1:1/" + database))
						.failovers();
					counts.commitResolved(FailoverCounts.CommitOutcome.NOT_APPLIED);
					counts.replayed();
					counts.replayRefused(FailoverCounts.Refusal.TOO_LARGE);
				}
				assertThat(counters).map(FunctionCounter::count).isEqualTo(expected);
				String page = Files.readString(Path.of("../docs/failover.md"));
				assertThat(meters.get("dqlite.failover.replays.refused").meters())
					.allSatisfy((meter) -> assertThat(page).contains("`" + meter.getId().getTag("reason") + "`"));
			});
	}

	@Test
	void worksWithoutMicrometer() {
		this.contextRunner.withPropertyValues("spring.datasource.dqlite.nodes=127.0.0.1:1")
			.withClassLoader(new FilteredClassLoader(MeterBinder.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean("dqliteClusterMetrics"));
	}

	private static double gauge(MeterRegistry meters, String name) {
		return meters.get(name).gauge().value();
	}

}
