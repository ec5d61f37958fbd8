package io.github.dqlite4j.flyway;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;

import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.jspecify.annotations.Nullable;

/**
 * The connection of Flyway in one of its two roles.
 */
final class SharedConnection implements InvocationHandler {

	private final Connection target;

	private final Interceptor interceptor;

	private SharedConnection(Connection target, Interceptor interceptor) {
		this.target = target;
		this.interceptor = interceptor;
	}

	/**
	 * Return the connection for Flyway's own work.
	 */
	static Connection forMigrations(Connection target, MigrationConnection transactions) {
		return proxy(target, transactions);
	}

	/**
	 * Return the connection for callbacks. Closing it does not close the target. If the
	 * target is in a transaction, this transaction continues, although Flyway begins and
	 * commits one whenever it closes a connection.
	 */
	static Connection forCallbacks(Connection target) {
		boolean inTransaction;
		try {
			inTransaction = !target.getAutoCommit();
		}
		catch (SQLException ex) {
			throw new FlywaySqlException("Unable to check whether the connection is in a transaction", ex);
		}
		return proxy(target, (method, arguments) -> switch (method) {
			case "close" -> true;
			case "setAutoCommit", "commit" -> inTransaction;
			default -> false;
		});
	}

	/**
	 * Return what intercepts a connection, or {@code null} if it is not one of ours.
	 */
	static @Nullable Interceptor interceptorOf(Connection connection) {
		return (Proxy.isProxyClass(connection.getClass())
				&& Proxy.getInvocationHandler(connection) instanceof SharedConnection shared) ? shared.interceptor
						: null;
	}

	/**
	 * Return what intercepts the transactions of a connection in either role, or
	 * {@code null} if it is not one of ours.
	 */
	static @Nullable MigrationConnection transactionsOf(Connection connection) {
		if (Proxy.isProxyClass(connection.getClass())
				&& Proxy.getInvocationHandler(connection) instanceof SharedConnection shared) {
			return (shared.interceptor instanceof MigrationConnection transactions) ? transactions
					: transactionsOf(shared.target);
		}
		return null;
	}

	private static Connection proxy(Connection target, Interceptor interceptor) {
		return (Connection) Proxy.newProxyInstance(SharedConnection.class.getClassLoader(),
				new Class<?>[] { Connection.class }, new SharedConnection(target, interceptor));
	}

	@Override
	public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
		if (method.getName().equals("equals") && arguments != null) {
			return proxy == arguments[0];
		}
		if (this.interceptor.intercept(method.getName(), arguments)) {
			return null;
		}
		try {
			return method.invoke(this.target, arguments);
		}
		catch (InvocationTargetException ex) {
			throw ex.getTargetException();
		}
	}

	/**
	 * Intercepts calls of the connection.
	 */
	interface Interceptor {

		/**
		 * Handle a call.
		 * @return {@code true} to not call the target
		 */
		boolean intercept(String method, Object @Nullable [] arguments) throws SQLException;

	}

}
