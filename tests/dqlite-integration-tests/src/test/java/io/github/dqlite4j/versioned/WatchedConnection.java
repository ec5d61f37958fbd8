package io.github.dqlite4j.versioned;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

import org.jspecify.annotations.Nullable;

/**
 * A connection that notifies an observer before each statement.
 * 
 * @param target the connection or one of its statements
 * @param observer the observer
 */
record WatchedConnection(Object target, Observer observer) implements InvocationHandler {

	static Connection watch(Connection connection, Observer observer) {
		return proxy(Connection.class, connection, observer);
	}

	private static <T> T proxy(Class<T> type, Object target, Observer observer) {
		return type.cast(Proxy.newProxyInstance(WatchedConnection.class.getClassLoader(), new Class<?>[] { type },
				new WatchedConnection(target, observer)));
	}

	@Override
	public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
		if (method.getName().startsWith("execute")) {
			this.observer.before((arguments != null) ? String.valueOf(arguments[0]) : "");
		}
		try {
			Object result = method.invoke(this.target, arguments);
			return switch (method.getName()) {
				case "createStatement" -> proxy(Statement.class, result, this.observer);
				case "prepareStatement" -> proxy(PreparedStatement.class, result, this.observer);
				default -> result;
			};
		}
		catch (InvocationTargetException ex) {
			throw ex.getCause();
		}
	}

	/**
	 * Observes statements.
	 */
	@FunctionalInterface
	interface Observer {

		/**
		 * Called before a statement is executed.
		 * @param sql the statement, empty if it was prepared
		 * @throws SQLException to make it fail
		 */
		void before(String sql) throws SQLException;

	}

}
