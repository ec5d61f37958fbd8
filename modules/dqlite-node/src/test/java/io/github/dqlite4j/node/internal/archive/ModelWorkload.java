package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Changes a cluster, and knows what it held at each time. One thread takes seeded steps
 * in a database and its copies. Others insert into a ledger, so that commits are shared
 * and leaders die in the middle of some.
 */
final class ModelWorkload implements AutoCloseable {

	private static final List<String> DATABASES = List.of("app", "branch1", "branch2");

	private static final int WRITERS = 3;

	private static final int KEYS = 30;

	private final String url;

	private final Random random;

	private final Map<String, NavigableMap<Integer, String>> tables = new TreeMap<>();

	/** The rows of each database, by when their step was acknowledged. */
	private final NavigableMap<Instant, Step> steps = new TreeMap<>();

	private final Map<String, Instant> begun = new ConcurrentHashMap<>();

	private final Map<String, Instant> acknowledged = new ConcurrentHashMap<>();

	private final ExecutorService writers = Executors.newFixedThreadPool(WRITERS);

	ModelWorkload(List<String> addresses, Random random) throws SQLException {
		this.url = "jdbc:dqlite://" + String.join(",", addresses) + "/";
		this.random = random;
		repeat("ledger", "CREATE TABLE IF NOT EXISTS ledger (id TEXT PRIMARY KEY)");
		repeat("app", "CREATE TABLE IF NOT EXISTS t (k INTEGER PRIMARY KEY, v TEXT)");
		this.tables.put("app", new TreeMap<>());
		remember(Instant.now());
		for (int i = 0; i < WRITERS; i++) {
			this.writers.execute(this::insertUntilClosed);
		}
	}

	private void insertUntilClosed() {
		while (!this.writers.isShutdown()) {
			String id = UUID.randomUUID().toString();
			this.begun.put(id, Instant.now());
			repeat("ledger", "INSERT OR IGNORE INTO ledger VALUES ('" + id + "')");
			this.acknowledged.put(id, Instant.now());
			// all writers wake at the same time
			LockSupport.parkNanos(50_000_000 - Math.floorMod(System.nanoTime(), 50_000_000));
		}
	}

	void step() {
		Instant start = Instant.now();
		String database = List.copyOf(this.tables.keySet()).get(this.random.nextInt(this.tables.size()));
		String other = DATABASES.get((DATABASES.indexOf(database) + 1 + this.random.nextInt(2)) % DATABASES.size());
		int key = this.random.nextInt(KEYS);
		switch (this.random.nextInt(12)) {
			case 0 -> repeat(database, "VACUUM");
			case 1 -> {
				Awaiting.until("the database is copied", () -> {
					TestArchive.copy(this.url + database, database, other);
					return true;
				});
				this.tables.put(other, new TreeMap<>(this.tables.get(database)));
			}
			case 2, 3 -> {
				repeat(database, "DELETE FROM t WHERE k >= " + key);
				this.tables.get(database).tailMap(key).clear();
			}
			// too many pages for a shared commit
			case 4 -> put(database, key, 1_200_000);
			default -> put(database, key, 1 + this.random.nextInt(9000));
		}
		remember(start);
	}

	private void put(String database, int key, int length) {
		char letter = (char) ('a' + this.random.nextInt(26));
		repeat(database,
				"INSERT OR REPLACE INTO t VALUES (" + key + ", printf('%." + length + "c', '" + letter + "'))");
		this.tables.get(database).put(key, key + "|" + letter + "|" + length + "|0");
	}

	private void remember(Instant start) {
		Map<String, List<String>> rows = new TreeMap<>();
		this.tables.forEach((name, table) -> rows.put(name, List.copyOf(table.values())));
		this.steps.put(Instant.now(), new Step(start, rows));
	}

	/**
	 * Each statement has the same effect if it runs twice.
	 */
	private void repeat(String database, String sql) {
		Awaiting.until(sql, () -> {
			Sql.execute(this.url + database, sql);
			return true;
		});
	}

	List<Instant> times() {
		return List.copyOf(this.steps.keySet());
	}

	/**
	 * Check that a restore has all that was acknowledged before a time, and nothing that
	 * began after it.
	 */
	void check(TestArchive archive, Replayed replayed, Instant time) throws IOException, SQLException {
		List<Map<String, List<String>>> allowed = new ArrayList<>(
				List.of(this.steps.floorEntry(time).getValue().rows()));
		Map.Entry<Instant, Step> next = this.steps.higherEntry(time);
		if (next != null && next.getValue().begun().isBefore(time)) {
			allowed.add(next.getValue().rows());
		}
		try (DqliteNode node = archive.seeded(replayed).start()) {
			Map<String, List<String>> rows = new TreeMap<>();
			for (String name : replayed.databases().keySet()) {
				String restored = TestArchive.url(node, name);
				assertThat(Sql.rows(restored, "PRAGMA integrity_check")).containsExactly("ok");
				assertThat(replayed.databases().get(name))
					.hasSize(Entry.PAGE_SIZE * Sql.number(restored, "PRAGMA page_count"));
				if (DATABASES.contains(name)) {
					rows.put(name, Sql.rows(restored,
							"SELECT k, substr(v, 1, 1), length(v), length(ltrim(v, substr(v, 1, 1))) FROM t ORDER BY k"));
				}
			}
			assertThat(rows).as("the databases at %s", time).isIn(allowed);
			Set<String> ids = new HashSet<>(Sql.rows(TestArchive.url(node, "ledger"), "SELECT id FROM ledger"));
			assertThat(ids).as("begun after %s", time).noneMatch((id) -> this.begun.get(id).isAfter(time));
			assertThat(this.acknowledged.entrySet()).as("lost before %s", time)
				.noneMatch((each) -> each.getValue().isBefore(time) && !ids.contains(each.getKey()));
		}
	}

	@Override
	public void close() {
		this.writers.shutdown();
		Awaiting.until("the writers have ended", this.writers::isTerminated);
	}

	private record Step(Instant begun, Map<String, List<String>> rows) {
	}

}
