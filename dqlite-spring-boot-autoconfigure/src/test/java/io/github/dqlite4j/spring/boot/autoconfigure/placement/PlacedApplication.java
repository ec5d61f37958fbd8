package io.github.dqlite4j.spring.boot.autoconfigure.placement;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.health.DqliteHealthContributorAutoConfiguration;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * An application that logs its health and ends. It has a package of its own, so that no
 * other test takes it for its configuration.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@ImportAutoConfiguration({ DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
		DqliteClusterAutoConfiguration.class, DqliteHealthContributorAutoConfiguration.class })
public class PlacedApplication {

	protected PlacedApplication() {
	}

	/**
	 * Run the application.
	 * @param args its properties
	 */
	public static void main(String[] args) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(PlacedApplication.class)
			.web(WebApplicationType.NONE)
			.run(args)) {
			LoggerFactory.getLogger(PlacedApplication.class)
				.info("health: {}", context.getBean("dqliteHealthContributor", HealthIndicator.class).health());
		}
	}

}
