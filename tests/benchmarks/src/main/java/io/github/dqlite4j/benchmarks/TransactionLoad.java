package io.github.dqlite4j.benchmarks;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * Clients that commit transactions on new tables, each with its own connection.
 */
final class TransactionLoad implements Load {

	private final Transaction transaction;

	private final Connection checker;

	private final List<Connection> connections = new ArrayList<>();

	private final AtomicInteger count = new AtomicInteger();

	private final LongAdder amount = new LongAdder();

	TransactionLoad(Transaction transaction, TransactionWorkload workload, Servers servers, int processes)
			throws SQLException {
		this.transaction = transaction;
		this.checker = Servers.connect(servers.url(Route.DIRECT, 0));
		this.transaction.createTables(this.checker);
		for (int client = 0; client < workload.clients(); client++) {
			Connection connection = Servers.connect(servers.url(workload.route(), client % processes));
			connection.setAutoCommit(false);
			this.connections.add(connection);
		}
	}

	@Override
	public void operate(int client) throws SQLException {
		Connection connection = this.connections.get(client);
		try {
			this.amount.add(this.transaction.execute(connection, this.count.incrementAndGet()));
			connection.commit();
		}
		catch (SQLException | RuntimeException ex) {
			// or the other clients would wait for its locks
			connection.close();
			throw ex;
		}
	}

	@Override
	public void verify() throws SQLException {
		this.transaction.totals().verify(this.checker, this.count.get(), this.amount.sum());
	}

	@Override
	public void close() throws SQLException {
		for (Connection connection : this.connections) {
			connection.close();
		}
		this.checker.close();
	}

}
