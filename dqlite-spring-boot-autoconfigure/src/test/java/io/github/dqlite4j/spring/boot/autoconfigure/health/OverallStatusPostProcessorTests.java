package io.github.dqlite4j.spring.boot.autoconfigure.health;

import java.util.List;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.internal.health.DqliteHealthIndicator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.AdditionalPathsMapper;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.actuate.endpoint.SystemHealthDescriptor;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OverallStatusPostProcessor}. The test of the alarm "blocked writers"
 * holds a real lock.
 */
class OverallStatusPostProcessorTests {

	private final ApplicationContextRunner withoutEndpoint = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
				DqliteClusterAutoConfiguration.class, DqliteHealthContributorAutoConfiguration.class))
		.withPropertyValues("spring.datasource.dqlite.nodes=127.0.0.1:1",
				"spring.datasource.dqlite.monitor-interval=0");

	private ApplicationContextRunner application(String dqlite, String other) {
		return this.withoutEndpoint
			.withConfiguration(AutoConfigurations.of(HealthContributorRegistryAutoConfiguration.class,
					HealthContributorAutoConfiguration.class, HealthEndpointAutoConfiguration.class))
			.withBean("dqliteHealthIndicator", HealthIndicator.class, () -> () -> Health.status(dqlite).build())
			.withBean("otherHealthIndicator", HealthIndicator.class, () -> () -> Health.status(other).build())
			.withPropertyValues("management.endpoints.web.exposure.include=health",
					"management.endpoint.health.group.readiness.include=ping,dqlite");
	}

	@ParameterizedTest
	@CsvSource({ "BLOCKED, UP, BLOCKED, 200", "BLOCKED, DOWN, DOWN, 503",
			"BLOCKED, OUT_OF_SERVICE, OUT_OF_SERVICE, 503", "WARNING, WARNING, UP, 200" })
	void changesOnlyTheOverallStatus(String dqlite, String other, String expected, int httpStatus) {
		application(dqlite, other).run((context) -> {
			HealthEndpoint endpoint = context.getBean(HealthEndpoint.class);
			SystemHealthDescriptor overall = (SystemHealthDescriptor) endpoint.health();
			assertThat(overall.getStatus().getCode()).isEqualTo(expected);
			assertThat(overall.getGroups()).containsExactlyInAnyOrder("readiness", "alarms");
			assertThat(context.getBean(HealthEndpointGroups.class)
				.getPrimary()
				.getHttpCodeStatusMapper()
				.getStatusCode(overall.getStatus())).isEqualTo(httpStatus);
			assertThat(endpoint.healthForPath("readiness").getStatus()).isEqualTo(Status.UP);
		});
	}

	@ParameterizedTest
	@CsvSource({ "UP, UP, UP, 200", "WARNING, UP, WARNING, 503", "UP, WARNING, WARNING, 503",
			"BLOCKED, WARNING, BLOCKED, 503", "DOWN, WARNING, DOWN, 503", "UP, UNKNOWN, UP, 200" })
	void alarmsHaveTheWorstStatusOfDqlite(String dqlite, String archive, String expected, int httpStatus) {
		application(dqlite, "DOWN")
			.withBean("dqliteArchiveHealthIndicator", HealthIndicator.class, () -> () -> Health.status(archive).build())
			.run((context) -> {
				Status status = context.getBean(HealthEndpoint.class).healthForPath("alarms").getStatus();
				HealthEndpointGroup alarms = context.getBean(HealthEndpointGroups.class).get("alarms");
				assertThat(status.getCode()).isEqualTo(expected);
				assertThat(alarms.getHttpCodeStatusMapper().getStatusCode(status)).isEqualTo(httpStatus);
				assertThat(alarms.showDetails(SecurityContext.NONE)).isFalse();
			});
	}

	@Test
	void alarmsOfTheApplicationKeepTheirName() {
		ApplicationContextRunner application = application("WARNING", "DOWN");
		for (ApplicationContextRunner own : List
			.of(application.withPropertyValues("management.endpoint.health.group.alarms.include=other"), application
				.withBean("alarmsHealthIndicator", HealthIndicator.class, () -> () -> Health.down().build()))) {
			own.run((context) -> assertThat(context.getBean(HealthEndpoint.class).healthForPath("alarms").getStatus())
				.isEqualTo(Status.DOWN));
		}
	}

	@Test
	void obeysAnOrderThatListsTheStatus() {
		application("BLOCKED", "UP")
			.withPropertyValues("management.endpoint.health.status.order=down,out-of-service,up,blocked,unknown")
			.run((context) -> assertThat(context.getBean(HealthEndpoint.class).health().getStatus())
				.isEqualTo(Status.UP));
	}

	/**
	 * Spring Security's matchers of endpoints ask for them.
	 */
	@Test
	void keepsTheAdditionalPathsOfGroups() {
		application("UP", "UP")
			.withPropertyValues("management.endpoint.health.group.readiness.additional-path=server:/ready")
			.run((context) -> assertThat(context.getBean(AdditionalPathsMapper.class)
				.getAdditionalPaths(HealthEndpoint.ID, WebServerNamespace.SERVER)).containsExactly("/ready"));
	}

	@Test
	void backsOffWithoutActuator() {
		this.withoutEndpoint.withClassLoader(new FilteredClassLoader(AdditionalPathsMapper.class))
			.run((context) -> assertThat(context).hasSingleBean(DqliteHealthIndicator.class)
				.doesNotHaveBean(OverallStatusPostProcessor.class));
	}

}
