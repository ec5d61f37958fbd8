package io.github.dqlite4j.spring.boot.autoconfigure.flyway;

import io.github.dqlite4j.flyway.internal.NotAppliedNote;
import io.github.dqlite4j.flyway.internal.ScriptSettings;
import org.flywaydb.core.Flyway;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of {@link Flyway} for dqlite.
 */
@AutoConfiguration(before = FlywayAutoConfiguration.class)
@ConditionalOnClass({ Flyway.class, FlywayConfigurationCustomizer.class })
public final class DqliteFlywayAutoConfiguration {

	@Bean
	VendorLocationCustomizer dqliteFlywayConfigurationCustomizer(Environment environment) {
		return new VendorLocationCustomizer(hasMySqlScripts(environment) ? "mysql" : "postgresql");
	}

	@Bean
	FlywayConfigurationCustomizer dqliteMySqlScriptsCustomizer(Environment environment) {
		return (configuration) -> {
			if (hasMySqlScripts(environment)) {
				configuration.getConfigurationExtension(ScriptSettings.class).setMysqlScripts(true);
			}
		};
	}

	private static boolean hasMySqlScripts(Environment environment) {
		return Binder.get(environment).bind("spring.datasource.dqlite.mysql-scripts", Boolean.class).orElse(false);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(NotAppliedNote.class)
	static class RepetitionConfiguration {

		@Bean
		static MigrationRepeater dqliteMigrationRepeater() {
			return new MigrationRepeater();
		}

	}

}
