package io.github.dqlite4j.spring.boot.autoconfigure.hibernate;

import java.util.Map;

import javax.sql.DataSource;

import io.github.dqlite4j.hibernate.DqliteDialect;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.internal.pool.ConnectionPool;
import io.github.dqlite4j.spring.internal.pool.ConnectionPools;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.jpa.autoconfigure.JpaProperties;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;

/**
 * Default settings of Hibernate for dqlite. User settings take precedence.
 * <p>
 * The dialect is set explicitly because {@code hibernate-community-dialects} may also be
 * on the class path, and then the order of the class path would decide.
 * <p>
 * Batches save round trips. Inserting 4,000 rows into two related tables in batches of 50
 * took between a third and half of the time, measured without a network. Larger batches
 * are not faster, and without ordered statements there are hardly any batches.
 */
final class HibernateDefaults implements HibernatePropertiesCustomizer {

	private static final String DIALECT = "hibernate.dialect";

	private static final Map<String, String> BATCHES = Map.of("hibernate.jdbc.batch_size", "50",
			"hibernate.order_inserts", "true", "hibernate.order_updates", "true");

	private final ObjectProvider<JpaProperties> properties;

	private final ObjectProvider<DataSource> dataSource;

	private final ObjectProvider<JdbcConnectionDetails> connectionDetails;

	HibernateDefaults(ObjectProvider<JpaProperties> properties, ObjectProvider<DataSource> dataSource,
			ObjectProvider<JdbcConnectionDetails> connectionDetails) {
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
