package io.github.dqlite4j.spring.internal.libraries;

import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.spring.internal.libraries.LibraryDatabase.Column;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * Fits the stores of Spring Session, AI, Modulith and Integration to the tables that they
 * find on dqlite. Boot creates such a bean after the scripts and migrations have run. The
 * libraries are optional, and keep their connections and tables in private fields.
 */
public final class LibraryStoresPostProcessor implements BeanPostProcessor {

	private static final Logger logger = LoggerFactory.getLogger(LibraryStoresPostProcessor.class);

	private static final String QUERIES = "org.springframework.integration.jdbc.store.channel.%sChannelMessageStoreQueryProvider";

	private static final Map<String, Store> STORES = Map.of(
			"org.springframework.session.jdbc.JdbcIndexedSessionRepository",
			new Store("jdbcOperations", LibraryStoresPostProcessor::fitSessions),
			"org.springframework.ai.chat.memory.repository.jdbc.JdbcChatMemoryRepository",
			new Store("jdbcTemplate", LibraryStoresPostProcessor::fitChatMemory),
			"org.springframework.modulith.events.jdbc.JdbcEventPublicationRepository",
			new Store("operations", LibraryStoresPostProcessor::fitEventPublications),
			"org.springframework.modulith.events.jdbc.JdbcEventPublicationRepositoryV2",
			new Store("operations", LibraryStoresPostProcessor::fitEventPublications),
			"org.springframework.integration.jdbc.store.JdbcChannelMessageStore",
			new Store("jdbcTemplate", LibraryStoresPostProcessor::fitChannelMessages));

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		Store store = STORES.get(bean.getClass().getName());
		if (store == null) {
			return bean;
		}
		DirectFieldAccessor fields = new DirectFieldAccessor(bean);
		try {
			if (fields.getPropertyValue(store.jdbcField()) instanceof JdbcOperations jdbc) {
				ConnectionOptions options = LibraryDatabase.optionsOf(jdbc);
				if (options != null) {
					store.fitting().apply(fields, jdbc, options);
				}
			}
		}
		catch (CannotGetJdbcConnectionException | BeansException ex) {
			// an application may start without its database, or with another version
			logger.warn("The tables of the bean {} were not checked at this start: {}", name, ex.getMessage());
		}
		return bean;
	}

	private static void fitSessions(DirectFieldAccessor store, JdbcOperations jdbc, ConnectionOptions options) {
		NarrowColumns.SESSIONS.widen(jdbc, options, String.valueOf(store.getPropertyValue("tableName")));
	}

	private static void fitChatMemory(DirectFieldAccessor store, JdbcOperations jdbc, ConnectionOptions options) {
		NarrowColumns.CHAT_MEMORY.widen(jdbc, options, "spring_ai_chat_memory");
	}

	/**
	 * Modulith's SQL for PostgreSQL requires that an ID is read as a UUID. That for MySQL
	 * only differs in taking a text, as its script declares it.
	 */
	private static void fitEventPublications(DirectFieldAccessor store, JdbcOperations jdbc,
			ConnectionOptions options) {
		Object schema = store.getPropertyValue("settings.schema");
		for (String name : List.of("event_publication", "event_publication_archive")) {
			String table = ObjectUtils.isEmpty(schema) ? name : schema + "." + name;
			NarrowColumns.EVENT_PUBLICATIONS.widen(jdbc, options, table);
			Column id = LibraryDatabase.columnsOf(jdbc, table).get("id");
			if (options.verbatim() || id != null && !id.isDeclared("UUID")) {
				store.setPropertyValue("settings.databaseType", "MYSQL");
			}
		}
	}

	/**
	 * The queries for MySQL rely on NULL being the lowest priority, but here it sorts
	 * above all values. Those for PostgreSQL work on the same table.
	 */
	private static void fitChannelMessages(DirectFieldAccessor store, JdbcOperations jdbc, ConnectionOptions options) {
		String field = "channelMessageStoreQueryProvider";
		Object queries = store.getPropertyValue(field);
		if (!options.verbatim()
				&& (queries == null || queries.getClass().getName().equals(QUERIES.formatted("MySql")))) {
			store.setPropertyValue(field, BeanUtils.instantiateClass(ClassUtils
				.resolveClassName(QUERIES.formatted("Postgres"), store.getWrappedClass().getClassLoader())));
		}
	}

	private record Store(String jdbcField, Fitting fitting) {
	}

	@FunctionalInterface
	private interface Fitting {

		void apply(DirectFieldAccessor store, JdbcOperations jdbc, ConnectionOptions options);

	}

}
