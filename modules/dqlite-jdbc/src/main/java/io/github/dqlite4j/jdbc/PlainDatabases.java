package io.github.dqlite4j.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.DatabaseName;

/**
 * The databases of a cluster, without an extension.
 *
 * @param options the options of all connections
 */
record PlainDatabases(ConnectionOptions options) implements ConnectionExtension.Databases {

	private static final int UNKNOWN_REQUEST = 1005;

	private static final Duration COPY_TIMEOUT = Duration.ofMinutes(1);

	@Override
	public DqliteConnection open(String name) throws SQLException {
		DqliteConnection connection = DqliteConnection.open(this.options.toBuilder().database(name).build());
		connection.runner().errors().countOnlyHooked();
		connection.runner().belongsToVersions();
		return connection;
	}

	@Override
	public Connection openAlone(String name) throws SQLException {
		DqliteConnection connection = open(name);
		connection.executor().transaction().forbidNesting();
		return connection;
	}

	@Override
	public void copy(String source, String target) throws SQLException {
		try {
			new ClusterAdministration(Cluster.shared(this.options), COPY_TIMEOUT).copy(new DatabaseName(source),
					new DatabaseName(target));
		}
		catch (EngineException ex) {
			if (ex.code() == UNKNOWN_REQUEST) {
				throw SqlExceptions.state(
						"The branch can't be created, because a node runs an engine that can't copy "
								+ "databases: run the current dqlite-node with its bundled engine everywhere",
						SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
			}
			throw ex.kind().endsSession() ? lost(source, ex) : SqlExceptions.refused(ex, this.options.busyTimeout());
		}
		catch (IOException ex) {
			throw lost(source, ex);
		}
	}

	private static SQLException lost(String source, Exception cause) {
		return SqlExceptions.connectionLost("The copy of database '" + source + "' was interrupted and can be repeated",
				cause);
	}

}
