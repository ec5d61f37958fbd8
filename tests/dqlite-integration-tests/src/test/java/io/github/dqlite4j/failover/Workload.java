package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.testing.Awaiting;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Threads that write and read through a connection pool and record the outcome of each
 * write. Each write has a unique key, so that it can be compared with the table
 * afterwards.
 */
final class Workload implements AutoCloseable {

	private static final int THREADS = 8;

	private static final String OUTCOME_UNKNOWN = "08007";

	private final HikariDataSource pool = new HikariDataSource();

	private final ExecutorService executor = Executors.newFixedThreadPool(THREADS);

	private final List<Client> clients = new ArrayList<>();

	private final List<Future<?>> running = new ArrayList<>();

	private volatile boolean stopped;

	/**
	 * Create the table and start.
	 * @param url the JDBC URL
	 */
	Workload(String url) throws SQLException {
		this.pool.setJdbcUrl(url);
		this.pool.setMaximumPoolSize(THREADS);
		try (Connection connection = this.pool.getConnection(); Statement statement = connection.createStatement()) {
			statement.executeUpdate("CREATE TABLE entries (client INTEGER, attempt INTEGER, part INTEGER)");
		}
		for (int i = 0; i < THREADS; i++) {
			Client client = new Client(i);
			this.clients.add(client);
			this.running.add(this.executor.submit(client::run));
		}
		awaitProgress();
	}

	/**
	 * Wait until every thread has completed more writes.
	 */
	void awaitProgress() {
		awaitProgress(10);
	}

	/**
	 * Wait until every thread has completed one more write.
	 * @return the time in milliseconds
	 */
	long awaitService() {
		return awaitProgress(1);
	}

	private long awaitProgress(int writes) {
		long start = System.nanoTime();
		int[] enough = this.clients.stream().mapToInt((client) -> client.successes.get() + writes).toArray();
		for (Client client : this.clients) {
			Awaiting.until("client " + client.number + " continues; " + client,
					() -> this.running.get(client.number).isDone() || client.successes.get() >= enough[client.number]);
		}
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
	}

	/**
	 * Stop the threads and compare their records with the table.
	 */
	void stopAndVerify() throws Exception {
		this.stopped = true;
		for (Future<?> future : this.running) {
			future.get(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS);
		}
		Map<String, Integer> table = readTable();
		for (Client client : this.clients) {
			client.verify(table);
		}
		assertThat(table).as("unexpected rows").isEmpty();
	}

	private Map<String, Integer> readTable() throws SQLException {
		Map<String, Integer> counts = new HashMap<>();
		try (Connection connection = this.pool.getConnection();
				Statement statement = connection.createStatement();
				ResultSet rows = statement
					.executeQuery("SELECT client || '/' || attempt || '/' || part FROM entries")) {
			while (rows.next()) {
				counts.merge(rows.getString(1), 1, Integer::sum);
			}
		}
		return counts;
	}

	/**
	 * Return the number of writes by outcome.
	 */
	String summary() {
		Map<String, Integer> total = new HashMap<>();
		for (Client client : this.clients) {
			client.outcomes.forEach((attempt, outcome) -> total.merge(outcome.toString(), 1, Integer::sum));
		}
		return total.toString();
	}

	@Override
	public void close() {
		this.stopped = true;
		this.executor.shutdownNow();
		this.pool.close();
	}

	/**
	 * The outcome of a write as reported to the client.
	 */
	private enum Outcome {

		ACKNOWLEDGED, ROLLED_BACK, UNKNOWN

	}

	private final class Client {

		private final int number;

		private final Map<Integer, Outcome> outcomes = new HashMap<>();

		private final AtomicInteger successes = new AtomicInteger();

		Client(int number) {
			this.number = number;
		}

		private Void run() throws SQLException {
			for (int attempt = 0; !Workload.this.stopped; attempt++) {
				switch (attempt % 3) {
					case 0 -> add(attempt, writeSingleRow(attempt));
					case 1 -> add(attempt, writeInTransaction(attempt));
					default -> read();
				}
			}
			return null;
		}

		private void add(int attempt, Outcome outcome) {
			this.outcomes.put(attempt, outcome);
			if (outcome == Outcome.ACKNOWLEDGED) {
				this.successes.incrementAndGet();
			}
		}

		/**
		 * A single statement either succeeds or is in doubt. The driver repeats it if it
		 * was certainly not executed.
		 */
		private Outcome writeSingleRow(int attempt) throws SQLException {
			try (Connection connection = Workload.this.pool.getConnection()) {
				insert(connection, attempt, 0);
				return Outcome.ACKNOWLEDGED;
			}
			catch (SQLException ex) {
				if (OUTCOME_UNKNOWN.equals(ex.getSQLState())) {
					return Outcome.UNKNOWN;
				}
				throw new SQLException("The write " + this.number + "/" + attempt
						+ " neither succeeded nor is in doubt, but failed with " + ex.getSQLState() + ": "
						+ ex.getMessage(), ex);
			}
		}

		private Outcome writeInTransaction(int attempt) throws SQLException {
			try (Connection connection = Workload.this.pool.getConnection()) {
				connection.setAutoCommit(false);
				try {
					insert(connection, attempt, 0);
					insert(connection, attempt, 1);
					connection.commit();
					return Outcome.ACKNOWLEDGED;
				}
				catch (SQLException ex) {
					return transactionFailed(connection, attempt, ex);
				}
			}
		}

		private Outcome transactionFailed(Connection connection, int attempt, SQLException ex) throws SQLException {
			return switch (String.valueOf(ex.getSQLState())) {
				case OUTCOME_UNKNOWN -> Outcome.UNKNOWN;
				case "40001" -> {
					connection.rollback();
					yield Outcome.ROLLED_BACK;
				}
				// the pool has already closed this connection
				case "08006" -> Outcome.ROLLED_BACK;
				default -> throw new SQLException("The transaction " + this.number + "/" + attempt + " failed with "
						+ ex.getSQLState() + ": " + ex.getMessage(), ex);
			};
		}

		private void insert(Connection connection, int attempt, int part) throws SQLException {
			try (PreparedStatement insert = connection.prepareStatement("INSERT INTO entries VALUES (?, ?, ?)")) {
				insert.setInt(1, this.number);
				insert.setInt(2, attempt);
				insert.setInt(3, part);
				assertThat(insert.executeUpdate()).isOne();
			}
		}

		/**
		 * A read never fails, because the driver can always repeat it. It only sees
		 * complete transactions.
		 */
		private void read() throws SQLException {
			try (Connection connection = Workload.this.pool.getConnection();
					PreparedStatement query = connection
						.prepareStatement("SELECT count(*) FROM (SELECT attempt, count(*) "
								+ "AS parts FROM entries WHERE client = ? AND attempt % 3 = 1 GROUP BY attempt) "
								+ "WHERE parts <> 2")) {
				query.setInt(1, this.number);
				try (ResultSet rows = query.executeQuery()) {
					assertThat(rows.next()).isTrue();
					assertThat(rows.getInt(1)).as("incomplete transactions").isZero();
				}
			}
		}

		void verify(Map<String, Integer> table) {
			this.outcomes.forEach((attempt, outcome) -> {
				int parts = (attempt % 3 == 0) ? 1 : 2;
				int present = 0;
				for (int part = 0; part < parts; part++) {
					Integer count = table.remove(this.number + "/" + attempt + "/" + part);
					assertThat(count).as("%d/%d/%d is there once", this.number, attempt, part).isIn(null, 1);
					present += (count != null) ? 1 : 0;
				}
				String description = this.number + "/" + attempt + " " + outcome;
				switch (outcome) {
					case ACKNOWLEDGED -> assertThat(present).as(description).isEqualTo(parts);
					case ROLLED_BACK -> assertThat(present).as(description).isZero();
					case UNKNOWN -> assertThat(present).as(description).isIn(0, parts);
				}
			});
		}

		@Override
		public String toString() {
			return this.successes + " successes";
		}

	}

}
