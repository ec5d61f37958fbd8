package io.github.dqlite4j.client.internal;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import io.github.dqlite4j.protocol.DatabaseName;

/**
 * What the leader reports about itself and its clients.
 *
 * @param id the identity of the leader
 * @param status its status
 * @param connections its connections to all databases
 */
public record LeaderReport(long id, NodeReport status, List<OpenConnection> connections) {

	private static final Duration STALLED = Duration.ofSeconds(10);

	/**
	 * Return the connection that holds the write lock of a database, or whose row locks
	 * there are most in the way.
	 * @param database the database
	 * @return the connection; empty if the lock is free
	 */
	public Optional<OpenConnection> writerOf(DatabaseName database) {
		return this.connections.stream()
			.filter((connection) -> connection.holdsWriteLock() && connection.database().equals(database.value()))
			.max(Comparator.comparing(OpenConnection::blockingAge));
	}

	/**
	 * Return whether one of some connections is working, and the leader can commit.
	 * @param which selects the connections
	 * @param pause how long a connection may pause between two statements
	 */
	public boolean isWorking(Predicate<OpenConnection> which, Duration pause) {
		return goesOn(which.and((open) -> open.isRunning() || open.stateAge().compareTo(pause) < 0));
	}

	/**
	 * Return whether the leader will answer the request of a connection by itself. It
	 * ends a wait for a lock when that has lasted too long.
	 */
	public boolean willAnswer(Predicate<OpenConnection> which) {
		return goesOn(which.and((open) -> open.isRunning() || open.waitsForLock()));
	}

	private boolean goesOn(Predicate<OpenConnection> busy) {
		return this.status.stalled().compareTo(STALLED) < 0 && this.connections.stream().anyMatch(busy);
	}

}
