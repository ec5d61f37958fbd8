package io.github.dqlite4j.spring.boot.autoconfigure.shedlock;

import io.github.dqlite4j.spring.internal.libraries.LeaderTimeStorage;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.support.StorageAccessor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeansException;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of ShedLock for dqlite. Its
 * {@code usingDbTime()} has SQL for a fixed list of databases and no way to add one, so
 * the storage of such a provider is replaced in its private field.
 */
@AutoConfiguration
@ConditionalOnClass(value = JdbcTemplateLockProvider.class,
		name = "net.javacrumbs.shedlock.provider.sql.SqlConfiguration")
public final class DqliteShedLockAutoConfiguration {

	@Bean
	static DatabaseTimePostProcessor dqliteShedLockPostProcessor() {
		return new DatabaseTimePostProcessor();
	}

	static final class DatabaseTimePostProcessor implements BeanPostProcessor {

		private static final Logger logger = LoggerFactory.getLogger(DatabaseTimePostProcessor.class);

		private static final String STORAGE = "storageAccessor";

		@Override
		public Object postProcessBeforeInitialization(Object bean, String name) {
			if (bean instanceof JdbcTemplateLockProvider) {
				try {
					replaceStorage(new DirectFieldAccessor(bean));
				}
				catch (BeansException ex) {
					logger.warn("With this version of ShedLock, the bean {} can't use usingDbTime() on dqlite: {}",
							name, ex.getMessage());
				}
			}
			return bean;
		}

		private static void replaceStorage(DirectFieldAccessor provider) {
			if (provider.getPropertyValue(STORAGE) instanceof StorageAccessor original
					&& provider.getPropertyValue(
							STORAGE + ".configuration") instanceof JdbcTemplateLockProvider.Configuration configuration
					&& configuration.getUseDbTime()) {
				provider.setPropertyValue(STORAGE, new LeaderTimeStorage(configuration, original));
			}
		}

	}

}
