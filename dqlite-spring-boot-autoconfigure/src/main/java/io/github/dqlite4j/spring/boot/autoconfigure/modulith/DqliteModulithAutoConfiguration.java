package io.github.dqlite4j.spring.boot.autoconfigure.modulith;

import java.sql.DatabaseMetaData;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteUrl;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.support.DatabaseMetaDataCallback;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.jdbc.support.MetaDataAccessException;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of the JDBC event registry of Spring
 * Modulith for dqlite. Modulith selects its SQL by a bean that fails for a database that
 * it does not know. It gets that for MySQL, which reads UUIDs as text. With a schema it
 * gets that for PostgreSQL, which needs the classes of {@code strict}.
 */
@AutoConfiguration
@ConditionalOnClass(name = DqliteModulithAutoConfiguration.DATABASE_TYPE)
public final class DqliteModulithAutoConfiguration {

	/**
	 * An enum that is not public.
	 */
	static final String DATABASE_TYPE = "org.springframework.modulith.events.jdbc.DatabaseType";

	private static final String SCHEMA = "spring.modulith.events.jdbc.schema";

	@Bean
	static DatabaseTypeSupplier dqliteModulithDatabaseType(ObjectProvider<DataSource> dataSource,
			Environment environment) {
		return new DatabaseTypeSupplier(dataSource, environment);
	}

	record DatabaseTypeSupplier(ObjectProvider<DataSource> dataSource,
			Environment environment) implements InstantiationAwareBeanPostProcessor {

		@Override
		public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
			if (type.getName().equals(DATABASE_TYPE) && DqliteUrl.accepts(ask(name, DatabaseMetaData::getURL))) {
				boolean hasSchema = this.environment.containsProperty(SCHEMA);
				// the metadata tells strict by the order of NULL
				if (hasSchema && !ask(name, DatabaseMetaData::nullsAreSortedHigh)) {
					throw new InvalidConfigurationPropertyValueException(SCHEMA, this.environment.getProperty(SCHEMA),
							"On dqlite, a schema for the events needs spring.datasource.dqlite.strict=true. Set that, or remove this line.");
				}
				for (Object constant : type.getEnumConstants()) {
					if (((Enum<?>) constant).name().equals(hasSchema ? "POSTGRES" : "MYSQL")) {
						return constant;
					}
				}
			}
			return null;
		}

		private <T> T ask(String name, DatabaseMetaDataCallback<T> question) {
			try {
				return JdbcUtils.extractDatabaseMetaData(this.dataSource.getObject(), question);
			}
			catch (MetaDataAccessException ex) {
				throw new BeanCreationException(name, "The database of the event registry can't be reached", ex);
			}
		}

	}

}
