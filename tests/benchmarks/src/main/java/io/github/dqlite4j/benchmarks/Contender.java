package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.sql.SQLException;

/**
 * Runs workloads on a node. Used by one thread.
 */
interface Contender extends AutoCloseable {

	Peer peer();

	/**
	 * Run a workload.
	 * @param workload the workload
	 * @param operations the number of operations; ignored for {@link Workload#SCAN},
	 * which reads all rows
	 * @return the result, without the time for preparations
	 * @throws IOException if the connection failed
	 * @throws SQLException if a statement failed
	 * @throws InterruptedException if the thread was interrupted
	 */
	Measurement run(Workload workload, int operations) throws IOException, SQLException, InterruptedException;

	@Override
	void close() throws IOException, SQLException;

}
