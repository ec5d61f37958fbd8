package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.sql.SQLException;

/**
 * The running processes of one side of a comparison.
 */
interface Deployment extends AutoCloseable {

	/**
	 * Check that all of the recommended {@link Setup} is in effect.
	 * @throws IllegalStateException if not
	 */
	void checkSetup() throws IOException, SQLException;

	@Override
	void close() throws IOException;

}
