package io.github.dqlite4j.jdbc;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.hook.OtherClients;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The other clients of a database, according to the list of the leader.
 *
 * @param cluster the cluster and the database
 * @param ownName the name under which the leader lists the asking connection; empty if it
 * has no session
 */
record ListedClients(Cluster cluster, String ownName) implements OtherClients {

	private static final Logger logger = LoggerFactory.getLogger(ListedClients.class);

	private static final Duration PAUSE = Duration.ofMinutes(1);

	@Override
	public boolean isWriterWorking() {
		return isWorking(OpenConnection::holdsWriteLock);
	}

	@Override
	public boolean isWorking(String name) {
		// the leader cuts a long name short, and a client may have given none
		return isWorking((open) -> open.client().contains("process ") && name.startsWith(open.client()));
	}

	private boolean isWorking(Predicate<OpenConnection> which) {
		String database = this.cluster.options().database().toString();
		Predicate<OpenConnection> other = (open) -> open.database().equals(database)
				&& !open.client().equals(this.ownName);
		try {
			return new ClusterAdministration(this.cluster, this.cluster.options().leaderTimeout()).leaderReport()
				.filter((leader) -> leader.isWorking(other.and(which), PAUSE))
				.isPresent();
		}
		catch (IOException | EngineException ex) {
			logger.debug("The leader does not tell what its clients do: {}", ex.getMessage());
			return false;
		}
	}

}
