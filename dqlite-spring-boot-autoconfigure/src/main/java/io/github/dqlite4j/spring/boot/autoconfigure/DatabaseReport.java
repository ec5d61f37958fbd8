package io.github.dqlite4j.spring.boot.autoconfigure;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.internal.schema.ComparedTexts;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.Leftover;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.ApplicationListener;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;

/**
 * Logs which database the application uses, and refuses settings that would mix it up
 * with another one, before any bean is created. Once the migrations have run, it also
 * names the indexes that miss their rows.
 */
final class DatabaseReport implements BeanFactoryPostProcessor, BeanPostProcessor, EnvironmentAware,
		ApplicationListener<ApplicationReadyEvent> {

	private static final Logger logger = LoggerFactory.getLogger(DatabaseReport.class);

	private Environment environment = new StandardEnvironment();

	private volatile @Nullable ConnectionOptions used;

	@Override
	public void setEnvironment(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		if (beans.getBeanNamesForType(DqliteConnectionDetails.class, true, false).length > 0) {
			refuse(Leftover.ofMigrations(this.environment), "its migrations would change another database",
					"To migrate a second database, declare a Flyway or SpringLiquibase bean for it.");
			refuse(Leftover.ofDialects(this.environment, beans), "with the dialect of another database",
					"The dialect is detected.");
		}
		else if (beans.getBeanNamesForType(UnusedNodeWarning.class, true, false).length == 0) {
			reportBackingOff(beans);
		}
	}

	private static void refuse(List<Leftover> settings, String problem, String advice) {
		if (!settings.isEmpty()) {
			throw new DqliteConfigurationException(
					Leftover.describe("The application uses dqlite, but " + problem, settings),
					Leftover.remedy(settings) + " " + advice);
		}
	}

	private void reportBackingOff(ConfigurableListableBeanFactory beans) {
		List<Leftover> settings = Leftover.ofDataSource(this.environment, beans, List.of());
		String reason = settings.stream().map(Leftover::description).collect(Collectors.joining(" and "));
		if (settings.isEmpty()) {
			reason = Stream.of(JdbcConnectionDetails.class, DataSource.class)
				.flatMap((type) -> Stream.of(beans.getBeanNamesForType(type, true, false)))
				.findFirst()
				.map((name) -> "the bean " + name)
				.orElse("");
		}
		if (reason.isEmpty()) {
			return;
		}
		if (isConfigured()) {
			logger.warn(
					"The settings under {} do not apply to the data source: the dqlite starter backs off because"
							+ " of {}. Remove that to let the starter connect to dqlite.",
					DqliteProperties.PREFIX, reason);
		}
		else {
			logger.info("The dqlite starter backs off because of {}", reason);
		}
	}

	private boolean isConfigured() {
		ConfigurationPropertyName prefix = ConfigurationPropertyName.of(DqliteProperties.PREFIX);
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			if (source.containsDescendantOf(prefix) == ConfigurationPropertyState.PRESENT) {
				return true;
			}
		}
		return false;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof DqliteConnectionDetails details) {
			ConnectionOptions options = details.getConnectionOptions();
			this.used = options;
			logger.info("Using the dqlite database {} {} {}{}", options.database().value(),
					(details instanceof EmbeddedNodeConnectionDetails) ? "with an embedded node, at" : "at",
					options.nodes(), options.verbatim() ? ", verbatim" : "");
		}
		return bean;
	}

	/**
	 * An application may start without its database, so this waits only briefly. The
	 * first write to such an index names it too.
	 */
	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		ConnectionOptions options = this.used;
		if (options == null) {
			return;
		}
		DqliteDataSource source = new DqliteDataSource(options);
		try {
			// a connection would wait for the quorum
			new ClusterAdministration(Cluster.shared(options), Duration.ofSeconds(1)).leader();
			source.setLoginTimeout(1);
			try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
				statement.setQueryTimeout(1);
				ComparedTexts.warn(statement);
			}
		}
		catch (IOException | SQLException ex) {
			logger.debug("The indexes were not checked at the start", ex);
		}
	}

}
