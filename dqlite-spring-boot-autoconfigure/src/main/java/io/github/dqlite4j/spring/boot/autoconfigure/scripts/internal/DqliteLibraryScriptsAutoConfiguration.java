package io.github.dqlite4j.spring.boot.autoconfigure.scripts.internal;

import java.util.List;

import javax.sql.DataSource;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.spring.internal.libraries.AppliedScripts;
import io.github.dqlite4j.spring.internal.libraries.LibraryDatabase;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Creates the tables of Spring Session and Spring AI from their scripts for PostgreSQL.
 * Boot would choose those for SQLite, which declare times as {@code INTEGER}. That type
 * holds neither milliseconds nor a timestamp, so no row could be saved. A library's
 * script is left out once it has been {@link AppliedScripts applied}.
 */
@AutoConfiguration
public final class DqliteLibraryScriptsAutoConfiguration {

	@Bean
	static ScriptPostProcessor dqliteLibraryScriptPostProcessor() {
		return new ScriptPostProcessor();
	}

	static final class ScriptPostProcessor implements BeanPostProcessor {

		private static final String SESSION = "org/springframework/session/jdbc/schema-sqlite.sql";

		/**
		 * Stays for verbatim connections, which enforce no type.
		 */
		private static final String CHAT_MEMORY = "org/springframework/ai/chat/memory/repository/jdbc/schema-sqlite.sql";

		@Override
		public Object postProcessBeforeInitialization(Object bean, String name) {
			if (bean instanceof DataSourceScriptDatabaseInitializer) {
				DirectFieldAccessor fields = new DirectFieldAccessor(bean);
				if (fields.getPropertyValue("settings") instanceof DatabaseInitializationSettings settings
						&& fields.getPropertyValue("dataSource") instanceof DataSource dataSource) {
					List<String> scripts = settings.getSchemaLocations();
					if (scripts != null && settings.getMode() == DatabaseInitializationMode.ALWAYS) {
						settings.setSchemaLocations(scripts.stream()
							.map((script) -> choose(script, dataSource))
							.filter((script) -> !AppliedScripts.isApplied(script, dataSource))
							.toList());
					}
				}
			}
			return bean;
		}

		private static String choose(String script, DataSource dataSource) {
			if (!script.endsWith(SESSION) && !script.endsWith(CHAT_MEMORY)) {
				return script;
			}
			ConnectionOptions dqlite = LibraryDatabase.optionsOf(new JdbcTemplate(dataSource));
			boolean replaced = dqlite != null && (script.endsWith(SESSION) || !dqlite.verbatim());
			return replaced ? script.replace("schema-sqlite", "schema-postgresql") : script;
		}

	}

}
