package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.internal.pool.DelegatingDriver;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC driver with the options that a URL does not contain, such as an SSL bundle.
 * Boot only accepts a URL and the name of a driver for a migration tool.
 */
final class MigrationDriver extends DelegatingDriver {

	private static final List<ConnectionOptions> known = new CopyOnWriteArrayList<>();

	MigrationDriver() {
		super(new DqliteDriver());
	}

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
		return super.connect(url, info);
	}

}
