package io.github.dqlite4j.spring.boot.autoconfigure;

import java.util.Objects;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.InstanceSettings;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.JpaProviders;
import io.github.dqlite4j.spring.internal.pool.ConnectionPool;
import io.github.dqlite4j.spring.internal.pool.ConnectionPools;
import jakarta.persistence.spi.PersistenceProvider;
import jakarta.persistence.spi.PersistenceUnitInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.JpaVendorAdapter;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.DefaultPersistenceUnitManager;
import org.springframework.orm.jpa.persistenceunit.PersistenceUnitPostProcessor;

/**
 * Gives EclipseLink its platform for PostgreSQL, unless the application has chosen one.
 * It has none for the product name {@code SQLite}, and its generic one takes even the
 * values of identity columns from a table, so the first insert would fail.
 * <p>
 * Its shared cache is on by default, and knows neither other instances nor branches. So
 * with either, the default becomes off.
 */
final class EclipseLinkPlatform implements BeanPostProcessor, ApplicationContextAware {

	private static final Logger logger = LoggerFactory.getLogger(EclipseLinkPlatform.class);

	private static final String PLATFORM = "eclipselink.target-database";

	private boolean mayShareCache = true;

	@Override
	public void setApplicationContext(ApplicationContext context) {
		InstanceSettings instances = InstanceSettings.of(context.getEnvironment(), context);
		this.mayShareCache = !instances.mayBeSeveral() && !instances.hasVersions();
	}

	/**
	 * The default goes into the persistence unit, whose properties yield to those of the
	 * factory and its adapter.
	 */
	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (bean instanceof LocalContainerEntityManagerFactoryBean factory && isEclipseLinkOnDqlite(factory)
				&& new DirectFieldAccessor(factory).getPropertyValue(
						"internalPersistenceUnitManager") instanceof DefaultPersistenceUnitManager units) {
			PersistenceUnitPostProcessor platform = (unit) -> {
				if (System.getProperty(PLATFORM) == null) {
					unit.getProperties().putIfAbsent(PLATFORM, "PostgreSQL");
				}
				if (!this.mayShareCache) {
					unit.getProperties().putIfAbsent("eclipselink.cache.shared.default", "false");
				}
			};
			factory.setPersistenceUnitPostProcessors(
					Stream
						.concat(Stream.ofNullable(units.getPersistenceUnitPostProcessors()).flatMap(Stream::of),
								Stream.of(platform))
						.toArray(PersistenceUnitPostProcessor[]::new));
		}
		return bean;
	}

	/**
	 * The units of an application's own manager are out of reach.
	 */
	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof AbstractEntityManagerFactoryBean factory && isEclipseLinkOnDqlite(factory)
				&& !hasPlatform(factory)) {
			logger.warn("EclipseLink does not detect dqlite, so inserts through the bean {} can fail with "
					+ "'no such table: SEQUENCE'. Set spring.jpa.database=postgresql. If you create the factory or "
					+ "its adapter as a bean of your own, give it the JPA property {}=PostgreSQL.", beanName, PLATFORM);
		}
		return bean;
	}

	private static boolean isEclipseLinkOnDqlite(AbstractEntityManagerFactoryBean factory) {
		PersistenceProvider provider = factory.getPersistenceProvider();
		JpaVendorAdapter adapter = factory.getJpaVendorAdapter();
		if (provider == null && adapter != null) {
			provider = adapter.getPersistenceProvider();
		}
		if (provider == null || !provider.getClass().getName().equals(JpaProviders.ECLIPSELINK)) {
			return false;
		}
		DataSource source = factory.getDataSource();
		ConnectionPool pool = (source != null) ? ConnectionPools.of(source) : null;
		return pool != null && DqliteUrl.accepts(String.valueOf(pool.url()));
	}

	private static boolean hasPlatform(AbstractEntityManagerFactoryBean factory) {
		PersistenceUnitInfo unit = factory.getPersistenceUnitInfo();
		return Stream
			.of(factory.getJpaPropertyMap().get(PLATFORM), (unit != null) ? unit.getProperties().get(PLATFORM) : null,
					System.getProperty(PLATFORM))
			.filter(Objects::nonNull)
			.limit(1)
			.anyMatch((platform) -> !Objects.toString(platform).equalsIgnoreCase("Auto"));
	}

}
