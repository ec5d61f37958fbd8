package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import com.zaxxer.hikari.HikariDataSource;

/**
 * Threads that write through one connection pool, alternating between single statements
 * and transactions of two. Each row has a unique key.
 */
final class Writers {

	static final String TABLE = "CREATE TABLE IF NOT EXISTS entries (writer TEXT, number INTEGER, PRIMARY KEY (writer, number))";

	private static final String INSERT = "INSERT INTO entries (writer, number) VALUES (?, ?)";

	private final String url;

	private final String name;

	private final int threads;

	/**
	 * Create writers.
	 * @param url the JDBC URL
	 * @param name the name of these writers, unique among all processes
	 * @param threads the number of threads, each with its own connection
	 */
	Writers(String url, String name, int threads) {
		this.url = url;
		this.name = name;
		this.threads = threads;
	}

	/**
	 * Start the threads and wait for them.
	 * @param rows the number of rows for each thread
	 * @return the duration of the writes
	 */
	Durations run(int rows) throws InterruptedException, SQLException {
		ExecutorService executor = Executors.newFixedThreadPool(this.threads);
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(this.url);
			pool.setMaximumPoolSize(this.threads);
			try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
				statement.executeUpdate(TABLE);
			}
			fill(pool);
			List<Callable<List<Long>>> tasks = new ArrayList<>();
			for (int i = 0; i < this.threads; i++) {
				String writer = this.name + "-" + i;
				tasks.add(() -> write(pool, writer, rows));
			}
			List<Long> nanos = new ArrayList<>();
			long began = System.currentTimeMillis();
			for (Future<List<Long>> future : executor.invokeAll(tasks)) {
				nanos.addAll(future.get());
			}
			return Durations.of(nanos, began, System.currentTimeMillis());
		}
		catch (ExecutionException ex) {
			throw new SQLException("A writer failed: " + ex.getCause(), ex.getCause());
		}
		finally {
			executor.shutdownNow();
		}
	}

	/**
	 * Open all connections, so that this is not measured.
	 */
	private void fill(HikariDataSource pool) throws SQLException {
		List<Connection> all = new ArrayList<>();
		for (int i = 0; i < this.threads; i++) {
			all.add(pool.getConnection());
		}
		for (Connection connection : all) {
			connection.close();
		}
	}

	private static List<Long> write(HikariDataSource pool, String writer, int rows) throws SQLException {
		List<Long> nanos = new ArrayList<>();
		int number = 0;
		while (number < rows) {
			int count = (nanos.size() % 2 == 0 || number + 2 > rows) ? 1 : 2;
			long start = System.nanoTime();
			try (Connection connection = pool.getConnection()) {
				connection.setAutoCommit(count == 1);
				try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
					for (int i = 0; i < count; i++) {
						insert.setString(1, writer);
						insert.setInt(2, number++);
						insert.executeUpdate();
					}
				}
				if (count > 1) {
					connection.commit();
				}
			}
			nanos.add(System.nanoTime() - start);
		}
		return nanos;
	}

	/**
	 * The duration of writes in microseconds, and their period in milliseconds since
	 * 1970.
	 *
	 * @param median the median
	 * @param longest the maximum
	 * @param began the start of the first write
	 * @param ended the end of the last write
	 */
	record Durations(long median, long longest, long began, long ended) {

		static Durations of(List<Long> nanos, long began, long ended) {
			List<Long> sorted = nanos.stream().sorted().toList();
			return new Durations(sorted.get(sorted.size() / 2) / 1000, sorted.get(sorted.size() - 1) / 1000, began,
					ended);
		}

		static Durations parse(String text) {
			String[] parts = text.split(" ");
			return new Durations(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]),
					Long.parseLong(parts[3]));
		}

		@Override
		public String toString() {
			return this.median + " " + this.longest + " " + this.began + " " + this.ended;
		}

	}

}
