package io.github.dqlite4j.spring.boot.autoconfigure.tls;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.backup.DqliteBackupAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.health.DqliteHealthContributorAutoConfiguration;
import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;
import io.github.dqlite4j.spring.internal.cluster.ClusterState;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * Starts applications with a pool and, by default, a node. Stops them after the test in
 * reverse order.
 */
final class TlsApplications implements AfterEachCallback {

	private final Deque<ConfigurableApplicationContext> running = new ArrayDeque<>();

	/**
	 * Start an application.
	 * @param bundle the properties of its SSL bundles
	 * @param properties further properties; those of dqlite without their prefix
	 */
	ConfigurableApplicationContext start(List<String> bundle, String... properties) {
		List<String> arguments = new ArrayList<>(bundle);
		Arrays.stream(properties).map((property) -> "spring.datasource.dqlite." + property).forEach(arguments::add);
		arguments.add("spring.datasource.hikari.maximum-pool-size=2");
		SpringApplication application = new SpringApplication(Application.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		ConfigurableApplicationContext context = application
			.run(arguments.stream().map((property) -> "--" + property).toArray(String[]::new));
		this.running.push(context);
		return context;
	}

	void stop(ConfigurableApplicationContext application) {
		this.running.remove(application);
		application.close();
	}

	/**
	 * Return the state of the cluster. The observer gives up after a second, which TLS
	 * can take on a busy machine.
	 */
	static ClusterState observe(ApplicationContext application) {
		ClusterObserver observer = application.getBean(ClusterObserver.class);
		return Awaiting.value("the cluster is observed", observer::observe, Objects::nonNull);
	}

	@Override
	public void afterEach(ExtensionContext context) {
		while (!this.running.isEmpty()) {
			this.running.pop().close();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ SslAutoConfiguration.class, DqliteDataSourceAutoConfiguration.class,
			DataSourceAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
			DqliteClusterAutoConfiguration.class, DqliteBackupAutoConfiguration.class,
			DqliteHealthContributorAutoConfiguration.class })
	static class Application {

	}

}
