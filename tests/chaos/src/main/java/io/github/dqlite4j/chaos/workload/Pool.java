package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.internal.FailoverCounts;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteUrl;

/**
 * The pool of an application. As with the starter, the holder of a write lock borrows
 * from a spare pool, because all other connections may be waiting for that lock.
 */
final class Pool implements AutoCloseable {

	private final HikariDataSource main;

	private final HikariDataSource spare = new HikariDataSource();

	/** The driver would forget its counts while the pool has no connection. */
	private final Cluster cluster;

	Pool(HikariDataSource main) {
		Properties properties = new Properties();
		properties.putAll(main.getDataSourceProperties());
		properties.setProperty("password", main.getPassword());
		this.cluster = Cluster.shared(DqliteUrl.parse(main.getJdbcUrl(), properties));
		this.main = main;
		main.copyStateTo(this.spare);
		this.spare.setMinimumIdle(0);
	}

	/**
	 * Borrow a connection.
	 * @param isSpare whether to use the spare pool even without the write lock
	 */
	Connection getConnection(boolean isSpare) throws SQLException {
		return (isSpare || DqliteDataSource.currentThreadHoldsWriteLock() ? this.spare : this.main).getConnection();
	}

	FailoverCounts failovers() {
		return this.cluster.failovers();
	}

	@Override
	public void close() {
		this.main.close();
		this.spare.close();
	}

}
