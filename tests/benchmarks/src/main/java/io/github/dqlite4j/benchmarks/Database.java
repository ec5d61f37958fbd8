package io.github.dqlite4j.benchmarks;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The tables for the workloads: items to read and sales to write. They are prepared and
 * checked between the runs on a separate connection.
 */
final class Database implements AutoCloseable {

	static final String NAME = "benchmark";

	/**
	 * The default number of items.
	 */
	static final int ROWS = 200_000;

	static final String SELECT = "SELECT stock, name FROM item WHERE id = ?";

	static final String RANGE = "SELECT id, stock, price, name FROM item WHERE id >= ? ORDER BY id LIMIT 200";

	static final String SCAN = "SELECT id, stock, price, name FROM item";

	static final String INSERT = "INSERT INTO sale (id, item, name, price) VALUES (?, ?, ?, ?)";

	static final String MEGABYTE_OF_ROWS = """
			WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 1000)
			INSERT INTO t (v) SELECT hex(randomblob(490)) FROM n""";

	static final String SALE_NAME = "what was sold, in short";

	static final double SALE_PRICE = 0.5;

	/**
	 * Coprime to the number of items, so that consecutive reads use distant pages and
	 * different items.
	 */
	private static final int KEY_STRIDE = 7919;

	private final Connection connection;

	private Database(Connection connection) {
		this.connection = connection;
	}

	/**
	 * Create and fill the tables.
	 * @param url the URL of the database
	 * @param rows the number of items
	 * @throws SQLException if a statement failed
	 */
	static Database create(String url, int rows) throws SQLException {
		Database database = new Database(Servers.connect(url));
		try (Statement statement = database.connection.createStatement()) {
			statement.execute("""
					CREATE TABLE item (id INTEGER PRIMARY KEY, stock INTEGER NOT NULL, price REAL NOT NULL,
						name TEXT NOT NULL);
					CREATE TABLE sale (id INTEGER PRIMARY KEY, item INTEGER NOT NULL, name TEXT NOT NULL,
						price REAL NOT NULL)""");
			statement
				.execute("INSERT INTO item WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < "
						+ rows + ") SELECT i, i % 1000, i * 0.25, 'item ' || i || ' of the catalogue' FROM n");
		}
		return database;
	}

	/**
	 * Return the URL of the database of dqlite nodes.
	 * @param addresses the addresses of the nodes, separated by commas
	 */
	static String url(String addresses) {
		return "jdbc:dqlite://" + addresses + "/" + NAME + "?busyTimeout=60s";
	}

	/**
	 * Return the URL for the clients that stand for one of several processes. Connections
	 * share a write queue and what they know of the leader only if their URLs are equal.
	 * @param addresses the addresses of the nodes, separated by commas
	 * @param process the index of the process
	 */
	static String url(String addresses, int process) {
		return url(addresses) + "&applicationName=process-" + process;
	}

	/**
	 * Return the item for an operation.
	 * @param operation the index of the operation
	 * @param rows the number of items
	 */
	static long key(long operation, int rows) {
		return 1 + operation * KEY_STRIDE % rows;
	}

	/**
	 * Delete the sales before a run.
	 * @throws SQLException if a statement failed
	 */
	void prepare() throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.execute("DELETE FROM sale");
		}
	}

	/**
	 * Check the sales after a run.
	 * @param operations the number of inserts
	 * @throws SQLException if a statement failed
	 * @throws IllegalStateException if the sales are not as expected
	 */
	void verify(long operations) throws SQLException {
		try (Statement statement = this.connection.createStatement();
				ResultSet sales = statement.executeQuery("SELECT count(*), coalesce(sum(id), 0) FROM sale")) {
			sales.next();
			long expectedSum = operations * (operations + 1) / 2;
			if (sales.getLong(1) != operations || sales.getLong(2) != expectedSum) {
				throw new IllegalStateException("After " + operations + " inserts there are " + sales.getLong(1)
						+ " rows with a sum of IDs of " + sales.getLong(2) + " instead of " + expectedSum);
			}
		}
	}

	@Override
	public void close() throws SQLException {
		this.connection.close();
	}

}
