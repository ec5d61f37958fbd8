package io.github.dqlite4j.spring.internal.versions;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.versions.Versions;

import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Returns connections of the pool, or new connections to the version of the data that is
 * selected for the current thread.
 */
public final class VersionedDataSource extends DelegatingDataSource {

	/**
	 * Wrap the data source of the application.
	 */
	public VersionedDataSource(DataSource pool) {
		super(pool);
	}

	/**
	 * Return a connection with the settings of the pool.
	 */
	@Override
	public Connection getConnection() throws SQLException {
		DataVersion version = SelectedVersion.current();
		if (version == null) {
			return super.getConnection();
		}
		try (Connection connection = super.getConnection()) {
			Connection versioned = connection.unwrap(Versions.class).connect(version.branch(), version.at());
			versioned.setTransactionIsolation(connection.getTransactionIsolation());
			versioned.setAutoCommit(connection.getAutoCommit());
			return versioned;
		}
	}

}
