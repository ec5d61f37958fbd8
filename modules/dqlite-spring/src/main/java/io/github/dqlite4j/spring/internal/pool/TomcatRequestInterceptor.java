package io.github.dqlite4j.spring.internal.pool;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.SqlState;
import org.apache.tomcat.jdbc.pool.ConnectionPool;
import org.apache.tomcat.jdbc.pool.JdbcInterceptor;
import org.apache.tomcat.jdbc.pool.PoolConfiguration;
import org.apache.tomcat.jdbc.pool.PooledConnection;
import org.apache.tomcat.jdbc.pool.interceptor.ConnectionState;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a connection of Tomcat JDBC when it is lent and returned. The pool creates it by
 * its name, as the first of its interceptors.
 */
public final class TomcatRequestInterceptor extends JdbcInterceptor {

	private static final Logger logger = LoggerFactory.getLogger(TomcatRequestInterceptor.class);

	private @Nullable PooledConnection borrowed;

	@Override
	public void reset(@Nullable ConnectionPool pool, @Nullable PooledConnection pooled) {
		this.borrowed = pooled;
		Connection connection = (pooled != null) ? pooled.getConnection() : null;
		try {
			if (connection != null) {
				connection.beginRequest();
			}
		}
		catch (SQLException ex) {
			logger.debug("The pool lends a closed connection", ex);
		}
	}

	@Override
	public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
		PooledConnection pooled = this.borrowed;
		if (pooled == null || !compare(CLOSE_VAL, method)) {
			return super.invoke(proxy, method, arguments);
		}
		this.borrowed = null;
		SQLException failure = endRequest(pooled);
		Object result = super.invoke(proxy, method, arguments);
		if (failure != null) {
			throw failure;
		}
		return result;
	}

	/**
	 * End the request, and return the failure that the borrower must know of, if any.
	 */
	private @Nullable SQLException endRequest(PooledConnection pooled) {
		Connection connection = pooled.getConnection();
		if (connection == null) {
			return null;
		}
		SQLException failure = null;
		try {
			if (commitsOnReturn(pooled.getPoolProperties()) && !connection.getAutoCommit()) {
				connection.commit();
			}
			connection.endRequest();
		}
		catch (SQLException ex) {
			logger.warn("Could not end the transaction of a returned connection, which is closed", ex);
			pooled.setDiscarded(true);
			failure = SqlState.SERIALIZATION_FAILURE.equals(ex.getSQLState()) ? ex : null;
		}
		for (JdbcInterceptor next = getNext(); next != null; next = next.getNext()) {
			if (next instanceof ConnectionState cache) {
				// forgets the borrower's settings
				cache.disconnected(null, pooled, false);
			}
		}
		return failure;
	}

	private static boolean commitsOnReturn(PoolConfiguration pool) {
		return pool.getCommitOnReturn() && !pool.getRollbackOnReturn()
				&& Boolean.FALSE.equals(pool.getDefaultAutoCommit());
	}

}
