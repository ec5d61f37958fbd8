package io.github.dqlite4j.benchmarks;

/**
 * The workloads.
 */
enum Workload {

	/**
	 * Reads two columns of a row by its primary key with a prepared statement.
	 */
	POINT_SELECT("point select", 20_000),

	/**
	 * Like {@link #POINT_SELECT}, each in its own read-only transaction.
	 */
	READ_ONLY_TRANSACTION("read-only transaction of one select", 20_000),

	/**
	 * Reads 200 rows, which fit one message.
	 */
	RANGE_SELECT("select of 200 rows", 2_000),

	/**
	 * Inserts single rows, each committed individually.
	 */
	AUTOCOMMIT_INSERT("insert, each committed", 2_000),

	/**
	 * Inserts single rows in one transaction.
	 */
	ROW_INSERT("insert, row at a time in one transaction", 20_000),

	/**
	 * Inserts rows in one transaction as a batch.
	 */
	BATCH_INSERT("insert, batch in one transaction", 50_000),

	/**
	 * Reads all rows of a table. Each row counts as an operation.
	 */
	SCAN("scan", Database.ROWS),

	/**
	 * Inserts rows with eight threads, each with its own connection. Each insert is
	 * committed individually.
	 */
	CONCURRENT_WRITERS("8 writers, each insert committed", 4_000),

	/**
	 * Like {@link #POINT_SELECT}, with eight threads, each with its own connection.
	 */
	CONCURRENT_READERS("8 readers, point select", 40_000);

	/**
	 * The number of threads of concurrent workloads.
	 */
	static final int THREADS = 8;

	private final String title;

	private final int operations;

	Workload(String title, int operations) {
		this.title = title;
		this.operations = operations;
	}

	String title() {
		return this.title;
	}

	/**
	 * Return the number of operations in a run.
	 * @param scale the fraction of the default number, above 0 and at most 1
	 */
	int operations(double scale) {
		return (int) Math.max(1, this.operations * scale);
	}

	/**
	 * Return whether a run inserts sales.
	 */
	boolean inserts() {
		return switch (this) {
			case AUTOCOMMIT_INSERT, ROW_INSERT, BATCH_INSERT, CONCURRENT_WRITERS -> true;
			case POINT_SELECT, READ_ONLY_TRANSACTION, RANGE_SELECT, SCAN, CONCURRENT_READERS -> false;
		};
	}

}
