package io.github.dqlite4j.sequence;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.github.dqlite4j.testing.Sql;

/**
 * Threads that take values from a sequence in transactions, some of which are rolled
 * back.
 */
final class SequenceUsers {

	static final String[] SCHEMA = { "create sequence s", "create table t (id integer primary key, half text)" };

	/**
	 * The number of values for each transaction.
	 */
	static final int VALUES = 5;

	private static final int BEFORE = 3;

	private final String url;

	private final int threads;

	private final boolean patient;

	/**
	 * Create users.
	 * @param url the JDBC URL
	 * @param threads the number of threads, each with its own connection
	 * @param patient whether to repeat transactions that fail because of a node
	 */
	SequenceUsers(String url, int threads, boolean patient) {
		this.url = url;
		this.threads = threads;
		this.patient = patient;
	}

	/**
	 * Start the threads and wait for them.
	 * @param transactions the number of transactions for each thread
	 * @return all values
	 */
	List<Long> run(int transactions) throws InterruptedException, SQLException {
		ExecutorService executor = Executors.newFixedThreadPool(this.threads);
		try {
			List<Callable<List<Long>>> tasks = new ArrayList<>();
			for (int i = 0; i < this.threads; i++) {
				tasks.add(() -> use(transactions));
			}
			List<Long> values = new ArrayList<>();
			for (Future<List<Long>> future : executor.invokeAll(tasks)) {
				values.addAll(future.get());
			}
			return values;
		}
		catch (ExecutionException ex) {
			throw new SQLException("A user failed: " + ex.getCause(), ex.getCause());
		}
		finally {
			executor.shutdownNow();
		}
	}

	private List<Long> use(int transactions) throws SQLException {
		List<Long> values = new ArrayList<>();
		for (int i = 0; i < transactions;) {
			try (Connection connection = DriverManager.getConnection(this.url)) {
				connection.setAutoCommit(false);
				while (i < transactions) {
					transaction(connection, values);
					if (i++ % 3 == 0) {
						connection.rollback();
					}
					else {
						connection.commit();
					}
				}
			}
			catch (SQLException ex) {
				if (!this.patient || !isRetryable(ex)) {
					throw ex;
				}
			}
		}
		return values;
	}

	/**
	 * The first values are taken before the transaction has the write lock, so they are
	 * taken concurrently.
	 */
	private static void transaction(Connection connection, List<Long> values) throws SQLException {
		values.addAll(Sequences.next(connection, "s", BEFORE));
		Sql.number(connection, "select count(*) from t");
		values.add(Sequences.next(connection, "s"));
		insert(connection, values.get(values.size() - 1), "first");
		values.add(Sequences.next(connection, "s"));
		insert(connection, values.get(values.size() - 1), "second");
	}

	private static void insert(Connection connection, long id, String half) throws SQLException {
		Sql.execute(connection, "insert into t values (" + id + ", '" + half + "')");
	}

	private static boolean isRetryable(SQLException ex) {
		return ex.getSQLState().startsWith("08") || ex.getSQLState().equals("40001");
	}

}
