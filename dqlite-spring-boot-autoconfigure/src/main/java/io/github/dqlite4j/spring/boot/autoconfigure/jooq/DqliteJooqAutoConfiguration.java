package io.github.dqlite4j.spring.boot.autoconfigure.jooq;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import org.jooq.MetaProvider;
import org.jooq.SQLDialect;
import org.jooq.impl.DefaultMetaProvider;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.jooq.autoconfigure.DefaultConfigurationCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of jOOQ for dqlite. jOOQ selects the
 * dialect by the JDBC URL and does not support dqlite URLs.
 */
@AutoConfiguration(after = DqliteDataSourceAutoConfiguration.class)
@ConditionalOnClass({ SQLDialect.class, DefaultConfigurationCustomizer.class })
@ConditionalOnBean(DqliteConnectionDetails.class)
public final class DqliteJooqAutoConfiguration {

	@Bean
	@Order(Ordered.HIGHEST_PRECEDENCE)
	DefaultConfigurationCustomizer dqliteJooqConfigurationCustomizer(
			ObjectProvider<DqliteConnectionDetails> databases) {
		return (configuration) -> {
			if (configuration.dialect() == SQLDialect.DEFAULT) {
				boolean verbatim = databases.stream()
					.anyMatch((database) -> database.getConnectionOptions().verbatim());
				configuration.set(verbatim ? SQLDialect.SQLITE : SQLDialect.POSTGRES);
				if (!verbatim) {
					// for PostgreSQL, jOOQ would ask for parts of its catalog that the
					// driver lacks
					MetaProvider meta = () -> new DefaultMetaProvider(configuration.derive(SQLDialect.SQLITE))
						.provide();
					configuration.set(meta);
				}
			}
		};
	}

}
