package io.github.dqlite4j.benchmarks;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients that save rows and go on after errors. Like a pool, they replace a connection
 * that is no longer valid.
 */
final class FailoverLoad implements AutoCloseable {

	private static final String IN_DOUBT = "08007";

	private final List<String> urls;

	private final Connection[] connections;

	private final AtomicInteger ids = new AtomicInteger();

	private final Queue<Commits.Commit> commits = new ConcurrentLinkedQueue<>();

	private final Outcomes outcomes = new Outcomes();

	/**
	 * Create the table and connect.
	 * @param urls the URL of each client
	 */
	FailoverLoad(List<String> urls) throws SQLException {
		this.urls = urls;
		this.connections = new Connection[urls.size()];
		try (Connection connection = Servers.connect(urls.get(0))) {
			Transaction.SAVE.createTables(connection);
		}
		for (int client = 0; client < urls.size(); client++) {
			connect(client);
		}
	}

	private void connect(int client) throws SQLException {
		this.connections[client] = Servers.connect(this.urls.get(client));
		this.connections[client].setAutoCommit(false);
	}

	/**
	 * Try one transaction. Each client calls this with a thread of its own.
	 * @throws SQLException if the client can't connect again
	 */
	void save(int client) throws SQLException {
		Connection connection = this.connections[client];
		int id = this.ids.incrementAndGet();
		try {
			Transaction.SAVE.execute(connection, id);
			long called = System.nanoTime();
			connection.commit();
			this.commits.add(new Commits.Commit(called, System.nanoTime()));
			this.outcomes.acknowledged(id);
		}
		catch (SQLException ex) {
			if (IN_DOUBT.equals(ex.getSQLState())) {
				this.outcomes.inDoubt(id);
			}
			else {
				this.outcomes.failed(id);
			}
			if (!rollBack(connection)) {
				connection.close();
				connect(client);
			}
		}
	}

	private static boolean rollBack(Connection connection) {
		try {
			connection.rollback();
			return connection.isValid(0);
		}
		catch (SQLException ex) {
			return false;
		}
	}

	/**
	 * Return the commits since {@link #forgetCommits()}.
	 */
	Commits commits() {
		return new Commits(List.copyOf(this.commits));
	}

	void forgetCommits() {
		this.commits.clear();
	}

	/**
	 * Compare the table with what the clients were told.
	 * @return what they were told
	 * @throws IllegalStateException if it is not true
	 */
	Outcomes verify() throws SQLException {
		List<Integer> stored = new ArrayList<>();
		try (Connection connection = Servers.connect(this.urls.get(0));
				Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery("SELECT id FROM person")) {
			while (rows.next()) {
				stored.add(rows.getInt(1));
			}
		}
		this.outcomes.verify(stored);
		return this.outcomes;
	}

	@Override
	public void close() throws SQLException {
		for (Connection connection : this.connections) {
			connection.close();
		}
	}

}
