package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.Hold;
import io.github.dqlite4j.chaos.check.Hold.Use;
import io.github.dqlite4j.chaos.check.LockChecker;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.workload.Holders.Holder;

/**
 * Reads counters, pauses, and writes them back. Half of them are guarded by locks on
 * their rows, and the others only by advisory locks. A transaction takes one or two locks
 * in random order. Some share them, and some write nothing.
 */
public final class LocksWorkload implements Workload {

	private static final int APPLICATIONS = 3;

	private static final int CLIENTS_PER_APPLICATION = 4;

	private static final int ROWS = 4;

	private static final int KEYS = 4;

	private static final String READ = "SELECT value FROM counter WHERE id = ?";

	private static final List<Use> USES = List.of(Use.SHARES, Use.READS, Use.WRITES, Use.WRITES, Use.WRITES);

	private static final List<String> POLICIES = List.of("", "", "", "", " NOWAIT", " SKIP LOCKED");

	private final WholeLockPace pace = new WholeLockPace();

	private final Holders holders = new Holders();

	@Override
	public String name() {
		return "locks";
	}

	@Override
	public int applications() {
		return APPLICATIONS;
	}

	@Override
	public int clients() {
		return APPLICATIONS * CLIENTS_PER_APPLICATION;
	}

	@Override
	public boolean mayDeadlock() {
		return true;
	}

	@Override
	public void prepare(Client client) {
		client.prepare("CREATE TABLE IF NOT EXISTS fence (passed INTEGER NOT NULL)", "INSERT INTO fence VALUES (0)",
				"CREATE TABLE IF NOT EXISTS counter (id INTEGER PRIMARY KEY, value BIGINT NOT NULL)",
				"INSERT INTO counter SELECT n, 0 FROM generate_series(0, " + (ROWS + KEYS - 1)
						+ ") AS s(n) WHERE true ON CONFLICT DO NOTHING",
				"CREATE TABLE IF NOT EXISTS receipt (token BIGINT NOT NULL)");
	}

	@Override
	public void step(Client client, Random random) {
		this.pace.run(client, () -> {
			Holder holder = this.holders.next();
			holder.transact(client, random, (connection) -> {
				try {
					visit(connection, holder, random, () -> client.think(random));
					return true;
				}
				catch (SQLException ex) {
					if (!"55P03".equals(ex.getSQLState())) {
						throw ex;
					}
					connection.rollback();
					return false;
				}
			});
		});
	}

	private static void visit(Connection connection, Holder holder, Random random, Runnable pause) throws SQLException {
		boolean writes = false;
		for (int id : random.ints(0, ROWS + KEYS).distinct().limit((random.nextInt(4) == 0) ? 2 : 1).toArray()) {
			Use use = USES.get(random.nextInt(USES.size()));
			for (long seen : (id < ROWS) ? lockRow(connection, id, use, random) : lockKey(connection, id, use)) {
				holder.enters(lock(id), use, seen);
				pause.run();
				if (use == Use.WRITES) {
					Numbers.run(connection, "UPDATE counter SET value = ? WHERE id = ?", seen + 1, id);
					writes = true;
				}
			}
		}
		holder.writes(writes);
		if (writes) {
			Numbers.run(connection, "INSERT INTO receipt VALUES (?)", holder.receipt());
		}
	}

	private static List<Long> lockRow(Connection connection, int id, Use use, Random random) throws SQLException {
		String exclusive = random.nextBoolean() ? " FOR UPDATE" : " FOR NO KEY UPDATE";
		return Numbers.run(connection,
				READ + ((use == Use.SHARES) ? " FOR SHARE" : exclusive) + POLICIES.get(random.nextInt(POLICIES.size())),
				id);
	}

	private static List<Long> lockKey(Connection connection, int id, Use use) throws SQLException {
		String function = (use == Use.SHARES) ? "pg_advisory_xact_lock_shared" : "pg_advisory_xact_lock";
		try (PreparedStatement lock = connection
			.prepareStatement("SELECT " + function + ((id % 2 == 0) ? "(?)" : "(7, ?)"))) {
			lock.setInt(1, id);
			lock.executeQuery().next();
		}
		return Numbers.run(connection, READ, id);
	}

	private static String lock(long id) {
		return ((id < ROWS) ? "row " : "key ") + id;
	}

	@Override
	public List<Violation> verify(Client client) {
		return client.lookUp(this::verify).require();
	}

	private List<Violation> verify(Connection connection) throws SQLException {
		List<Long> receipts = Numbers.run(connection, "SELECT token FROM receipt");
		Map<String, Long> counters = new HashMap<>();
		Numbers.rows(connection, "SELECT id, value FROM counter").forEach((row) -> counters.put(lock(row[0]), row[1]));
		List<Hold> committed = this.holders.committed(receipts);
		List<Violation> violations = new ArrayList<>(this.holders.checkReceipts(receipts));
		violations.addAll(LockChecker.checkExclusion(committed));
		violations.addAll(LockChecker.checkCounters(committed, counters));
		violations.addAll(LockChecker.checkSeenValues(this.holders.all(), committed));
		return violations;
	}

	@Override
	public Stream<Outcome> outcomes() {
		return this.holders.outcomes();
	}

	@Override
	public Map<Integer, Long> overlaps() {
		return this.holders.overlaps();
	}

}
