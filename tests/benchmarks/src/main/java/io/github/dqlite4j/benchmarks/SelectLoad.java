package io.github.dqlite4j.benchmarks;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import io.github.dqlite4j.testing.Sql;

/**
 * Clients that read a random row by its primary key, with auto-commit. Like Hibernate,
 * they prepare the statement anew each time.
 */
final class SelectLoad implements Load {

	private static final int ROWS = 20_000;

	private final List<Connection> connections = new ArrayList<>();

	SelectLoad(TransactionWorkload workload, Servers servers, int processes) throws SQLException {
		for (int client = 0; client < workload.clients(); client++) {
			this.connections.add(Servers.connect(servers.url(workload.route(), client % processes)));
		}
		Sql.execute(this.connections.get(0), "DROP TABLE IF EXISTS item", "DROP TABLE IF EXISTS sale");
		Database.create(servers.url(Route.DIRECT, 0), ROWS).close();
	}

	@Override
	public void operate(int client) throws SQLException {
		int id = 1 + ThreadLocalRandom.current().nextInt(ROWS);
		try (PreparedStatement select = this.connections.get(client).prepareStatement(Database.SELECT)) {
			select.setInt(1, id);
			try (ResultSet item = select.executeQuery()) {
				if (!item.next() || item.getInt(1) != id % 1000 || item.getString(2).isEmpty()) {
					throw new IllegalStateException("The item " + id + " is missing or wrong");
				}
			}
		}
	}

	@Override
	public void verify() {
		// nothing is written, and each operation has checked its row
	}

	@Override
	public void close() throws SQLException {
		for (Connection connection : this.connections) {
			connection.close();
		}
	}

}
