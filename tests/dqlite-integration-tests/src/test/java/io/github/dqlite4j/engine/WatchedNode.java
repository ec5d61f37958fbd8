package io.github.dqlite4j.engine;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.client.net.NodeConnector;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;

/**
 * A new database on a node, with clients that bypass the driver, and the node's view of
 * them.
 */
final class WatchedNode {

	static final String DONE = "type 6";

	static final String ROWS = "type 7";

	static final String ENDLESS = "(WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)"
			+ " SELECT count(*) FROM n)";

	private static final AtomicInteger databases = new AtomicInteger();

	private final NodeProcess node;

	private final String database = "watched" + databases.incrementAndGet();

	WatchedNode(NodeProcess node) throws SQLException {
		this.node = node;
		Sql.execute(url(), "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, v)", "INSERT INTO t VALUES (1, 0)");
	}

	/**
	 * Return the start of a statement that has the numbers from 1 in the table n.
	 */
	static String numbers(int count) {
		return "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + count + ") ";
	}

	String url() {
		return "jdbc:dqlite://" + this.node.address() + "/" + this.database;
	}

	RawClient client(String name) throws IOException {
		return new RawClient(this.node.address()).introduce(name, false, -1).open(this.database);
	}

	long number(String query) throws SQLException {
		return Sql.number(url(), query);
	}

	NodeAddress address() {
		return NodeAddress.parse(this.node.address());
	}

	ClusterAdministration administration() {
		return new ClusterAdministration(List.of(address()), Awaiting.DEADLINE);
	}

	/**
	 * Return a value of the node's status.
	 */
	long status(String name) throws IOException, EngineException {
		return status(this.node, name);
	}

	static long status(NodeProcess node, String name) throws IOException, EngineException {
		Deadline deadline = Deadline.within(Awaiting.DEADLINE);
		try (NodeConnection connection = new NodeConnector(1 << 20, null, null)
			.connect(NodeAddress.parse(node.address()), deadline)) {
			RowBatch rows = connection.exchange(Request.status(), RowBatch.class, deadline);
			while (rows.next()) {
				if (rows.getText(0).equals(name)) {
					return rows.getLong(2);
				}
			}
		}
		throw new AssertionError("The status has no " + name);
	}

	List<OpenConnection> connections(String name) throws IOException, EngineException {
		return administration().connections(address())
			.stream()
			.filter((connection) -> connection.database().equals(this.database) && connection.client().equals(name))
			.toList();
	}

	Optional<OpenConnection> connection(String name) throws IOException, EngineException {
		return connections(name).stream().findFirst();
	}

	OpenConnection awaitState(String name, String state) throws IOException, EngineException {
		awaitState(name, state, Duration.ZERO);
		return connection(name).orElseThrow();
	}

	void awaitState(String name, String state, Duration age) {
		Awaiting.until(name + " is " + state,
				() -> connection(name).filter(
						(connection) -> connection.state().equals(state) && connection.stateAge().compareTo(age) >= 0)
					.isPresent());
	}

	/**
	 * Return whether a connection of the driver with this application name is in a state.
	 */
	boolean isInState(String application, String state) throws IOException, EngineException {
		return administration().connections(address())
			.stream()
			.anyMatch((connection) -> connection.database().equals(this.database)
					&& connection.client().startsWith(application + ",") && connection.state().equals(state));
	}

	void awaitGone(String name) {
		Awaiting.until(name + " has gone", () -> connections(name).isEmpty());
	}

	void awaitLog(String text) {
		this.node.awaitLog(text);
	}

}
