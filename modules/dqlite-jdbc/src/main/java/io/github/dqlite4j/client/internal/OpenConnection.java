package io.github.dqlite4j.client.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * A connection that has opened a database on the leader. The client chooses its name and
 * its statement, so both may contain any character.
 *
 * @param node the address of the node that serves it
 * @param id its number, which only means something to that node
 * @param client the name that the client has given, or empty
 * @param address where it comes from, or empty
 * @param database the database
 * @param age the time since it was opened
 * @param state what it does, such as {@code idle in transaction}
 * @param stateAge for how long it has done that
 * @param lock {@code none}, {@code read}, {@code rows} or {@code write}
 * @param lockAge for how long it has held that lock
 * @param statement the beginning of the current or last statement, without its values
 * @param waiters how many statements wait for it, or -1 if the node does not tell
 */
public record OpenConnection(String node, long id, String client, String address, String database, Duration age,
		String state, Duration stateAge, String lock, Duration lockAge, String statement, long waiters) {

	/**
	 * Decode the list of a node.
	 * @param node the address of the node
	 * @param batch its response
	 * @return the connections in the order of their numbers
	 * @throws ProtocolException if the response is malformed
	 */
	public static List<OpenConnection> read(String node, RowBatch batch) throws ProtocolException {
		List<OpenConnection> connections = new ArrayList<>();
		NamedRows row = new NamedRows(batch);
		while (row.next()) {
			connections.add(new OpenConnection(node, row.number("id"), row.text("client"), row.text("address"),
					row.text("database"), Duration.ofMillis(row.number("age_ms")), row.text("state"),
					Duration.ofMillis(row.number("state_ms")), row.text("lock"),
					Duration.ofMillis(row.number("lock_ms")), row.text("statement"),
					batch.columnNames().contains("waiters") ? row.number("waiters") : -1));
		}
		connections.sort(Comparator.comparingLong(OpenConnection::id));
		return List.copyOf(connections);
	}

	/**
	 * Return whether this connection holds the write lock of its database, or row locks.
	 */
	public boolean holdsWriteLock() {
		return this.lock.equals("write") || holdsRows();
	}

	/**
	 * Return whether this connection holds only row locks.
	 */
	public boolean holdsRows() {
		return this.lock.equals("rows");
	}

	/**
	 * Return the age of the lock with which this connection is in the way of writers, or
	 * zero. Those who wait for a running statement of a holder of rows get their turn
	 * after it.
	 */
	public Duration blockingAge() {
		if (!mayBlockOthers()) {
			return Duration.ZERO;
		}
		return (holdsRows() && isRunning()) ? this.stateAge : this.lockAge;
	}

	/**
	 * Return whether this holder is in the way of every writer, or of one that waits now.
	 */
	public boolean mayBlockOthers() {
		return this.lock.equals("write") || this.waiters > 0;
	}

	/**
	 * Return whether this is the connection from a local address. A proxy changes the
	 * address, but not the name.
	 */
	public boolean comesFrom(String localAddress) {
		return this.client.endsWith(", " + localAddress) || this.address.equals(localAddress);
	}

	/**
	 * Return whether the node runs a statement or a commit for this connection, or will
	 * as soon as another one has ended.
	 */
	boolean isRunning() {
		return this.state.equals("running") || this.state.equals("committing")
				|| this.state.equals("waiting for its turn");
	}

	/**
	 * Return whether this connection waits for the write lock.
	 */
	public boolean waitsForLock() {
		return this.state.equals("waiting for lock");
	}

}
