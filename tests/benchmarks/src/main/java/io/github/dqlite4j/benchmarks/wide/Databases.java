package io.github.dqlite4j.benchmarks.wide;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.github.dqlite4j.benchmarks.Side;
import io.github.dqlite4j.benchmarks.wide.data.Schema;
import io.github.dqlite4j.testing.Sql;

/**
 * One schema at one size, as a database of each side with its client.
 */
final class Databases implements AutoCloseable {

	private static final Duration LONGEST_WAIT = Duration.ofSeconds(90);

	private static final Duration POLL = Duration.ofMillis(200);

	private final Schema schema;

	private final int size;

	private final String name;

	private final List<Client> clients;

	/**
	 * Create and fill the databases. Only PostgreSQL is told to gather statistics.
	 */
	Databases(List<Side> sides, Schema schema, int size) throws InterruptedException, ExecutionException {
		this.schema = schema;
		this.size = size;
		this.name = schema.name().toLowerCase(Locale.ROOT) + "_" + size;
		this.clients = sides.stream().map((side) -> new Client(side, this.name)).toList();
		List<Callable<Client>> loads = new ArrayList<>();
		this.clients.forEach((client) -> loads.add(() -> load(client)));
		try (ExecutorService threads = Executors.newCachedThreadPool()) {
			for (Future<Client> load : threads.invokeAll(loads)) {
				load.get();
			}
		}
	}

	private Client load(Client client) throws SQLException {
		Side side = client.side();
		side.create(this.name);
		try (Connection connection = side.connect(this.name)) {
			this.schema.load(connection, this.size);
			if (side.isPostgresql()) {
				Sql.execute(connection, "vacuum analyze", "checkpoint",
						"alter database " + this.name + " set statement_timeout = " + Client.TIMEOUT.toMillis());
			}
		}
		// a node only keeps the statistics of an open database
		client.open(Kind.Api.JDBC);
		return client;
	}

	/**
	 * Wait until the nodes have gathered their statistics, and both sides are idle.
	 */
	void awaitSettled() throws SQLException, InterruptedException {
		long start = System.nanoTime();
		for (Client client : this.clients) {
			while (!client.side().isPostgresql() && !this.schema.hasStatistics(client.jdbc().connection(), this.size)) {
				if (System.nanoTime() - start > LONGEST_WAIT.toNanos()) {
					throw new IllegalStateException("The database " + this.name + " has no statistics after "
							+ LONGEST_WAIT.toSeconds() + " s");
				}
				Thread.sleep(POLL);
			}
			client.side().awaitQuiet();
		}
	}

	Race race(Kind kind) {
		return new Race(kind, this.clients, (number) -> new Draw(this.schema, this.size, kind.name(), number));
	}

	@Override
	public void close() throws SQLException {
		for (Client client : this.clients) {
			client.close();
		}
	}

}
