package io.github.dqlite4j.spring.internal.pool;

import java.sql.Driver;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.DqliteDriver;
import org.apache.commons.dbcp2.BasicDataSource;
import org.apache.commons.dbcp2.ConnectionFactory;
import org.apache.commons.dbcp2.PoolableConnection;
import org.apache.commons.dbcp2.PoolableConnectionFactory;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;

/**
 * A pool of Apache Commons DBCP 2. It validates each connection when it is borrowed.
 * Connections in use can't be marked for eviction, and validation finds them later.
 *
 * @param pool the pool
 */
record DbcpConnectionPool(BasicDataSource pool) implements ConnectionPool.Bounded {

	static @Nullable ConnectionPool of(Object bean) {
		return (bean instanceof BasicDataSource pool) ? new DbcpConnectionPool(pool) : null;
	}

	@Override
	public @Nullable String url() {
		return this.pool.getUrl();
	}

	@Override
	public void validateOnBorrow() {
		// DBCP validates by default
	}

	/**
	 * Sets a driver, which receives the connection properties of the pool.
	 */
	@Override
	public void connectBy(HiddenOptions options) {
		if (this.pool.getDriver() == null) {
			this.pool.setDriver(new HiddenOptionsDriver(options));
		}
	}

	/**
	 * The pool must not remember settings, because it does not see them being undone.
	 */
	@Override
	public void resetOnReturn() {
		Driver driver = this.pool.getDriver();
		this.pool.setDriver(new DbcpDriver((driver != null) ? driver : new DqliteDriver(), this.pool));
		this.pool.setCacheState(false);
	}

	@Override
	public void evict() {
		GenericObjectPool<PoolableConnection> connections = this.pool.getConnectionPool();
		if (connections != null) {
			connections.clear();
		}
	}

	@Override
	public boolean isSubclassed() {
		return this.pool.getClass() != BasicDataSource.class;
	}

	@Override
	public boolean hasInitSql() {
		return !this.pool.getConnectionInitSqls().isEmpty();
	}

	@Override
	public void close() throws SQLException {
		this.pool.close();
	}

	@Override
	public int active() {
		return this.pool.getNumActive();
	}

	@Override
	public int maxSize() {
		return (this.pool.getMaxTotal() >= 0) ? this.pool.getMaxTotal() : Integer.MAX_VALUE;
	}

	/**
	 * The connection properties have no getter, so both pools share the factory that has
	 * them.
	 */
	@Override
	public Bounded copy(CopySettings settings) throws SQLException {
		if (this.pool.getConnectionPool() == null) {
			this.pool.start();
		}
		PoolableConnectionFactory factory = (PoolableConnectionFactory) this.pool.getConnectionPool().getFactory();
		BasicDataSource copy = new BasicDataSource() {

			@Override
			protected ConnectionFactory createConnectionFactory() {
				return factory.getConnectionFactory();
			}

		};
		BeanUtils.copyProperties(this.pool, copy, "connectionPool", "jmxName", "loginTimeout", "logWriter",
				"abandonedLogWriter");
		copy.setConnectionInitSqls(this.pool.getConnectionInitSqls());
		copy.setMaxTotal(settings.maxSize());
		if (copy.getMaxWaitDuration().isNegative()) {
			copy.setMaxWait(settings.longestWait());
		}
		if (!settings.keepsIdle()) {
			copy.setInitialSize(0);
			copy.setMinIdle(0);
		}
		return new DbcpConnectionPool(copy);
	}

}
