package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;

import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

/**
 * One of the databases that are compared.
 */
final class Database implements AutoCloseable {

	private final String url;

	private final Map<ZoneId, SessionFactory> factories = new HashMap<>();

	Database(String url) {
		this.url = url;
	}

	/**
	 * Return a Hibernate that was started in the JVM's current zone.
	 */
	SessionFactory hibernate() {
		return this.factories.computeIfAbsent(ZoneId.systemDefault(),
				(key) -> configuration().addAnnotatedClasses(Item.Written.class, Item.Generated.class)
					.buildSessionFactory());
	}

	Configuration configuration() {
		return new Configuration().setProperty("jakarta.persistence.jdbc.url", this.url)
			.setProperty("hibernate.allow_update_outside_transaction", true)
			.setProperty("hibernate.query.plan_cache_max_size", 64);
	}

	boolean isPostgreSql() {
		return this.url.startsWith("jdbc:postgresql:");
	}

	/**
	 * Connect in the JVM's current zone.
	 */
	Connection connect() throws SQLException {
		Connection connection = DriverManager.getConnection(this.url);
		connection.setAutoCommit(false);
		return connection;
	}

	/**
	 * Decimals of more than 15 digits are declared as our dialect declares them.
	 */
	String declaration(Column column) {
		return (column.type() == Type.DECIMAL && column.size() > 15 && !isPostgreSql())
				? "decimal_text(" + column.size() + "," + column.scale() + ")" : column.declaration();
	}

	@Override
	public void close() {
		this.factories.values().forEach(SessionFactory::close);
	}

}
