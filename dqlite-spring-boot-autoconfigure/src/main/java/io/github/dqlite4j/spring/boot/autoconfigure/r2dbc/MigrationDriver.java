package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.jdbc.DqliteUrl;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC driver with the options that a URL does not contain, such as an SSL bundle.
 * Boot only accepts a URL and the name of a driver for a migration tool.
 */
final class MigrationDriver implements Driver {

	private static final List<ConnectionOptions> known = new CopyOnWriteArrayList<>();

	private final Driver driver = new DqliteDriver();

	static void add(ConnectionOptions options) {
		known.add(0, options);
	}

	static void remove(ConnectionOptions options) {
		known.remove(options);
	}

	@Override
	public @Nullable Connection connect(String url, @Nullable Properties info) throws SQLException {
		for (ConnectionOptions options : known) {
			if (DqliteUrl.format(options).equals(url)) {
				return new DqliteDataSource(options).getConnection();
			}
		}
		return this.driver.connect(url, info);
	}

	@Override
	public boolean acceptsURL(String url) throws SQLException {
		return this.driver.acceptsURL(url);
	}

	@Override
	public DriverPropertyInfo[] getPropertyInfo(String url, @Nullable Properties info) throws SQLException {
		return this.driver.getPropertyInfo(url, info);
	}

	@Override
	public int getMajorVersion() {
		return this.driver.getMajorVersion();
	}

	@Override
	public int getMinorVersion() {
		return this.driver.getMinorVersion();
	}

	@Override
	public boolean jdbcCompliant() {
		return this.driver.jdbcCompliant();
	}

	@Override
	public Logger getParentLogger() throws SQLFeatureNotSupportedException {
		return this.driver.getParentLogger();
	}

}
