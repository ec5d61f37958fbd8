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

	private final Map<String, SessionFactory> factories = new HashMap<>();

	Database(String url) {
		this.url = url;
	}

	private String url(boolean strict) {
		return this.url + ((strict && !isPostgreSql()) ? (this.url.contains("?") ? "&" : "?") + "strict=true" : "");
	}

	/**
	 * Return a Hibernate that was started in the JVM's current zone.
	 */
	SessionFactory hibernate(boolean strict) {
		return this.factories.computeIfAbsent(url(strict) + " " + ZoneId.systemDefault(),
				(key) -> configuration(strict).addAnnotatedClasses(Item.Written.class, Item.Generated.class)
					.buildSessionFactory());
	}

	Configuration configuration(boolean strict) {
		return new Configuration().setProperty("jakarta.persistence.jdbc.url", url(strict))
			.setProperty("hibernate.allow_update_outside_transaction", true)
			.setProperty("hibernate.query.plan_cache_max_size", 64);
	}

	boolean isPostgreSql() {
		return this.url.startsWith("jdbc:postgresql:");
	}

	/**
	 * Connect in the JVM's current zone.
	 */
	Connection connect(boolean strict) throws SQLException {
		Connection connection = DriverManager.getConnection(url(strict));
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
