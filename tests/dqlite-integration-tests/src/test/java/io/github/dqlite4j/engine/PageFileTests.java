package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

import io.github.dqlite4j.node.internal.raft.Seed;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.SimulatedDisk;
import io.github.dqlite4j.testing.SimulatedDisk.Trait;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edits {@code page-tables} and {@code paged-snapshots}. For more steps of
 * the model, set {@code -Ddqlite.test.cases} and {@code -Ddqlite.test.seed}.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class PageFileTests {

	private static final int MEGABYTE = 1 << 20;

	private static final int ROWS = 100 * Sheets.PER_MEGABYTE;

	@TempDir
	private Path directory;

	private PagedNodes nodes;

	@BeforeEach
	void prepare() {
		this.nodes = new PagedNodes(this.directory);
	}

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	void dataOfTenTimesTheCacheAgreesWithAModel() throws Exception {
		followModel(Long.getLong("dqlite.test.seed", 1), Integer.getInteger("dqlite.test.cases", 20));
	}

	@Test
	void longerHistoryAgreesWithAModel() throws Exception {
		followModel(2, 80);
	}

	private void followModel(long seed, int steps) throws Exception {
		NodeProcess node = this.nodes.start(1, 100);
		Random random = new Random(seed);
		Map<String, TreeMap<Integer, Integer>> model = new TreeMap<>(Map.of("app", new TreeMap<>()));
		IntStream.range(0, ROWS).forEach((id) -> model.get("app").put(id, 0));
		for (int step = 1; step <= steps; step++) {
			String database = List.copyOf(model.keySet()).get(random.nextInt(model.size()));
			switch (random.nextInt(10)) {
				case 0 -> {
					node.kill();
					node.restart();
				}
				case 1 -> {
					this.nodes.administration().copy(new DatabaseName(database), new DatabaseName("copy" + step));
					model.put("copy" + step, new TreeMap<>(model.get(database)));
					if (model.size() > 3) {
						delete(node, database);
						model.remove(database);
					}
				}
				case 2 -> changeBesideAReader(database, model.get(database), random, step);
				default -> change(database, model.get(database), random, step);
			}
		}
		node.kill();
		assertThat(StoppedNode.read(node.directory()).problems()).isEmpty();
		node.restart();
		for (String database : model.keySet()) {
			try (Connection connection = this.nodes.connect(database)) {
				assertThat(Sheets.read(connection, "true").equals(rowsOf(model.get(database)))).as(database).isTrue();
				assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
			}
		}
		assertThat(this.nodes.usage().pages().cached()).isBetween(1L, 10L * MEGABYTE);
		assertThat(this.nodes.usage().pages().misses()).isGreaterThan(ROWS / 2);
	}

	/**
	 * The reader prevents checkpoints, so a snapshot finds its pages in the WAL.
	 */
	private void changeBesideAReader(String database, TreeMap<Integer, Integer> rows, Random random, int version)
			throws Exception {
		List<String> before = rowsOf(rows);
		try (Connection reader = this.nodes.connect(database)) {
			reader.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
			reader.setReadOnly(true);
			reader.setAutoCommit(false);
			Sheets.read(reader, "id = 0");
			change(database, rows, random, version);
			assertThat(Sheets.read(reader, "true").equals(before)).as("the reader's rows in step " + version).isTrue();
		}
	}

	private void change(String database, TreeMap<Integer, Integer> rows, Random random, int version) throws Exception {
		int first = random.nextInt(ROWS);
		int count = 1 + random.nextInt(500);
		int step = random.nextBoolean() ? 1 : 1 + random.nextInt(40);
		try (Connection connection = this.nodes.connect(database)) {
			if (random.nextInt(5) == 0) {
				Sql.execute(connection, "DELETE FROM sheet WHERE id >= " + first + " AND id < " + (first + count));
				rows.subMap(first, first + count).clear();
			}
			else {
				Sql.execute(connection, Sheets.write(first, count, step, version));
				IntStream.range(0, count).forEach((i) -> rows.put(first + i * step, version));
			}
			assertThat(Sheets.read(connection, "id >= " + first + " AND id < " + (first + 1000)))
				.isEqualTo(rowsOf(rows.subMap(first, first + 1000)));
		}
	}

	private static void delete(NodeProcess node, String database) throws IOException {
		try (RawClient client = new RawClient(node.address()).open(database)) {
			assertThat(client.exec("BEGIN IMMEDIATE; PRAGMA delete_database; COMMIT")).isEqualTo(WatchedNode.DONE);
		}
	}

	private static List<String> rowsOf(Map<Integer, Integer> rows) {
		return rows.entrySet().stream().map((row) -> row.getKey() + "|" + row.getValue()).toList();
	}

	/**
	 * Two whole snapshots would take 160 MB, with the branch.
	 */
	@Test
	void snapshotWritesOnlyTheChangedPages() throws Exception {
		NodeProcess node = this.nodes.start(1, 40);
		this.nodes.administration().copy(new DatabaseName("app"), new DatabaseName("branch"));
		byte[] before = Files.readAllBytes(node.directory().resolve("pages"));
		try (Connection connection = this.nodes.connect("app")) {
			for (int version = 1; version <= 60; version++) {
				Sql.execute(connection, Sheets.write(0, 64, 1, version));
			}
		}
		node.stop();
		byte[] after = Files.readAllBytes(node.directory().resolve("pages"));
		assertThat(after.length).isBetween(40 * MEGABYTE, 43 * MEGABYTE);
		assertThat(IntStream.range(0, before.length / 4096)
			.filter((i) -> !Arrays.equals(before, i * 4096, i * 4096 + 4096, after, i * 4096, i * 4096 + 4096))
			.count()).isLessThan(500);
		assertThat(node.directory().toFile().listFiles((parent, name) -> name.startsWith("snapshot"))).isNotEmpty()
			.allMatch((file) -> file.length() < 1000);
	}

	@Test
	void vacuumReturnsTheSpaceAlthoughNothingIsWrittenAfterIt() throws Exception {
		this.nodes.start(1, 50);
		Awaiting.until("the pages are stored", () -> this.nodes.usage().pages().onDisk() > 45 * MEGABYTE);
		try (Connection connection = this.nodes.connect("app")) {
			Sql.execute(connection, "DELETE FROM sheet", Sheets.write(0, 10, 1, 1), "VACUUM");
			Awaiting.until("the space is free", () -> this.nodes.usage().pages().onDisk() < 6 * MEGABYTE);
			assertThat(Sheets.read(connection, "true")).hasSize(10);
		}
	}

	/**
	 * The query has always been quick, so it begins on the thread of Raft. It reads more
	 * than the cache holds, because any single page may be there: the node scans the
	 * table for its statistics.
	 */
	@Test
	void commitsGoOnWhileAQueryWaitsForTheDisk() throws Exception {
		SimulatedDisk disk = this.nodes.disk(this.nodes.start(1, 30));
		try (Connection reader = this.nodes.connect("app");
				Connection writer = this.nodes.connect("other");
				PreparedStatement query = reader.prepareStatement("SELECT max(version) FROM sheet WHERE id >= ?")) {
			query.setInt(1, 30 * Sheets.PER_MEGABYTE - 1);
			for (int i = 0; i < 200; i++) {
				query.executeQuery().close();
			}
			disk.set(Trait.HOLD_READS, true);
			query.setInt(1, 3000);
			FutureTask<Boolean> cold = new FutureTask<>(() -> query.executeQuery().next());
			new Thread(cold).start();
			Awaiting.until("a read waits", disk::hasHeldARead);
			Sheets.create(writer, 1);
			assertThat(cold).isNotDone();
			disk.set(Trait.HOLD_READS, false);
			assertThat(cold.get()).isTrue();
		}
	}

	/**
	 * A directory without a page file has whole snapshots.
	 */
	@Test
	void directoryWithWholeSnapshotsIsConverted() throws Exception {
		NodeProcess node = this.nodes.start(1, 30);
		node.stop();
		Seed.replacePagedSnapshots(node.directory());
		assertThat(node.directory().resolve("pages")).doesNotExist();
		assertThat(StoppedNode.read(node.directory()).problems()).isEmpty();
		node.restart();
		try (Connection connection = this.nodes.connect("app")) {
			Sql.execute(connection, Sheets.write(0, 1, 1, 1));
			assertThat(Sheets.read(connection, "true")).hasSize(30 * Sheets.PER_MEGABYTE);
		}
		Awaiting.until("there is a paged snapshot",
				() -> node.directory()
					.toFile()
					.listFiles((file) -> file.getName().matches("snapshot[-\\d]+") && file.length() < 1000).length > 0);
	}

	/**
	 * The entries that it lacks are of an earlier term, and have left the memory.
	 */
	@Test
	void memberCatchesUpFromTheFilesOfANewLeader() throws Exception {
		NodeProcess first = this.nodes.start(3, 80);
		NodeProcess absent = this.nodes.follower();
		absent.kill();
		try (Connection connection = this.nodes.connect("app")) {
			for (int version = 1; version <= 40; version++) {
				Sql.execute(connection, Sheets.write(0, 64, 1, version));
			}
		}
		NodeProcess next = this.nodes.all.stream().filter((node) -> node != first && node != absent).toList().get(0);
		long committed = RaftView.status(first).committed();
		Awaiting.until("the next leader has all entries", () -> RaftView.status(next).applied() >= committed);
		first.kill();
		absent.restart();
		Awaiting.until("the member has caught up", () -> RaftView.status(absent).applied() >= committed);
		assertThat(Files.size(absent.directory().resolve("pages"))).as("no second copy").isLessThan(100 * MEGABYTE);
	}

}
