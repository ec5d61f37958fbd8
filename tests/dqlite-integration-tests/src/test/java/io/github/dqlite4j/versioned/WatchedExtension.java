package io.github.dqlite4j.versioned;

import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.ConnectionExtension;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.versions.sql.VersionsExtension;

/**
 * Opens connections with versions, and notifies an observer of their statements.
 */
public final class WatchedExtension implements ConnectionExtension {

	private static volatile WatchedConnection.Observer observer = (sql) -> {
	};

	/**
	 * Set the observer.
	 */
	static void observe(WatchedConnection.Observer next) {
		observer = next;
	}

	@Override
	public Connection connect(ConnectionOptions options, Databases databases) throws SQLException {
		return new VersionsExtension().connect(options, new Databases() {

			@Override
			public Connection open(String name) throws SQLException {
				return WatchedConnection.watch(databases.open(name),
						(sql) -> observer.before(sql.replace(SqlParser.asStored(""), "").strip()));
			}

			@Override
			public void copy(String source, String target) throws SQLException {
				databases.copy(source, target);
			}

		});
	}

}
