package io.github.dqlite4j.jdbc.internal.sequences;

import java.math.BigInteger;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.SequenceDefinition;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The counters of a database's sequences. They are in a separate database of the same
 * cluster, which has its own write lock. A value can therefore be taken during a write
 * transaction, and a rollback does not return it. The connections of a data source share
 * one session with it.
 * <p>
 * A counter is a table with one row, whose rowid is the last value. It is empty until the
 * first value is taken. A single statement replaces the row, and the engine returns the
 * new rowid. If the response is lost, the value is skipped.
 */
final class SequenceCounters {

	private static final Logger logger = LoggerFactory.getLogger(SequenceCounters.class);

	/**
	 * Takes a value, or changes no row at the end. The parameters are the first value,
	 * the increment, the bound at the beginning, the bound at the end, the last value
	 * that has a next one, whether to cycle, and the last value that has a next one in 64
	 * bits. Only a version of the driver that ignores bounds takes a counter past its
	 * end. The application depends on that by now, so such a counter continues.
	 */
	private static final String ADVANCE = """
			INSERT OR REPLACE INTO counter_# (value, one) SELECT taken, 1 FROM (SELECT CASE
				WHEN value IS NULL THEN ?1
				WHEN value %1$s ?5 THEN %2$s(value + ?2, ?3)
				WHEN ?6 THEN ?3
				WHEN NOT value %1$s ?4 AND value %1$s ?7 THEN value + ?2
			END AS taken FROM (SELECT max(value) AS value FROM counter_#)) WHERE taken IS NOT NULL""";

	private static final String ASCEND = ADVANCE.formatted("<=", "max");

	private static final String DESCEND = ADVANCE.formatted(">=", "min");

	/**
	 * The counters that are in use, by their databases.
	 */
	private static final Map<Cluster, SequenceCounters> inUse = new ConcurrentHashMap<>();

	private final SessionHolder sessions;

	private final StatementExecutor executor;

	private final ReentrantLock lock = new ReentrantLock();

	/**
	 * The counters that were reported as past their end.
	 */
	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	/**
	 * Only changed while {@link #inUse} computes the entry.
	 */
	private int users;

	private SequenceCounters(Cluster companion) {
		this.sessions = new SessionHolder(companion);
		this.executor = new StatementExecutor(this.sessions, this.lock, (failure) -> failure);
	}

	/**
	 * Return the counters of a database.
	 * @param database the database
	 * @return the counters; the caller must {@link #release() release} them
	 */
	static SequenceCounters of(ConnectionOptions database) {
		Cluster companion = Cluster
			.shared(database.toBuilder().database(database.database().ofSequences().value()).build());
		return inUse.compute(companion, (cluster, known) -> {
			SequenceCounters counters = (known != null) ? known : new SequenceCounters(cluster);
			counters.users++;
			return counters;
		});
	}

	void release() {
		if (inUse.computeIfPresent(this.sessions.cluster(), (cluster, own) -> (--own.users > 0) ? own : null) != null) {
			return;
		}
		this.lock.lock();
		try {
			this.sessions.end();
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
	 * Set the last value of a new counter. A request that arrives late, after its
	 * repetition, must not set the counter back.
	 * @param name the name of the counter
	 * @param last the value
	 * @param deadline when to give up
	 * @throws SQLException if it can't be set
	 */
	void set(String name, long last, Deadline deadline) throws SQLException {
		execute("INSERT OR IGNORE INTO counter_" + name + " (value, one) VALUES (?, 1)", Parameters.of(last), deadline);
	}

	/**
	 * Take the next values. Several do not cycle.
	 * @param sequence the definition
	 * @param count their number
	 * @param deadline when to give up
	 * @return the last one. The counter returns each only once, unless the sequence
	 * cycles
	 * @throws SQLException if no value can be taken; 2200H at the end of the sequence
	 */
	long next(SequenceDefinition sequence, long count, Deadline deadline) throws SQLException {
		BigInteger all = BigInteger.valueOf(sequence.increment()).multiply(BigInteger.valueOf(count));
		if (all.bitLength() >= Long.SIZE) {
			throw SqlExceptions.data(
					"The sequence \"" + sequence.name() + "\" does not have " + count
							+ " values: use ALTER SEQUENCE with a smaller INCREMENT",
					SqlState.SEQUENCE_GENERATOR_LIMIT_EXCEEDED);
		}
		long increment = all.longValue();
		boolean up = increment > 0;
		long end = up ? sequence.maximum() : sequence.minimum();
		Long first = stepBefore(sequence.firstValue(), sequence.increment() - increment);
		boolean fits = count == 1 || first != null && (up ? first <= end : first >= end);
		Response.Result result = execute((up ? ASCEND : DESCEND).replace("#", sequence.generation()),
				Parameters.of(fits ? first : null, increment, up ? sequence.minimum() : sequence.maximum(), end,
						stepBefore(end, increment), (sequence.cycles() && count == 1) ? 1L : 0L,
						stepBefore(up ? Long.MAX_VALUE : Long.MIN_VALUE, increment)),
				deadline);
		if (result.rowsAffected() == 0) {
			throw SqlExceptions.data("The sequence \"" + sequence.name() + "\" has reached its "
					+ (up ? "maximum of " : "minimum of ") + end + ": use ALTER SEQUENCE with another "
					+ (up ? "MAXVALUE" : "MINVALUE") + ", with RESTART or with CYCLE",
					SqlState.SEQUENCE_GENERATOR_LIMIT_EXCEEDED);
		}
		long value = result.lastInsertId();
		if (sequence.isPastItsEnd(value) && this.reported.add(sequence.generation())) {
			logger.warn(
					"The sequence \"{}\" is at {}, because an earlier version of the driver ignored its bound of {}. "
							+ "It continues without a bound until you set a new one with ALTER SEQUENCE.",
					sequence.name(), value, end);
		}
		return value;
	}

	/**
	 * Return the value one step before another, or {@code null} if it exceeds 64 bits.
	 * The engine would round it.
	 */
	private static @Nullable Long stepBefore(long value, long increment) {
		BigInteger before = BigInteger.valueOf(value).subtract(BigInteger.valueOf(increment));
		return (before.bitLength() < Long.SIZE) ? before.longValue() : null;
	}

	/**
	 * Return the value that any connection took last.
	 * @param name the name of the counter
	 * @param deadline when to give up
	 * @return the value, or {@code null} if none was taken
	 * @throws SQLException if it can't be read
	 */
	@Nullable Long last(String name, Deadline deadline) throws SQLException {
		awaitTurn(deadline);
		try {
			return this.executor.first(SqlStatement.ofCatalog("SELECT value FROM counter_" + name, 0), Parameters.NONE,
					deadline, (row) -> row.getLong(0));
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Run a statement that can always be repeated, and is therefore treated like a read.
	 */
	private Response.Result execute(String sql, Parameters parameters, Deadline deadline) throws SQLException {
		awaitTurn(deadline);
		try {
			return this.executor.execute(SqlStatement.ofCatalog(sql, parameters.count()), parameters, deadline);
		}
		finally {
			this.lock.unlock();
		}
	}

	private void awaitTurn(Deadline deadline) throws SQLException {
		Deadline end = deadline.earlier(Deadline.after(this.sessions.cluster().options().leaderTimeout()));
		try {
			if (!this.lock.tryLock(end.remainingMillis(), TimeUnit.MILLISECONDS)) {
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
