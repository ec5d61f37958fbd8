package io.github.dqlite4j.benchmarks;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs workloads with the driver, as an application would.
 */
final class JdbcContender implements AutoCloseable {

	private final int rows;

	private final Connection connection;

	private final PreparedStatement select;

	private final PreparedStatement range;

	private final PreparedStatement insert;

	private final List<Connection> writers = new ArrayList<>();

	JdbcContender(String url, int rows) throws SQLException {
		this.rows = rows;
		this.connection = Servers.connect(url);
		this.select = this.connection.prepareStatement(Database.SELECT);
		this.range = this.connection.prepareStatement(Database.RANGE);
		this.insert = this.connection.prepareStatement(Database.INSERT);
		for (int i = 0; i < Workload.THREADS; i++) {
			this.writers.add(Servers.connect(url));
		}
	}

	/**
	 * Run a workload.
	 * @param operations the number of operations; ignored for {@link Workload#SCAN},
	 * which reads all rows
	 * @return the result, without the time for preparations
	 */
	Measurement run(Workload workload, int operations) throws SQLException, InterruptedException {
		return switch (workload) {
			case POINT_SELECT -> pointSelects(operations);
			case READ_ONLY_TRANSACTION -> readOnlyTransactions(operations);
			case RANGE_SELECT -> rangeSelects(operations);
			case AUTOCOMMIT_INSERT -> autocommitInserts(operations);
			case ROW_INSERT -> rowInserts(operations);
			case BATCH_INSERT -> batchInsert(operations);
			case SCAN -> scan();
			case CONCURRENT_WRITERS -> concurrentWriters(operations);
			case CONCURRENT_READERS -> concurrentReaders(operations);
		};
	}

	private Measurement pointSelects(int operations) throws SQLException {
		long checksum = 0;
		long start = System.nanoTime();
		for (int i = 0; i < operations; i++) {
			checksum += stock(this.select, i);
		}
		return new Measurement(operations, System.nanoTime() - start, checksum);
	}

	private long stock(PreparedStatement select, int operation) throws SQLException {
		select.setLong(1, Database.key(operation, this.rows));
		try (ResultSet item = select.executeQuery()) {
			item.next();
			item.getString(2);
			return item.getLong(1);
		}
	}

	private Measurement readOnlyTransactions(int operations) throws SQLException {
		long checksum = 0;
		this.connection.setReadOnly(true);
		this.connection.setAutoCommit(false);
		long start = System.nanoTime();
		for (int i = 0; i < operations; i++) {
			checksum += stock(this.select, i);
			this.connection.commit();
		}
		long nanos = System.nanoTime() - start;
		this.connection.setAutoCommit(true);
		this.connection.setReadOnly(false);
		return new Measurement(operations, nanos, checksum);
	}

	private Measurement autocommitInserts(int operations) throws SQLException {
		long start = System.nanoTime();
		insertRows(operations);
		return new Measurement(operations, System.nanoTime() - start, 0);
	}

	private void insertRows(int operations) throws SQLException {
		for (int i = 1; i <= operations; i++) {
			bindSale(this.insert, i);
			this.insert.executeUpdate();
		}
	}

	private Measurement rowInserts(int operations) throws SQLException {
		this.connection.setAutoCommit(false);
		long start = System.nanoTime();
		insertRows(operations);
		this.connection.commit();
		long nanos = System.nanoTime() - start;
		this.connection.setAutoCommit(true);
		return new Measurement(operations, nanos, 0);
	}

	private Measurement batchInsert(int operations) throws SQLException {
		this.connection.setAutoCommit(false);
		long start = System.nanoTime();
		for (int i = 1; i <= operations; i++) {
			bindSale(this.insert, i);
			this.insert.addBatch();
		}
		this.insert.executeBatch();
		this.connection.commit();
		long nanos = System.nanoTime() - start;
		this.connection.setAutoCommit(true);
		return new Measurement(operations, nanos, 0);
	}

	private void bindSale(PreparedStatement statement, int operation) throws SQLException {
		statement.setLong(1, operation);
		statement.setLong(2, Database.key(operation, this.rows));
		statement.setString(3, Database.SALE_NAME);
		statement.setDouble(4, Database.SALE_PRICE);
	}

	private Measurement scan() throws SQLException {
		long start = System.nanoTime();
		try (PreparedStatement scan = this.connection.prepareStatement(Database.SCAN);
				ResultSet items = scan.executeQuery()) {
			long checksum = sum(items);
			return new Measurement(this.rows, System.nanoTime() - start, checksum);
		}
	}

	private Measurement rangeSelects(int operations) throws SQLException {
		long checksum = 0;
		long start = System.nanoTime();
		for (int i = 0; i < operations; i++) {
			this.range.setLong(1, Database.key(i, this.rows));
			try (ResultSet items = this.range.executeQuery()) {
				checksum += sum(items);
			}
		}
		return new Measurement(operations, System.nanoTime() - start, checksum);
	}

	private static long sum(ResultSet items) throws SQLException {
		long sum = 0;
		while (items.next()) {
			sum += items.getLong(1) + items.getLong(2) + (long) items.getDouble(3) + items.getString(4).length();
		}
		return sum;
	}

	private Measurement concurrentWriters(int operations) throws SQLException, InterruptedException {
		return concurrently(operations, Database.INSERT, (insert, operation) -> {
			bindSale(insert, operation);
			insert.executeUpdate();
		});
	}

	private Measurement concurrentReaders(int operations) throws SQLException, InterruptedException {
		return concurrently(operations, Database.SELECT, this::stock);
	}

	private Measurement concurrently(int operations, String sql, Work work) throws SQLException, InterruptedException {
		List<PreparedStatement> statements = new ArrayList<>();
		for (Connection connection : this.writers) {
			statements.add(connection.prepareStatement(sql));
		}
		Measurement measurement = Writers.run(operations,
				(thread, operation) -> work.run(statements.get(thread), operation));
		for (PreparedStatement statement : statements) {
			statement.close();
		}
		return measurement;
	}

	@Override
	public void close() throws SQLException {
		for (Connection writer : this.writers) {
			writer.close();
		}
		this.connection.close();
	}

	/**
	 * An operation of one of several threads.
	 */
	@FunctionalInterface
	private interface Work {

		void run(PreparedStatement statement, int operation) throws SQLException;

	}

}
