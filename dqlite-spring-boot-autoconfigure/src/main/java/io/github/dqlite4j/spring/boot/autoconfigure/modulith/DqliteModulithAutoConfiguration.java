package io.github.dqlite4j.spring.boot.autoconfigure.modulith;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.internal.libraries.LibraryDatabase;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of the JDBC event registry of Spring
 * Modulith for dqlite. Modulith selects its SQL by a bean that fails for a database that
 * it does not know. It gets that for PostgreSQL.
 */
@AutoConfiguration
@ConditionalOnClass(name = DqliteModulithAutoConfiguration.DATABASE_TYPE)
public final class DqliteModulithAutoConfiguration {

	/**
	 * An enum that is not public.
	 */
	static final String DATABASE_TYPE = "org.springframework.modulith.events.jdbc.DatabaseType";

	@Bean
	static DatabaseTypeSupplier dqliteModulithDatabaseType(ObjectProvider<DataSource> dataSource) {
		return new DatabaseTypeSupplier(dataSource);
	}

	record DatabaseTypeSupplier(ObjectProvider<DataSource> dataSource) implements InstantiationAwareBeanPostProcessor {

		@Override
		public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
			if (type.getName().equals(DATABASE_TYPE)
					&& LibraryDatabase.optionsOf(new JdbcTemplate(this.dataSource.getObject())) != null) {
				for (Object constant : type.getEnumConstants()) {
					if (((Enum<?>) constant).name().equals("POSTGRES")) {
						return constant;
					}
				}
			}
			return null;
		}

	}

}
