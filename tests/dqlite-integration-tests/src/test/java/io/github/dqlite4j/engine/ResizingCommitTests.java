package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.engine.WatchedNode.DONE;
import static io.github.dqlite4j.engine.WatchedNode.numbers;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that followers apply entries which are shared by commits that grow and shrink a
 * database. A gate holds one entry back, so that the next commits always gather. Writers
 * wait for a change of the schema, so a {@code DROP} or {@code VACUUM} ends its entry.
 * For more random databases, set {@code -Ddqlite.test.cases} and
 * {@code -Ddqlite.test.seed}.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class ResizingCommitTests {

	private static final int SIGTERM = 143;

	private static final List<String> TABLES = List.of("a", "b", "c", "d");

	private static final String VACUUM = "VACUUM";

	private final EntryGate gate = new EntryGate();

	private final SlowLinkCluster cluster = new SlowLinkCluster().behind(this.gate);

	/** The tables of each database. */
	private final Map<String, Map<String, Rows>> model = new LinkedHashMap<>();

	private long commits;

	private long entries;

	@BeforeEach
	void startCluster(@TempDir Path directory) throws Exception {
		this.cluster.start(directory, "--latency", "250");
		Awaiting.until("the log has the newest format",
				() -> RaftView.status(this.cluster.leader()).format().current() == LogFormat.BUNDLED);
	}

	@AfterEach
	void stopCluster() {
		this.cluster.close();
	}

	/**
	 * The delete changes pages that the {@code VACUUM} cuts off.
	 */
	@Test
	void lastTableIsEmptiedInTheEntryOfAVacuum() throws Exception {
		WatchedNode database = newDatabase();
		Sql.execute(database.url(), "/* verbatim */ " + insert("d", new Rows(20, 0), 0));
		commitTogether(database, List.of(empty(tablesOf(database), "a"), "DELETE FROM d", VACUUM));
		assertThat(this.entries).isEqualTo(2);
		assertThat(database.number("PRAGMA page_count")).isEqualTo(1 + TABLES.size());
		compareMembersAndStopThem();
	}

	/**
	 * A follower closes a database in the state after its last entry, so many short
	 * histories find more than a long one.
	 */
	@Test
	void randomCommitsAgreeWithAModel() throws Exception {
		Random random = new Random(Long.getLong("dqlite.test.seed", 1));
		for (int i = 0; i < Integer.getInteger("dqlite.test.cases", 12); i++) {
			WatchedNode database = newDatabase();
			Map<String, Rows> tables = tablesOf(database);
			for (int round = random.nextInt(6); round >= 0; round--) {
				List<String> writes = new ArrayList<>();
				boolean empties = random.nextInt((round == 0) ? 2 : 6) == 0;
				for (String table : TABLES) {
					writes.add(empties ? empty(tables, table) : change(tables, table, random));
				}
				Collections.shuffle(writes, random);
				if (random.nextInt(3) > 0) {
					writes.add(VACUUM);
				}
				else if (round == 0) {
					String table = TABLES.get(random.nextInt(TABLES.size()));
					tables.remove(table);
					writes.add("DROP TABLE " + table);
				}
				commitTogether(database, writes);
			}
		}
		assertThat(this.entries).as("entries for %d commits", this.commits).isLessThan(this.commits * 2 / 3);
		compareMembersAndStopThem();
	}

	private static String empty(Map<String, Rows> tables, String table) {
		Rows old = tables.put(table, new Rows(0, 0));
		// the same commit may also grow the database first
		return ((old.count() > 0) ? "" : insert(table, new Rows(5, 0), 0) + "; ") + "DELETE FROM " + table;
	}

	private static String change(Map<String, Rows> tables, String table, Random random) {
		Rows old = tables.get(table);
		int choice = (old.count() > 0) ? random.nextInt(5) : 0;
		if (choice <= 1) {
			// above 1 MB, a commit keeps the write lock
			int more = 1 + random.nextInt((random.nextInt(20) == 0) ? 600 : 30);
			tables.put(table, new Rows(old.count() + more, old.version()));
			return insert(table, tables.get(table), old.count());
		}
		if (choice == 2) {
			tables.put(table, new Rows(old.count(), old.version() + 1));
			return "UPDATE " + table + " SET version = version + 1";
		}
		// a write that changes nothing would not wait for the gate
		if (choice == 3 && old.count() > 1) {
			tables.put(table, new Rows(1 + random.nextInt(old.count() - 1), old.version()));
			return "DELETE FROM " + table + " WHERE id > " + tables.get(table).count();
		}
		return empty(tables, table);
	}

	private static String insert(String table, Rows rows, int present) {
		return numbers(rows.count()) + "INSERT INTO " + table + " SELECT i, " + rows.version() + ", " + body(table, "i")
				+ " FROM n WHERE i > " + present;
	}

	private static String body(String table, String id) {
		return "printf('%3000s', '" + table + "' || " + id + ")";
	}

	private WatchedNode newDatabase() throws Exception {
		WatchedNode database = new WatchedNode(this.cluster.leader());
		this.model.put(nameOf(database), new TreeMap<>());
		StringBuilder schema = new StringBuilder("BEGIN; DROP TABLE t; ");
		for (String table : TABLES) {
			schema.append("CREATE TABLE " + table + " (id INTEGER PRIMARY KEY, version INTEGER, body TEXT); ");
			tablesOf(database).put(table, new Rows(0, 0));
		}
		try (RawClient client = database.client("creator")) {
			assertThat(client.exec(schema + "COMMIT")).isEqualTo(DONE);
		}
		return database;
	}

	private Map<String, Rows> tablesOf(WatchedNode database) {
		return this.model.get(nameOf(database));
	}

	private static String nameOf(WatchedNode database) {
		return database.url().substring(database.url().lastIndexOf('/') + 1);
	}

	/**
	 * Run each write on a connection of its own, while the entry of the first can't reach
	 * the followers.
	 */
	private void commitTogether(WatchedNode database, List<String> writes) throws Exception {
		long before = database.status("last_index");
		List<RawClient> clients = new ArrayList<>();
		this.gate.close();
		try {
			for (String write : writes) {
				String name = "writer " + ++this.commits;
				RawClient client = database.client(name);
				clients.add(client);
				client.sendExec(write.equals(VACUUM) ? write : "BEGIN IMMEDIATE; " + write + "; COMMIT");
				Awaiting.until(name + " waits", () -> Set.of("committing", "waiting for lock")
					.contains(database.connection(name).orElseThrow().state()));
			}
			this.gate.open();
			for (RawClient client : clients) {
				assertThat(client.receive()).as("one of %s", writes).isEqualTo(DONE);
			}
		}
		finally {
			for (RawClient client : clients) {
				client.close();
			}
		}
		this.entries += database.status("last_index") - before;
	}

	private void compareMembersAndStopThem() throws Exception {
		for (NodeProcess node : this.cluster) {
			this.cluster.transferLeadershipTo(node);
			for (String database : this.model.keySet()) {
				try (Connection connection = DriverManager.getConnection(this.cluster.url(database))) {
					compare(connection, this.model.get(database));
				}
			}
		}
		// the leader is the last, so nobody has to take over
		for (NodeProcess node : this.cluster) {
			node.stop();
			assertThat(node.exitStatus()).as(node::log).isEqualTo(SIGTERM);
			assertThat(node.log()).doesNotContain("has stopped replicating");
		}
	}

	private static void compare(Connection connection, Map<String, Rows> tables) throws Exception {
		assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
		assertThat(Sql.rows(connection, "SELECT name FROM sqlite_schema ORDER BY name"))
			.containsExactlyElementsOf(tables.keySet());
		for (String table : tables.keySet()) {
			Rows rows = tables.get(table);
			assertThat(Sql.rows(connection,
					"/* verbatim */ SELECT count(*), coalesce(max(id), 0), count(*) FILTER (WHERE version = "
							+ rows.version() + " AND body = " + body(table, "id") + ") FROM " + table))
				.containsExactly(rows.count() + "|" + rows.count() + "|" + rows.count());
		}
	}

	/**
	 * The rows of a table, with the IDs from 1.
	 */
	private record Rows(int count, int version) {
	}

}
