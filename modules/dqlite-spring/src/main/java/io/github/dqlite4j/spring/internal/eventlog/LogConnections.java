package io.github.dqlite4j.spring.internal.eventlog;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.internal.SqlState;

import org.springframework.jdbc.support.JdbcUtils;

/**
 * The connections for entries that are committed by themselves. They are not the pool's,
 * because a publisher may hold one of those, as with open-in-view.
 * <p>
 * Whoever has one only waits for the write lock. So publishers can take turns, except for
 * the holder of that lock, which gets a further connection.
 */
final class LogConnections implements AutoCloseable {

	private static final int SIZE = 4;

	private static final Duration VALID_WITHOUT_CHECK = Duration.ofMillis(500);

	private static final int VALIDATION_SECONDS = 5;

	private final Semaphore turns = new Semaphore(SIZE, true);

	private final BlockingDeque<Idle> idle = new LinkedBlockingDeque<>(SIZE);

	private final ConnectionOptions options;

	private volatile boolean closed;

	LogConnections(ConnectionOptions options) {
		this.options = options;
	}

	void use(Work work) throws SQLException {
		if (DqliteDataSource.currentThreadHoldsWriteLock()) {
			run(work);
			return;
		}
		awaitTurn();
		try {
			run(work);
		}
		finally {
			this.turns.release();
		}
	}

	private void awaitTurn() throws SQLException {
		long millis = this.options.leaderTimeout().plus(this.options.busyTimeout()).toMillis();
		try {
			if (!this.turns.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
				throw new SQLTransientConnectionException(
						"Nothing was published, because earlier publishers kept all " + SIZE
								+ " connections of the event log for " + millis
								+ " ms (leader-timeout and busy-timeout). "
								+ "They wait for a leader or for the write lock: try again",
						SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			// as in the driver, an interrupt only ends a wait
			if (!this.turns.tryAcquire()) {
				throw new SQLException("Nothing was published, because the thread was interrupted while it waited",
						SqlState.QUERY_CANCELED, ex);
			}
		}
	}

	private void run(Work work) throws SQLException {
		Connection connection = borrow();
		boolean kept = false;
		try {
			work.run(connection);
			kept = this.idle.offerFirst(new Idle(connection, Deadline.after(VALID_WITHOUT_CHECK)));
		}
		finally {
			if (!kept) {
				JdbcUtils.closeConnection(connection);
			}
			if (this.closed) {
				close();
			}
		}
	}

	/**
	 * A write that is sent to a lost leader may end in doubt, so a connection that has
	 * been idle is validated first, as a pool does.
	 */
	private Connection borrow() throws SQLException {
		Idle last = this.idle.pollFirst();
		if (last != null) {
			if (!last.trusted().isOver() || last.connection().isValid(VALIDATION_SECONDS)) {
				return last.connection();
			}
			JdbcUtils.closeConnection(last.connection());
		}
		return new DqliteDataSource(this.options).getConnection();
	}

	@Override
	public void close() {
		this.closed = true;
		for (Idle each = this.idle.poll(); each != null; each = this.idle.poll()) {
			JdbcUtils.closeConnection(each.connection());
		}
	}

	/**
	 * Statements for a connection in auto-commit mode.
	 */
	@FunctionalInterface
	interface Work {

		void run(Connection connection) throws SQLException;

	}

	private record Idle(Connection connection, Deadline trusted) {
	}

}
