package io.github.dqlite4j.versions.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.ConnectionExtension;

/**
 * Opens connections whose URL contains {@code versions=true}.
 */
public final class VersionsExtension implements ConnectionExtension {

	@Override
	public Connection connect(ConnectionOptions options, Databases databases) throws SQLException {
		return VersionedConnection.open(databases, options.withoutDataVersion(),
				Objects.requireNonNull(options.dataVersion()));
	}

}
