package io.github.dqlite4j.flyway;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

/**
 * A connection pool that doesn't check or reset returned connections.
 * 
 * @param database the database
 * @param connections all connections that were requested
 */
record PooledConnections(TestDatabase database, List<Connection> connections) {

	PooledConnections(TestDatabase database) {
		this(database, new ArrayList<>());
	}

	DataSource dataSource() {
		return proxy(DataSource.class, (name) -> {
			Connection connection = this.database.connect();
			this.connections.add(connection);
			return proxy(Connection.class, (call) -> null, connection, "close");
		}, this, "getConnection");
	}

	void close() throws SQLException {
		for (Connection connection : this.connections) {
			connection.close();
		}
	}

	/**
	 * Return a proxy that replaces one method.
	 */
	private static <T> T proxy(Class<T> type, Replacement instead, Object target, String name) {
		return type
			.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, arguments) -> {
				if (method.getName().equals(name)) {
					return instead.run(name);
				}
				try {
					return method.invoke(target, arguments);
				}
				catch (InvocationTargetException ex) {
					throw ex.getCause();
				}
			}));
	}

	@FunctionalInterface
	private interface Replacement {

		Object run(String name) throws Exception;

	}

}
