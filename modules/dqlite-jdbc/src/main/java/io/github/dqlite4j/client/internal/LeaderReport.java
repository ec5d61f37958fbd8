package io.github.dqlite4j.client.internal;

import java.util.List;
import java.util.Optional;

import io.github.dqlite4j.protocol.DatabaseName;

/**
 * What the leader reports about itself and its clients.
 *
 * @param id the identity of the leader
 * @param status its status
 * @param connections its connections to all databases
 */
public record LeaderReport(long id, NodeReport status, List<OpenConnection> connections) {

	/**
	 * Return the connection that holds the write lock of a database.
	 * @param database the database
	 * @return the connection; empty if the lock is free
	 */
	public Optional<OpenConnection> writerOf(DatabaseName database) {
		return this.connections.stream()
			.filter((connection) -> connection.holdsWriteLock() && connection.database().equals(database.value()))
			.findFirst();
	}

}
