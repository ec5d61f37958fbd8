package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import java.util.Set;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitializationDetector;
import org.springframework.util.ClassUtils;

/**
 * Lets migrations run before the {@code DatabaseClient} is created, and so before all
 * repositories. Boot only does that for JDBC. Loaded in applications without R2DBC too.
 */
final class DatabaseClientDetector implements DependsOnDatabaseInitializationDetector {

	private static final String CLIENT = "org.springframework.r2dbc.core.DatabaseClient";

	@Override
	public Set<String> detect(ConfigurableListableBeanFactory beans) {
		ClassLoader loader = beans.getBeanClassLoader();
		if (!beans.containsBeanDefinition("dqliteR2dbcConnectionDetails") || !ClassUtils.isPresent(CLIENT, loader)) {
			return Set.of();
		}
		return Set.of(beans.getBeanNamesForType(ClassUtils.resolveClassName(CLIENT, loader), true, false));
	}

}
