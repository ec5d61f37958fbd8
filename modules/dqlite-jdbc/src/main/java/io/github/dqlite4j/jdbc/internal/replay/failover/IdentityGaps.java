package io.github.dqlite4j.jdbc.internal.replay.failover;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.LockMode;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the IDs of interrupted transactions free after a change of leader.
 * <p>
 * A transaction was told the ID 7 and has lost its leader. The next leader knows nothing
 * of it, and would give 7 to whoever inserts first. So before a process writes there, it
 * raises the counters of the tables that it is inserting into: others continue with 1007,
 * and the replay inserts 7 explicitly.
 * <p>
 * An extra row of {@code sqlite_sequence} records each gap. So all processes together
 * make it once, and a replay can tell a skipped ID from one whose row was deleted again.
 */
public final class IdentityGaps {

	/**
	 * The name of such a row begins with this, which ends in the number of the format.
	 * The leader's term and the table follow. Its {@code seq} is the last ID before the
	 * gap.
	 */
	public static final String ROW_PREFIX = "dqlite4j gap 1 ";

	private static final int SIZE = 1000;

	/**
	 * A table without an insert for this long gets no gap, so that its IDs do not grow
	 * with each restart.
	 */
	private static final long ACTIVE_NANOS = TimeUnit.MINUTES.toNanos(5);

	/**
	 * For how long after a change of leader replays are expected.
	 */
	private static final Duration REPLAY_PERIOD = Duration.ofMinutes(1);

	/**
	 * A wait notices a cancel after this time.
	 */
	private static final Duration WAIT_SLICE = Duration.ofSeconds(1);

	private static final int MAX_TABLES = 5000;

	private static final Logger logger = LoggerFactory.getLogger(IdentityGaps.class);

	private static final Map<Cluster, IdentityGaps> ofClusters = Collections.synchronizedMap(new WeakHashMap<>());

	private final Map<String, Long> lastInserts = new ConcurrentHashMap<>();

	private final AtomicReference<Term> term = new AtomicReference<>(new Term(-1, Duration.ZERO));

	private IdentityGaps() {
	}

	/**
	 * Return the state that the connections to a URL share.
	 */
	public static IdentityGaps of(Cluster cluster) {
		return ofClusters.computeIfAbsent(cluster, (key) -> new IdentityGaps());
	}

	/**
	 * Note a new session, whose term may show a change of leader. A lower term soon after
	 * a change is that of the old leader, which has answered late. At other times, it is
	 * that of a restored cluster.
	 */
	public void sessionOpened(Cluster cluster, Session session) {
		boolean replays = session.hasReceipts() && cluster.options().replay() && cluster.knownNodes().size() > 1;
		this.term.updateAndGet((known) -> {
			if (known.number == session.term() || (session.term() < known.number && !known.period.isOver())) {
				return known;
			}
			Term next = new Term(session.term(), (replays && known.number >= 0) ? REPLAY_PERIOD : Duration.ZERO);
			this.lastInserts.values().removeIf((time) -> System.nanoTime() - time > ACTIVE_NANOS);
			this.lastInserts.keySet().forEach(next::add);
			return next;
		});
	}

	/**
	 * Note that a statement is about to take IDs from the counter of a table.
	 * @param table the name in lower case
	 */
	public void inserting(String table) {
		if (this.lastInserts.size() >= MAX_TABLES) {
			this.lastInserts.clear();
		}
		this.lastInserts.put(table, System.nanoTime());
		term().add(table);
	}

	/**
	 * Note DDL. Further tables get no gap, because a new one should begin with the ID 1.
	 */
	public void schemaChanged() {
		term().acceptsTables = false;
	}

	/**
	 * Return whether {@link #make} must be called before a session writes.
	 */
	public boolean areDue(Session session) {
		Term current = term();
		return !current.due.isEmpty() && current.number == session.term() && !current.period.isOver();
	}

	/**
	 * Make the gaps that are due, on a session of their own, which leaves
	 * {@code last_insert_rowid()} of the connection alone. They stay due if the write
	 * lock is taken. Other failures are only logged: without a gap, a replay may be
	 * refused.
	 */
	public void make(Cluster cluster, Deadline lockWait, Deadline deadline) throws InterruptedException {
		Term current = term();
		Deadline slice = lockWait.earlier(Deadline.within(WAIT_SLICE));
		if (!current.lock.tryLock(slice.remainingMillis(), TimeUnit.MILLISECONDS)) {
			return;
		}
		try {
			Set<String> tables = Set.copyOf(current.due);
			if (!tables.isEmpty() && tryToMake(tables, cluster, slice, deadline)) {
				current.due.removeAll(tables);
			}
		}
		finally {
			current.lock.unlock();
		}
	}

	private Term term() {
		return Objects.requireNonNull(this.term.get());
	}

	private static boolean tryToMake(Set<String> tables, Cluster cluster, Deadline lockWait, Deadline deadline) {
		try (Session session = cluster.openSession(deadline)) {
			Exchanges exchanges = new Exchanges(session, () -> deadline);
			session.limitLockWait(lockWait, deadline);
			if (cluster.options().rowLocks()) {
				// transactions that were replayed may pause for long
				session.lockAs(new LockMode(LockMode.Kind.BRIEF, Duration.ZERO, 0), deadline);
			}
			session.begin("BEGIN IMMEDIATE", deadline);
			List<String> script = new ArrayList<>();
			for (List<String> table : exchanges.rows(ObjectQueries.ORDINARY_TABLES + " AND name COLLATE NOCASE IN ("
					+ tables.stream().map(Quoting::literal).collect(Collectors.joining(", ")) + ")")) {
				TableDefinition definition = TableDefinition.parse(table.get(1));
				if (definition.hasCounter() && !mayLimitIds(definition)) {
					script.addAll(raise(table.get(0), session.term()));
				}
			}
			exchanges.run(script);
			session.commit(deadline);
			return true;
		}
		catch (EngineException | IOException | NotRepeatableException ex) {
			logger.debug("Could not skip IDs of {} after a change of leader: {}", tables, ex.getMessage());
			return FailureKind.of(ex) != FailureKind.BUSY;
		}
	}

	/**
	 * Return whether a table has a constraint such as {@code CHECK (id < 1000)}, which
	 * every insert after a gap would violate.
	 */
	private static boolean mayLimitIds(TableDefinition table) {
		String id = table.primaryColumns().get(0);
		return table.checks()
			.stream()
			.map((check) -> SqlTokens.all(check.place().text()))
			.filter((tokens) -> tokens.stream().anyMatch((token) -> token.name().equalsIgnoreCase(id)))
			.flatMap(List::stream)
			.anyMatch((token) -> token.type() == SqlToken.Type.NUMBER && !token.text().equals("0"));
	}

	/**
	 * Return statements that make the gap of a table unless it exists, and forget those
	 * of earlier terms. A gap never reaches the end of the 16-, 32- or 64-bit numbers.
	 */
	private static List<String> raise(String table, long term) {
		String name = Quoting.literal(table);
		String gap = gapRow(table, term);
		String ends = Stream.of((long) Short.MAX_VALUE, (long) Integer.MAX_VALUE, Long.MAX_VALUE)
			.map((end) -> " AND id NOT BETWEEN " + (end - 2 * SIZE) + " AND " + end)
			.collect(Collectors.joining());
		return List.of(
				"DELETE FROM main.sqlite_sequence WHERE name GLOB '" + ROW_PREFIX + "*' AND name NOT GLOB '"
						+ ROW_PREFIX + term + " *'",
				"INSERT INTO main.sqlite_sequence SELECT " + name + ", 0 WHERE " + counter(name) + " IS NULL",
				"INSERT INTO main.sqlite_sequence SELECT " + gap + ", id FROM (SELECT " + counter(name)
						+ " AS id) WHERE " + counter(gap) + " IS NULL" + ends,
				"UPDATE main.sqlite_sequence SET seq = seq + " + SIZE + " WHERE name = " + name + " AND changes() = 1");
	}

	/**
	 * Return a condition that holds if the counter of a table has not reached an ID.
	 */
	static String isAhead(String table, long id) {
		return "ifnull(" + counter(Quoting.literal(table)) + ", 0) < " + id;
	}

	/**
	 * Return a condition that holds if IDs lie in the gap of a term.
	 */
	static String areSkipped(String table, long first, long last, long term) {
		return counter(gapRow(table, term)) + " BETWEEN " + (last - SIZE) + " AND " + (first - 1);
	}

	/**
	 * Return a condition that holds if a term has a gap, and its new IDs all lie above
	 * one.
	 */
	static String areBelowEnd(String table, long last, long term) {
		return counter(gapRow(table, term)) + " >= " + (last - SIZE);
	}

	private static String gapRow(String table, long term) {
		return Quoting.literal(ROW_PREFIX + term + " " + table);
	}

	private static String counter(String literal) {
		return "(SELECT seq FROM main.sqlite_sequence WHERE name = " + literal + ")";
	}

	/**
	 * The gaps of one term of Raft.
	 */
	private static final class Term {

		private final long number;

		private final Deadline period;

		private final Map<String, Boolean> tables = new ConcurrentHashMap<>();

		private final Set<String> due = ConcurrentHashMap.newKeySet();

		private final ReentrantLock lock = new ReentrantLock();

		private volatile boolean acceptsTables;

		Term(long number, Duration period) {
			this.number = number;
			this.period = Deadline.within(period);
			this.acceptsTables = !period.isZero();
		}

		void add(String table) {
			if (this.acceptsTables && !this.period.isOver()) {
				this.tables.computeIfAbsent(table, this.due::add);
			}
		}

	}

}
