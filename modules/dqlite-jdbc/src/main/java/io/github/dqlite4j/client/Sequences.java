package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * The sequences of a database, for a backup that copies the database without their
 * counters. Take the list after the copy, and run the
 * {@link SequenceState#restartStatement() statement} of each sequence after a restore.
 *
 * @deprecated {@code DatabaseBackup} copies the counters too, and the tool restores them
 */
@Deprecated
public final class Sequences {

	private static final long PAUSE_MILLIS = 5;

	private static final int CHECK_VIOLATION = 275;

	private final Cluster cluster;

	/**
	 * Create an instance for the database of a cluster.
	 * @param cluster the cluster
	 */
	public Sequences(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Return the sequences with their last values.
	 * @param deadline when to give up
	 * @return the committed sequences in the order of their names
	 * @throws SequenceException if one has no counter
	 * @throws EngineException if the engine rejects a query
	 * @throws TimeoutException if the database was locked until the busy timeout
	 * @throws IOException if no leader was found in time
	 * @throws InterruptedException if the thread was interrupted while it waited
	 */
	public List<SequenceState> list(Deadline deadline)
			throws IOException, EngineException, SequenceException, TimeoutException, InterruptedException {
		List<SequenceDefinition> definitions = run(this.cluster, deadline,
				(session, end) -> definitions(session, " ORDER BY name", Parameters.NONE, end));
		if (definitions.isEmpty()) {
			return new ArrayList<>();
		}
		List<SequenceState> states = run(counters(), deadline, (session, end) -> states(session, definitions, end));
		if (states.size() < definitions.size()) {
			String name = definitions.get(states.size()).name();
			throw new SequenceException("The sequence \"" + name + "\" has no counter, because a backup was restored "
					+ "without its sequences. Set the next value with ALTER SEQUENCE \"" + name + "\" RESTART WITH …",
					SequenceException.Reason.COUNTER_MISSING);
		}
		return states;
	}

	/**
	 * Restart a sequence, whether it has a counter or not.
	 * @param name the name of the sequence
	 * @param value its next value
	 * @param deadline when to give up
	 * @return whether there is such a sequence
	 * @throws EngineException if the value is outside its bounds, or the engine rejects a
	 * statement
	 * @throws TimeoutException if the database was locked until the busy timeout
	 * @throws IOException if no leader was found in time; the sequence may have been
	 * restarted
	 * @throws InterruptedException if the thread was interrupted while it waited
	 */
	public boolean restart(String name, long value, Deadline deadline)
			throws IOException, EngineException, TimeoutException, InterruptedException {
		List<SequenceDefinition> found = run(this.cluster, deadline,
				(session, end) -> definitions(session, " WHERE name = ?", Parameters.of(name), end));
		if (found.isEmpty()) {
			return false;
		}
		SequenceDefinition sequence = found.get(0);
		if (value < sequence.minimum() || value > sequence.maximum()) {
			throw new EngineException(CHECK_VIOLATION,
					"The restart of a sequence must be within its bounds: \"" + sequence.name()
							+ "\" takes values from " + sequence.minimum() + " to " + sequence.maximum() + ", not "
							+ value);
		}
		String generation = SequenceDefinition.newGeneration();
		run(counters(), deadline, (session, end) -> session.execute(
				"CREATE TABLE IF NOT EXISTS counter_" + generation + " (value INTEGER PRIMARY KEY, one INTEGER UNIQUE)",
				Parameters.NONE, end.moved()));
		return run(this.cluster, deadline,
				(session, end) -> session.execute(
						"UPDATE main.dqlite_sequence SET generation = ?, first_value = ? WHERE name = ?",
						Parameters.of(generation, value, name), end.moved()))
			.rowsAffected() > 0;
	}

	private Cluster counters() {
		ConnectionOptions options = this.cluster.options();
		return Cluster.shared(options.toBuilder().database(options.database().ofSequences().value()).build());
	}

	private static List<SequenceDefinition> definitions(Session session, String clause, Parameters parameters,
			Deadline deadline) throws IOException, io.github.dqlite4j.client.net.EngineException {
		return hasTable(session, SequenceDefinition.TABLE, deadline)
				? query(session, SequenceDefinition.SELECT + clause, parameters, SequenceDefinition::read, deadline)
				: List.of();
	}

	/**
	 * Read the counters up to the first one that is missing.
	 */
	private static List<SequenceState> states(Session session, List<SequenceDefinition> definitions, Deadline deadline)
			throws IOException, io.github.dqlite4j.client.net.EngineException {
		List<SequenceState> states = new ArrayList<>();
		for (SequenceDefinition definition : definitions) {
			String table = "counter_" + definition.generation();
			if (!hasTable(session, table, deadline)) {
				break;
			}
			List<Long> last = query(session, "SELECT value FROM " + table, Parameters.NONE, (row) -> row.getLong(0),
					deadline);
			states.add(new SequenceState(definition,
					last.isEmpty() ? OptionalLong.empty() : OptionalLong.of(last.get(0))));
		}
		return states;
	}

	private static boolean hasTable(Session session, String name, Deadline deadline)
			throws IOException, io.github.dqlite4j.client.net.EngineException {
		return !query(session, ObjectQueries.EXISTS, Parameters.of(name), (row) -> row.getLong(0), deadline).isEmpty();
	}

	private static <T> List<T> query(Session session, String sql, Parameters parameters, Function<RowBatch, T> reader,
			Deadline deadline) throws IOException, io.github.dqlite4j.client.net.EngineException {
		List<T> values = new ArrayList<>();
		try (RowStream rows = session.query(sql, parameters, deadline::moved)) {
			while (rows.next()) {
				values.add(reader.apply(rows.row()));
			}
		}
		return values;
	}

	/**
	 * Run an operation on a new session, and repeat it if the leader is lost or the
	 * database is locked.
	 */
	private static <T> T run(Cluster cluster, Deadline deadline, Operation<T> operation)
			throws IOException, EngineException, TimeoutException, InterruptedException {
		ConnectionOptions options = cluster.options();
		Deadline leader = deadline.earlier(Deadline.after(options.leaderTimeout()));
		Deadline busy = deadline.earlier(Deadline.within(options.busyTimeout()));
		while (true) {
			Session session = cluster.openSession(deadline.moved());
			try (session) {
				// the node must refuse a write before its response is overdue
				Deadline lockWait = busy.earlier(Deadline.after(options.readTimeout().dividedBy(2)));
				session.limitLockWait(lockWait.moved(), leader.moved());
				return operation.run(session, deadline.earlier(Deadline.after(options.readTimeout())));
			}
			catch (io.github.dqlite4j.client.net.EngineException ex) {
				if (ex.kind() != FailureKind.BUSY && !ex.kind().isLossOfLeader()) {
					throw new EngineException(ex.code(), String.valueOf(ex.getMessage()));
				}
				if (ex.kind() == FailureKind.BUSY && busy.isOver()) {
					throw new TimeoutException("Another writer holds the lock of the database " + options.database()
							+ ", so the sequence was not changed: try again, or raise busyTimeout");
				}
				if (ex.kind().isLossOfLeader() && leader.isOver()) {
					throw new IOException("No stable leader was found in time: " + ex.getMessage(), ex);
				}
			}
			catch (IOException ex) {
				if (leader.isOver()) {
					throw ex;
				}
			}
			Thread.sleep(PAUSE_MILLIS);
		}
	}

	/**
	 * An operation that can be repeated whatever its outcome was.
	 *
	 * @param <T> its result
	 */
	@FunctionalInterface
	private interface Operation<T> {

		T run(Session session, Deadline deadline) throws IOException, io.github.dqlite4j.client.net.EngineException;

	}

}
