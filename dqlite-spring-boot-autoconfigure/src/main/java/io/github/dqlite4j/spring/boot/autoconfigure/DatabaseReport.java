package io.github.dqlite4j.spring.boot.autoconfigure;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.Leftover;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;

/**
 * Logs which database the application uses, and warns of settings for another one. The
 * warnings come before any bean is created, because these settings often make one fail.
 */
final class DatabaseReport implements BeanFactoryPostProcessor, BeanPostProcessor, EnvironmentAware {

	private static final Logger logger = LoggerFactory.getLogger(DatabaseReport.class);

	private Environment environment = new StandardEnvironment();

	@Override
	public void setEnvironment(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		if (beans.getBeanNamesForType(DqliteConnectionDetails.class, true, false).length > 0) {
			Leftover.ofMigrations(this.environment)
				.forEach(
						(setting) -> logger.warn(
								"The application uses dqlite, but its migrations are set up for"
										+ " another database by {}. Remove it to migrate dqlite.",
								setting.description()));
			Leftover.ofDialects(this.environment)
				.forEach((setting) -> logger.warn("The application uses dqlite, but {} selects the SQL of another"
						+ " database. Remove it: the dialect is detected.", setting.description()));
		}
		else if (beans.getBeanNamesForType(UnusedNodeWarning.class, true, false).length == 0) {
			reportBackingOff(beans);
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
			logger.info("Using the dqlite database {} {} {}, {}", options.database().value(),
					(details instanceof EmbeddedNodeConnectionDetails) ? "with an embedded node, at" : "at",
					options.nodes(), options.strict() ? "strict" : "not strict");
		}
		return bean;
	}

}
