package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * The counters of a database's sequences. They are in a separate database of the same
 * cluster, which has its own write lock. A value can therefore be taken during a write
 * transaction, and a rollback does not return it. The connections of a data source share
 * one connection to it.
 * <p>
 * A counter is a table with one row, whose rowid is the last value. It is empty until the
 * first value is taken. A single statement replaces the row, and the engine returns the
 * new rowid. If the response is lost, the value is skipped.
 */
final class SequenceCounters {

	private static final Map<ConnectionOptions, SequenceCounters> shared = new ConcurrentHashMap<>();

	private final ConnectionOptions options;

	private final ReentrantLock lock = new ReentrantLock();

	private @Nullable DqliteConnection connection;

	private int users;

	private SequenceCounters(ConnectionOptions options) {
		this.options = options;
	}

	/**
	 * Return the counters of a database.
	 * @param database the database
	 * @return the counters; the caller must {@link #release() release} them
	 */
	static SequenceCounters of(ConnectionOptions database) {
		ConnectionOptions companion = database.toBuilder().database(database.database().ofSequences().value()).build();
		return shared.compute(companion, (options, existing) -> {
			SequenceCounters counters = (existing != null) ? existing : new SequenceCounters(options);
			counters.users++;
			return counters;
		});
	}

	void release() {
		if (shared.computeIfPresent(this.options, (options, counters) -> (--this.users > 0) ? this : null) == null) {
			close();
		}
	}

	private void close() {
		this.lock.lock();
		try {
			if (this.connection != null) {
				this.connection.close();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Create a counter.
	 * @param name the name
	 * @param deadline when to give up
	 * @throws SQLException if it can't be created
	 */
	void create(String name, Deadline deadline) throws SQLException {
		execute("CREATE TABLE IF NOT EXISTS counter_" + name + " (value INTEGER PRIMARY KEY, one INTEGER UNIQUE)",
				Parameters.NONE, deadline);
	}

	/**
	 * Take the next value.
	 * @param name the name of the counter
	 * @param first the value if none was taken yet
	 * @param increment the difference to the last value
	 * @param deadline when to give up
	 * @return a value that this counter returns only once
	 * @throws SQLException if no value can be taken
	 */
	long next(String name, long first, long increment, Deadline deadline) throws SQLException {
		return execute(
				"INSERT OR REPLACE INTO counter_" + name
						+ " (value, one) SELECT coalesce(max(value) + ?, ?), 1 FROM counter_" + name,
				Parameters.of(increment, first), deadline)
			.lastInsertId();
	}

	/**
	 * Run a statement that can always be repeated, and is therefore treated like a read.
	 */
	private Response.Result execute(String sql, Parameters parameters, Deadline deadline) throws SQLException {
		awaitTurn(deadline.earlier(Deadline.after(this.options.leaderTimeout())));
		try {
			DqliteConnection current = this.connection;
			if (current == null) {
				current = DqliteConnection.open(this.options);
				this.connection = current;
			}
			return current.executor().execute(SqlStatement.ofCatalog(sql, parameters.count()), parameters, deadline);
		}
		finally {
			this.lock.unlock();
		}
	}

	private void awaitTurn(Deadline deadline) throws SQLException {
		try {
			if (!this.lock.tryLock(deadline.remainingMillis(), TimeUnit.MILLISECONDS)) {
				throw SqlExceptions.timedOut("Timed out while taking the next value of a sequence",
						new TimeoutException("other threads of this process are using the counters"));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw SqlExceptions.timedOut("The thread was interrupted while it waited for a sequence", ex);
		}
	}

}
