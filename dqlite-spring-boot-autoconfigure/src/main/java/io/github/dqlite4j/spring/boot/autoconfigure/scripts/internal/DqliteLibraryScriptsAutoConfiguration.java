package io.github.dqlite4j.spring.boot.autoconfigure.scripts.internal;

import java.util.List;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.internal.libraries.AppliedScripts;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.jdbc.support.MetaDataAccessException;

/**
 * Creates the tables of Spring Session and Spring AI from their scripts for PostgreSQL.
 * Boot would choose those for SQLite, which declare times as {@code INTEGER}. With
 * {@code strict} that type holds neither milliseconds nor a timestamp, so no row could be
 * saved. A library's script is left out once it has been {@link AppliedScripts applied}.
 */
@AutoConfiguration
public final class DqliteLibraryScriptsAutoConfiguration {

	@Bean
	static ScriptPostProcessor dqliteLibraryScriptPostProcessor() {
		return new ScriptPostProcessor();
	}

	static final class ScriptPostProcessor implements BeanPostProcessor {

		/**
		 * Is replaced also without {@code strict}, so that it can be turned on later.
		 */
		private static final String SESSION = "org/springframework/session/jdbc/schema-sqlite.sql";

		/**
		 * Is replaced only with {@code strict}, because the other script limits the
		 * length of IDs.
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
							.map((script) -> choose(script, dataSource, name))
							.filter((script) -> !AppliedScripts.isApplied(script, dataSource))
							.toList());
					}
				}
			}
			return bean;
		}

		private static String choose(String script, DataSource dataSource, String name) {
			if (!script.endsWith(SESSION) && !script.endsWith(CHAT_MEMORY)) {
				return script;
			}
			try {
				// the metadata tells strict by the order of NULL
				boolean replaced = JdbcUtils.extractDatabaseMetaData(dataSource,
						(database) -> DqliteUrl.accepts(database.getURL())
								&& (script.endsWith(SESSION) || database.nullsAreSortedHigh()));
				return replaced ? script.replace("schema-sqlite", "schema-postgresql") : script;
			}
			catch (MetaDataAccessException ex) {
				throw new BeanCreationException(name, "The database for " + script + " can't be reached", ex);
			}
		}

	}

}
