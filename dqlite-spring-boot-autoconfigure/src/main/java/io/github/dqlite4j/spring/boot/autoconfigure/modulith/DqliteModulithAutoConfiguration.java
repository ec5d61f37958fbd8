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
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.jdbc.support.MetaDataAccessException;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of the JDBC event registry of Spring
 * Modulith for dqlite. Modulith selects its SQL by a bean that fails for a database that
 * it does not know. It gets that for MySQL, which reads UUIDs as text.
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
			if (type.getName().equals(DATABASE_TYPE) && isDqlite(name)) {
				for (Object constant : type.getEnumConstants()) {
					if (((Enum<?>) constant).name().equals("MYSQL")) {
						return constant;
					}
				}
			}
			return null;
		}

		private boolean isDqlite(String name) {
			try {
				String url = JdbcUtils.extractDatabaseMetaData(this.dataSource.getObject(), DatabaseMetaData::getURL);
				return DqliteUrl.accepts(url);
			}
			catch (MetaDataAccessException ex) {
				throw new BeanCreationException(name, "The database of the event registry can't be reached", ex);
			}
		}

	}

}
