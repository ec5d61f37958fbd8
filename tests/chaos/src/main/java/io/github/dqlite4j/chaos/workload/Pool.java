package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.SQLException;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.jdbc.DqliteDataSource;

/**
 * The pool of an application. As with the starter, the holder of a write lock borrows
 * from a spare pool, because all other connections may be waiting for that lock.
 */
final class Pool implements AutoCloseable {

	private final HikariDataSource main;

	private final HikariDataSource spare = new HikariDataSource();

	Pool(HikariDataSource main) {
		this.main = main;
		main.copyStateTo(this.spare);
		this.spare.setMinimumIdle(0);
	}

	Connection getConnection() throws SQLException {
		return (DqliteDataSource.currentThreadHoldsWriteLock() ? this.spare : this.main).getConnection();
	}

	@Override
	public void close() {
		this.main.close();
		this.spare.close();
	}

}
