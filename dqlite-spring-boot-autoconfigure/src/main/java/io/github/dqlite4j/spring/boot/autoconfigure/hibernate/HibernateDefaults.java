package io.github.dqlite4j.spring.boot.autoconfigure.hibernate;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import javax.sql.DataSource;

import io.github.dqlite4j.hibernate.DqliteDialect;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.InstanceSettings;
import io.github.dqlite4j.spring.internal.cache.ClusterCaches;
import io.github.dqlite4j.spring.internal.instances.PerInstanceCheck;
import io.github.dqlite4j.spring.internal.pool.ConnectionPool;
import io.github.dqlite4j.spring.internal.pool.ConnectionPools;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.jpa.autoconfigure.JpaProperties;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;

/**
 * Default settings of Hibernate for dqlite. User settings take precedence, except that
 * several instances get no local second-level or query cache: it would keep the rows that
 * another instance has changed.
 * <p>
 * The dialect is set explicitly because {@code hibernate-community-dialects} may also be
 * on the class path, and then the order of the class path would decide.
 * <p>
 * Batches save round trips. Inserting 4,000 rows into two related tables in batches of 50
 * took between a third and half of the time, measured without a network. Larger batches
 * are not faster, and without ordered statements there are hardly any batches.
 */
final class HibernateDefaults implements HibernatePropertiesCustomizer {

	private static final Logger logger = LoggerFactory.getLogger(HibernateDefaults.class);

	private static final String DIALECT = "hibernate.dialect";

	private static final List<String> CACHES = List.of("hibernate.cache.use_second_level_cache",
			"hibernate.cache.use_query_cache");

	private static final List<String> CACHE_PROVIDERS = List.of("hibernate.cache.region.factory_class",
			"hibernate.javax.cache.provider", "hibernate.javax.cache.cache_manager");

	private static final Map<String, String> BATCHES = Map.of("hibernate.jdbc.batch_size", "50",
			"hibernate.order_inserts", "true", "hibernate.order_updates", "true");

	private final ObjectProvider<JpaProperties> properties;

	private final ObjectProvider<DataSource> dataSource;

	private final ObjectProvider<JdbcConnectionDetails> connectionDetails;

	private final InstanceSettings instances;

	HibernateDefaults(ObjectProvider<JpaProperties> properties, ObjectProvider<DataSource> dataSource,
			ObjectProvider<JdbcConnectionDetails> connectionDetails, InstanceSettings instances) {
		this.instances = instances;
		this.properties = properties;
		this.dataSource = dataSource;
		this.connectionDetails = connectionDetails;
	}

	@Override
	public void customize(Map<String, Object> hibernateProperties) {
		if (!isDqlite()) {
			return;
		}
		if (!isChosenByUser()) {
			hibernateProperties.putIfAbsent(DIALECT, DqliteDialect.class.getName());
		}
		BATCHES.forEach(hibernateProperties::putIfAbsent);
		if (this.instances.mayBeSeveral() && !this.instances.perInstance().contains(PerInstanceCheck.HIBERNATE_CACHE)) {
			disableLocalCaches(hibernateProperties);
		}
	}

	private void disableLocalCaches(Map<String, Object> settings) {
		List<Object> providers = settings.entrySet()
			.stream()
			.filter((setting) -> CACHE_PROVIDERS.contains(setting.getKey()))
			.map(Map.Entry::getValue)
			.filter(Objects::nonNull)
			.toList();
		if (providers.stream().map(HibernateDefaults::className).anyMatch(ClusterCaches::isOfSharedLibrary)) {
			return;
		}
		List<String> switches = CACHES.stream().map((name) -> String.valueOf(settings.get(name))).toList();
		if (switches.contains("true") || (!providers.isEmpty() && !switches.get(0).equals("false"))) {
			logger.warn(
					"Hibernate's second-level cache is disabled, because it would keep rows that another instance has changed. If the instances share it, or those rows never change, set {}",
					this.instances.lineThatMarks(List.of(PerInstanceCheck.HIBERNATE_CACHE)));
		}
		CACHES.forEach((name) -> settings.put(name, false));
	}

	/**
	 * Hibernate takes a name, a class or an object.
	 */
	private static String className(Object provider) {
		if (provider instanceof String name) {
			return name.strip();
		}
		return ((provider instanceof Class<?> type) ? type : provider.getClass()).getName();
	}

	private boolean isChosenByUser() {
		JpaProperties jpa = this.properties.getIfUnique();
		return jpa != null && (jpa.getDatabasePlatform() != null || jpa.getDatabase() != null);
	}

	/**
	 * The details are resolved last, because that starts a node. Data sources of other
	 * types, such as an embedded database in a test, don't need them.
	 */
	private boolean isDqlite() {
		DataSource unique = this.dataSource.getIfUnique();
		if (unique instanceof EmbeddedDatabase) {
			return false;
		}
		ConnectionPool pool = (unique != null) ? ConnectionPools.of(unique) : null;
		String url = (pool != null) ? pool.url() : null;
		if (url != null) {
			return DqliteUrl.accepts(url);
		}
		JdbcConnectionDetails details = this.connectionDetails.getIfUnique();
		return details != null && DqliteUrl.accepts(details.getJdbcUrl());
	}

}
