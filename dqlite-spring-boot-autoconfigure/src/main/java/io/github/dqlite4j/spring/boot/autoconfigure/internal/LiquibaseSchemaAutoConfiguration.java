package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import liquibase.Liquibase;
import liquibase.database.AbstractJdbcDatabase;
import liquibase.integration.spring.Customizer;
import liquibase.integration.spring.SpringLiquibase;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * Passes {@code spring.liquibase.default-schema} on. {@link SpringLiquibase} only does so
 * for a database whose snapshots have schemas.
 */
@AutoConfiguration
@ConditionalOnClass(SpringLiquibase.class)
public final class LiquibaseSchemaAutoConfiguration {

	@Bean
	static BeanPostProcessor dqliteLiquibaseDefaultSchema() {
		return new DefaultSchema();
	}

	private static final class DefaultSchema implements BeanPostProcessor {

		@Override
		public Object postProcessBeforeInitialization(Object bean, String name) {
			if (bean instanceof SpringLiquibase spring && spring.getDefaultSchema() != null) {
				Customizer<Liquibase> own = spring.getCustomizer();
				spring.setCustomizer((liquibase) -> {
					if ("dqlite".equals(liquibase.getDatabase().getShortName())
							&& liquibase.getDatabase() instanceof AbstractJdbcDatabase database) {
						database.setDefaultSchemaName(spring.getDefaultSchema());
					}
					if (own != null) {
						own.customize(liquibase);
					}
				});
			}
			return bean;
		}

	}

}
