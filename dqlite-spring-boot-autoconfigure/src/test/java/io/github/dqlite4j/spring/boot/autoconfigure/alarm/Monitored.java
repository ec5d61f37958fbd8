package io.github.dqlite4j.spring.boot.autoconfigure.alarm;

import java.util.stream.Stream;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.backup.DqliteBackupAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.health.DqliteHealthContributorAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.metrics.DataSourcePoolMetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Applications with meters and health.
 */
final class Monitored {

	static final Status BLOCKED = new Status("BLOCKED");

	static final Status WARNING = new Status("WARNING");

	private Monitored() {
	}

	/**
	 * Return an application.
	 * @param properties its properties below {@code spring.datasource.dqlite}
	 */
	static ApplicationContextRunner application(String... properties) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
					DataSourceAutoConfiguration.class, DqliteClusterAutoConfiguration.class,
					DqliteBackupAutoConfiguration.class, DqliteHealthContributorAutoConfiguration.class,
					MetricsAutoConfiguration.class, CompositeMeterRegistryAutoConfiguration.class,
					SimpleMetricsExportAutoConfiguration.class, DataSourcePoolMetricsAutoConfiguration.class))
			.withPropertyValues("spring.datasource.dqlite.monitor-interval=100ms")
			.withPropertyValues(
					Stream.of(properties).map((each) -> "spring.datasource.dqlite." + each).toArray(String[]::new));
	}

	static JdbcTemplate jdbc(ApplicationContext application) {
		return new JdbcTemplate(application.getBean(DataSource.class));
	}

	static double gauge(ApplicationContext application, String name) {
		return application.getBean(MeterRegistry.class).get(name).gauge().value();
	}

	/**
	 * Wait for a status of the health indicator {@code dqlite}.
	 * @param problem a part of the detail {@code problem}, or empty for any
	 */
	static Health awaitHealth(ApplicationContext application, Status status, String problem) {
		HealthIndicator indicator = application.getBean("dqliteHealthContributor", HealthIndicator.class);
		return Awaiting.value("the health is " + status + " with: " + problem, indicator::health,
				(health) -> health.getStatus().equals(status)
						&& String.valueOf(health.getDetails().get("problem")).contains(problem));
	}

}
