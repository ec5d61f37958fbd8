package io.github.dqlite4j.spring.boot.autoconfigure.pool;

import java.sql.Driver;

import io.github.dqlite4j.jdbc.DqliteDriver;
import org.apache.commons.dbcp2.BasicDataSource;
import org.apache.commons.dbcp2.PoolableConnection;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.jspecify.annotations.Nullable;

/**
 * A pool of Apache Commons DBCP 2. It validates each connection when it is borrowed.
 * Connections in use can't be marked for eviction, and validation finds them later.
 *
 * @param pool the pool
 */
record DbcpConnectionPool(BasicDataSource pool) implements ConnectionPool {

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

}
