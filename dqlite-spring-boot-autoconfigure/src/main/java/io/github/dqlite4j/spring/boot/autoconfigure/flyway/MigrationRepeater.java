package io.github.dqlite4j.spring.boot.autoconfigure.flyway;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.flyway.internal.NotAppliedNote;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanInitializationException;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationInitializer;

/**
 * Runs Flyway a second time if the leader was lost before or during a migration. A failed
 * start would stop this instance's node too, and so take the majority from a cluster of
 * three. There is no third run, because the migration may be what crashes the nodes.
 * <p>
 * It calls Boot's initializer in place of Spring, as the processor of
 * {@code @PostConstruct} does, and also comes after all ordinary processors. A strategy
 * bean would compete with that of the application.
 */
final class MigrationRepeater implements MergedBeanDefinitionPostProcessor {

	private static final Logger logger = LoggerFactory.getLogger(MigrationRepeater.class);

	private static final String INIT_METHOD = "afterPropertiesSet";

	private final Map<String, RootBeanDefinition> initializers = new ConcurrentHashMap<>();

	@Override
	public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String name) {
		if (FlywayMigrationInitializer.class.isAssignableFrom(type)
				&& !definition.isExternallyManagedInitMethod(INIT_METHOD)) {
			this.initializers.put(name, definition);
		}
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		RootBeanDefinition definition = this.initializers.get(name);
		if (definition != null && bean instanceof FlywayMigrationInitializer initializer) {
			definition.registerExternallyManagedInitMethod(INIT_METHOD);
			try {
				migrate(initializer);
			}
			catch (RuntimeException ex) {
				if (!NotAppliedNote.isOn(ex)) {
					throw ex;
				}
				logger.warn("The dqlite cluster has interrupted a transaction of Flyway, and nothing of it was applied."
						+ " Flyway runs once more");
				logger.debug("The first run has failed", ex);
				migrate(initializer);
			}
		}
		return bean;
	}

	private static void migrate(FlywayMigrationInitializer initializer) {
		try {
			initializer.afterPropertiesSet();
		}
		catch (RuntimeException ex) {
			throw ex;
		}
		catch (Exception ex) {
			throw new BeanInitializationException(String.valueOf(ex.getMessage()), ex);
		}
	}

}
