package io.github.dqlite4j.spring.boot.autoconfigure.data;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.InjectedBeans;
import io.github.dqlite4j.spring.internal.data.RenderedSqlJdbcTemplate;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.data.jdbc.core.convert.DataAccessStrategy;
import org.springframework.data.jdbc.core.convert.DefaultDataAccessStrategy;
import org.springframework.data.jdbc.core.convert.JdbcConverter;
import org.springframework.data.jdbc.core.convert.QueryMappingConfiguration;
import org.springframework.data.jdbc.repository.config.JdbcConfiguration;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;

/**
 * Makes Spring Data run its statements through {@link RenderedSqlJdbcTemplate}.
 * Strategies and templates of custom classes are left alone.
 */
final class RenderedSqlBeanPostProcessor implements BeanPostProcessor {

	/**
	 * A class that is not public. Spring Data uses it when single query loading is
	 * enabled, which has no effect on dqlite.
	 */
	private static final String SINGLE_QUERY = DefaultDataAccessStrategy.class.getPackageName()
			+ ".SingleQueryFallbackDataAccessStrategy";

	private final ConfigurableListableBeanFactory beans;

	RenderedSqlBeanPostProcessor(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof DataAccessStrategy strategy && isOfSpringData(strategy)
				&& strategy.getDialect() instanceof DqliteJdbcDialect dialect) {
			NamedParameterJdbcOperations operations = strategy.getJdbcOperations();
			if (operations.getClass().equals(NamedParameterJdbcTemplate.class)) {
				return correct(strategy, beanName, dialect);
			}
		}
		return bean;
	}

	private static boolean isOfSpringData(DataAccessStrategy strategy) {
		return strategy instanceof DefaultDataAccessStrategy || strategy.getClass().getName().equals(SINGLE_QUERY);
	}

	private DataAccessStrategy correct(DataAccessStrategy strategy, String name, DqliteJdbcDialect dialect) {
		JdbcConverter converter = InjectedBeans.find(this.beans, name, JdbcConverter.class);
		if (converter == null) {
			throw new DqliteConfigurationException(
					"The JdbcConverter of the DataAccessStrategy " + name
							+ " is not known. Without it, derived queries with LIKE would find the wrong rows.",
					"Make the converter a bean, and a parameter of the strategy's @Bean method.");
		}
		return JdbcConfiguration.createDataAccessStrategy(
				new RenderedSqlJdbcTemplate(strategy.getJdbcOperations().getJdbcOperations()), converter,
				InjectedBeans.find(this.beans, name, QueryMappingConfiguration.class), dialect);
	}

}
