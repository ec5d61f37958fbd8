package io.github.dqlite4j.engine;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.ClusterRecovery;
import io.github.dqlite4j.node.internal.databases.DatabaseFiles;
import io.github.dqlite4j.node.internal.raft.Seed;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RaftView;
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
 * Tests for the edit {@code changed-bytes}. For more steps of the model, set
 * {@code -Ddqlite.test.cases} and {@code -Ddqlite.test.seed}.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class ChangedBytesTests {

	private static final int PAGE = 4096;

	/**
	 * A row of 20 MB that is recent for the leader, but not in the cache of a restarted
	 * node, which has the first rows.
	 */
	private static final int COLD = 11 * Sheets.PER_MEGABYTE;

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

	/**
	 * The commits are more than the threshold of snapshots. Whole pages would take 2.5
	 * MB.
	 */
	@Test
	void smallCommitsAddLittleToTheLog() throws Exception {
		this.nodes.startVoters(3, 0);
		NodeProcess follower = this.nodes.follower();
		updateOneRow(600);
		follower.stop();
		assertThat(snapshotsOf(follower)).isEmpty();
		assertThat(sizeOfLog(follower)).isBetween(600L * 50, 600L * PAGE / 10);
	}

	/**
	 * Neither could be replaced if it lost an old page.
	 */
	@Test
	void twoVotersKeepWholePages() throws Exception {
		this.nodes.startVoters(2, 0);
		NodeProcess follower = this.nodes.follower();
		updateOneRow(100);
		follower.stop();
		assertThat(sizeOfLog(follower)).isGreaterThan(100L * PAGE);
	}

	/**
	 * The entries take 50 KB, and their pages twice the limit of the log.
	 */
	@Test
	void changedPagesCountTowardsTheNextSnapshot() throws Exception {
		NodeProcess leader = this.nodes.startVoters(3, 5);
		long before = RaftView.status(leader).committed();
		for (int first = 0; first < 1200; first += 100) {
			execute(Sheets.write(first, 100, 1, 1));
		}
		for (NodeProcess node : this.nodes.all) {
			Awaiting.until(node + " has a new snapshot", () -> Arrays.stream(snapshotsOf(node))
				.anyMatch((file) -> Long.parseLong(file.getName().split("-")[2]) > before));
		}
	}

	@Test
	void followerGoesOnStoringWhileItWaitsForAnOldPage() throws Exception {
		NodeProcess leader = this.nodes.startVoters(3, 20);
		NodeProcess follower = restart(this.nodes.follower());
		SimulatedDisk disk = this.nodes.disk(follower).set(Trait.HOLD_READS, true);
		long before = RaftView.status(leader).committed();
		execute(Sheets.write(COLD, 1, 1, 1));
		Awaiting.until("the follower waits", disk::hasHeldARead);
		for (int first = COLD; first < COLD + 1000; first += 50) {
			execute(Sheets.write(first, 50, 1, 2));
		}
		RaftView.awaitFollowersOf(leader);
		assertThat(RaftView.status(follower).applied()).isEqualTo(before);
		disk.set(Trait.HOLD_READS, false);
		assertThat(rowsOf(follower, "app", "version = 2")).hasSize(1000);
		assertNoneHasStopped();
	}

	@Test
	void followerThatCannotApplyTakesOnlySoManyEntries() throws Exception {
		NodeProcess leader = this.nodes.startVoters(3, 20);
		NodeProcess follower = restart(this.nodes.follower());
		SimulatedDisk disk = this.nodes.disk(follower).set(Trait.HOLD_READS, true);
		execute(Sheets.write(COLD, 1, 1, 1));
		Awaiting.until("the follower waits", disk::hasHeldARead);
		for (int i = 0; i < 64; i++) {
			execute(Sheets.write(10_000 + i * 64, 64, 1, 2));
		}
		assertThat(RaftView.status(leader).committed() - RaftView.status(follower).committed()).isGreaterThan(32);
		disk.set(Trait.HOLD_READS, false);
		assertThat(rowsOf(follower, "app", "version > 0")).hasSize(1 + 64 * 64);
		assertNoneHasStopped();
	}

	@Test
	void followerThatCannotReadAnOldPageGoesOnWhenItsDiskWorks() throws Exception {
		this.nodes.startVoters(3, 20);
		NodeProcess follower = restart(this.nodes.follower());
		SimulatedDisk disk = this.nodes.disk(follower).set(Trait.FAIL_READS, true);
		execute(Sheets.write(COLD, 1, 1, 1));
		follower.awaitLog("its file pages is damaged at byte");
		disk.set(Trait.FAIL_READS, false);
		assertThat(rowsOf(follower, "app", "version > 0")).containsExactly(COLD + "|1");
	}

	/**
	 * A sole voter applies its log while it starts.
	 */
	@Test
	void recoveredNodeAnswersOnlyWhenItHasTheOldPages() throws Exception {
		NodeProcess survivor = this.nodes.startVoters(3, 20);
		execute(Sheets.write(COLD, 100, 1, 1));
		this.nodes.all.forEach(NodeProcess::kill);
		try (ClusterRecovery recovery = ClusterRecovery.of(List.of(survivor.directory()))) {
			recovery.run(null);
		}
		this.nodes.disk(survivor).set(Trait.UNCACHED, true);
		survivor.restart();
		try (Connection connection = this.nodes.connect("app")) {
			assertThat(Sheets.read(connection, "version = 1")).hasSize(100);
		}
	}

	@Test
	void replicaThatDiffersIsReplaced() throws Exception {
		this.nodes.startVoters(3, 8);
		NodeProcess follower = this.nodes.follower();
		restartWithAnotherRow(follower);
		execute(Sheets.write(10, 1, 1, 1));
		follower.awaitLog("of its database app differs from the leader's");
		follower.awaitLog("joins it again as node");
		assertThat(rowsOf(follower, "app", "true")).hasSize(8 * Sheets.PER_MEGABYTE).contains("10|1");
	}

	/**
	 * A change of its own page would stop both followers.
	 */
	@Test
	void leaderThatDiffersSendsTheWholePage() throws Exception {
		NodeProcess first = this.nodes.startVoters(3, 8);
		NodeProcess differing = this.nodes.follower();
		restartWithAnotherRow(differing);
		this.nodes.lead(differing);
		execute("UPDATE sheet SET version = 1 WHERE id = 10");
		execute(Sheets.write(10, 1, 1, 2));
		assertThat(rowsOf(first, "app", "version > 0")).containsExactly("10|2");
		assertNoneHasStopped();
	}

	@Test
	void randomUpdatesOfTenTimesTheCacheAgreeWithAModel() throws Exception {
		followModel(100, false);
	}

	@Test
	void shrinkingAndCopiedDatabasesAgreeWithAModel() throws Exception {
		followModel(1, true);
	}

	private void followModel(int megabytes, boolean reshapes) throws Exception {
		this.nodes.startVoters(3, megabytes);
		for (NodeProcess node : this.nodes.all) {
			this.nodes.disk(node).set(Trait.UNCACHED, true);
		}
		int size = megabytes * Sheets.PER_MEGABYTE;
		Random random = new Random(Long.getLong("dqlite.test.seed", 1));
		Map<String, TreeMap<Integer, Integer>> model = new HashMap<>(Map.of("app", new TreeMap<>()));
		IntStream.range(0, size).forEach((id) -> model.get("app").put(id, 0));
		for (int step = 1; step <= Integer.getInteger("dqlite.test.cases", 40); step++) {
			String database = (model.size() > 1 && random.nextBoolean()) ? "copy" : "app";
			TreeMap<Integer, Integer> rows = model.get(database);
			try (Connection connection = this.nodes.connect(database)) {
				for (int i = 0; i < 10; i++) {
					update(connection, rows, random, size, step);
				}
				if (reshapes && random.nextInt(3) == 0) {
					int first = random.nextInt(size);
					Sql.execute(connection, "DELETE FROM sheet WHERE id >= " + first, "VACUUM");
					rows.tailMap(first).clear();
				}
			}
			if (reshapes && step % 7 == 0) {
				Awaiting.until("the copy is made", () -> {
					this.nodes.administration().copy(new DatabaseName("app"), new DatabaseName("copy"));
					return true;
				});
				model.put("copy", new TreeMap<>(model.get("app")));
			}
			if (step % 15 == 0) {
				NodeProcess node = (step % 2 == 0) ? this.nodes.leader() : this.nodes.follower();
				assertNoneHasStopped();
				node.kill();
				node.restart();
			}
		}
		for (NodeProcess node : this.nodes.all) {
			for (String database : model.keySet()) {
				assertThat(String.join(",", rowsOf(node, database, "true"))).isEqualTo(model.get(database)
					.entrySet()
					.stream()
					.map((row) -> row.getKey() + "|" + row.getValue())
					.collect(Collectors.joining(",")));
			}
		}
		assertNoneHasStopped();
	}

	private static void update(Connection connection, Map<Integer, Integer> rows, Random random, int size, int version)
			throws SQLException {
		int first = random.nextInt(size);
		int count = 1 + random.nextInt((random.nextInt(40) == 0) ? 600 : 30);
		int distance = 1 + random.nextInt(1 + (size - first) / count);
		Sql.execute(connection, Sheets.write(first, count, distance, version));
		IntStream.range(0, count).forEach((i) -> rows.put(first + i * distance, version));
	}

	private void execute(String sql) throws SQLException {
		try (Connection connection = this.nodes.connect("app")) {
			Sql.execute(connection, sql);
		}
	}

	private void updateOneRow(int times) throws Exception {
		try (Connection connection = this.nodes.connect("app")) {
			for (int version = 1; version <= times; version++) {
				Sql.execute(connection, Sheets.write(0, 1, 1, version));
			}
		}
		this.nodes.awaitCaughtUp();
	}

	private List<String> rowsOf(NodeProcess node, String database, String condition) throws Exception {
		this.nodes.awaitCaughtUp();
		this.nodes.lead(node);
		try (Connection connection = this.nodes.connect(database)) {
			return Sheets.read(connection, condition);
		}
	}

	private NodeProcess restart(NodeProcess node) throws Exception {
		node.stop();
		node.restart();
		this.nodes.awaitCaughtUp();
		return node;
	}

	/**
	 * Change a letter of row 10 in the snapshots, with checksums that agree.
	 */
	private void restartWithAnotherRow(NodeProcess node) throws Exception {
		node.stop();
		for (File snapshot : snapshotsOf(node)) {
			DatabaseFiles files = new DatabaseFiles(this.directory);
			try (files) {
				files.load(snapshot.toPath(), (bytes) -> {
				});
			}
			Map<String, CheckedFile> databases = files.byName();
			Path app = databases.get("app").path();
			replace(app, "sheet 10 in", "Sheet 10 in");
			databases.put("app", CheckedFile.of(app));
			Seed.writeSnapshot(snapshot.toPath(), databases);
		}
		node.restart();
		this.nodes.awaitCaughtUp();
	}

	private static void replace(Path file, String text, String replacement) throws IOException {
		Files.writeString(file, Files.readString(file, StandardCharsets.ISO_8859_1).replace(text, replacement),
				StandardCharsets.ISO_8859_1);
	}

	private static File[] snapshotsOf(NodeProcess node) {
		return node.directory().toFile().listFiles((parent, name) -> name.matches("snapshot[-\\d]+"));
	}

	private static long sizeOfLog(NodeProcess stopped) {
		return Arrays.stream(stopped.directory().toFile().listFiles((parent, name) -> name.matches("\\d+-\\d+")))
			.mapToLong(File::length)
			.sum();
	}

	private void assertNoneHasStopped() {
		assertThat(this.nodes.all).noneMatch((node) -> node.log().contains("has stopped replicating"));
	}

}
