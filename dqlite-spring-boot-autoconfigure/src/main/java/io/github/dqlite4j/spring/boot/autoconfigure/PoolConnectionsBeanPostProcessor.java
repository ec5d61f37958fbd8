package io.github.dqlite4j.spring.boot.autoconfigure;

import java.util.Arrays;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.internal.pool.ConnectionPool;
import io.github.dqlite4j.spring.internal.pool.ConnectionPools;
import io.github.dqlite4j.spring.internal.pool.HiddenOptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;

/**
 * Passes the connection options that a URL does not contain, such as passwords and the
 * {@code SSLContext}, to the pools that connect to the cluster. These pools also reset
 * their connections when they are returned.
 */
final class PoolConnectionsBeanPostProcessor implements BeanPostProcessor, PriorityOrdered {

	/**
	 * The bean to which Boot applies the connection details.
	 */
	static final String DATA_SOURCE = "dataSource";

	private static final Logger logger = LoggerFactory.getLogger(PoolConnectionsBeanPostProcessor.class);

	private static final String REMEDY = "HikariCP, Apache Commons DBCP 2 or Tomcat JDBC: correct or remove "
			+ "spring.datasource.type, and check which pools are on the class path";

	private final ObjectProvider<DqliteConnectionDetails> connectionDetails;

	private final ConfigurableBeanFactory beans;

	PoolConnectionsBeanPostProcessor(ObjectProvider<DqliteConnectionDetails> connectionDetails,
			ConfigurableBeanFactory beans) {
		this.connectionDetails = connectionDetails;
		this.beans = beans;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (bean instanceof DataSource source) {
			ConnectionPool pool = ConnectionPools.of(source);
			if (pool != null) {
				if (DqliteUrl.accepts(String.valueOf(pool.url()))) {
					this.connectionDetails.ifAvailable((details) -> complete(pool, details.forUrl(pool.url())));
					pool.resetOnReturn();
				}
			}
			else if (DATA_SOURCE.equals(beanName) && isMadeOfDetails()) {
				this.connectionDetails.ifAvailable((details) -> report(source, details));
			}
		}
		return bean;
	}

	private static void complete(ConnectionPool pool, @Nullable DqliteConnectionDetails details) {
		HiddenOptions hidden = (details != null) ? HiddenOptions.of(details.getConnectionOptions()) : null;
		if (hidden != null) {
			pool.connectBy(hidden);
		}
	}

	/**
	 * Other data sources, such as that of a test, must not create the details, because
	 * these start a node.
	 */
	private boolean isMadeOfDetails() {
		return Arrays.stream(this.beans.getDependenciesForBean(DATA_SOURCE))
			.anyMatch((name) -> this.beans.isTypeMatch(name, DqliteConnectionDetails.class));
	}

	private static void report(DataSource source, DqliteConnectionDetails details) {
		String type = source.getClass().getName();
		if (HiddenOptions.of(details.getConnectionOptions()) != null) {
			throw new DqliteConfigurationException("The data source is a " + type
					+ ", which can only be configured by a URL, but the SSL bundle and the "
					+ "passwords can't be part of a URL.", "Use " + REMEDY + ".");
		}
		if (!(source instanceof DqliteDataSource || source instanceof AbstractDriverBasedDataSource)) {
			logger.warn("The data source is a {}, which is not supported by the auto-configuration. After a change of "
					+ "leader, its connections are not replaced: each has to find the new leader with its next request. "
					+ "To have them replaced at once, use {}.", type, REMEDY);
		}
	}

	/**
	 * Runs after the post-processor in which Boot applies the connection details.
	 */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE + 3;
	}

}
