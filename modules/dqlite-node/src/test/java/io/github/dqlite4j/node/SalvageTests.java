package io.github.dqlite4j.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.github.dqlite4j.node.ClusterRecovery.Salvage;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import io.github.dqlite4j.testing.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.node.PagedDirectory.awaitSnapshots;
import static io.github.dqlite4j.node.PagedDirectory.builder;
import static io.github.dqlite4j.node.PagedDirectory.connect;
import static io.github.dqlite4j.node.PagedDirectory.recover;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for the recovery of directories with damaged pages. {@link SalvageModelTests} has
 * the pages of tables and indexes.
 */
@Tag("slow")
class SalvageTests {

	private static final String TABLE = "CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER, body TEXT)";

	/** A page for each row. */
	private static final String ROWS = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 40)"
			+ " INSERT INTO t SELECT i, 0, printf('%-3000d', i) FROM n";

	private static final String SUMS = "SELECT count(*), sum(v) FROM t WHERE body = printf('%-3000d', id)";

	private static final String LEAVES = "SELECT pageno FROM dbstat WHERE pagetype = 'leaf' AND name = ";

	private final List<Integer> pages = new ArrayList<>();

	@TempDir
	private Path directory;

	@Test
	void namesTheLossAndChangesNothingUntilItIsRun() throws Exception {
		PagedDirectory files = write(LEAVES + "'t'", TABLE, ROWS, "CREATE TABLE child (t REFERENCES t)",
				"PRAGMA user_version = 7");
		DirectoryImage damaged = lay(files.without(List.of(this.pages.get(3))));
		try (ClusterRecovery recovery = ClusterRecovery.of(List.of(this.directory))) {
			Salvage salvage = recovery.salvage(null);
			assertThat(salvage.losses())
				.containsExactly("The table t of the database app has lost rows. Rows that are saved: 39.");
			assertThat(salvage.remarks()).singleElement().asString().contains("foreign keys of child", "rows of t");
		}
		assertThat(DirectoryImage.of(this.directory).files()).isEqualTo(damaged.files());
		String cluster = StoppedNode.read(this.directory).cluster().orElseThrow().toString();
		recover(this.directory);
		DirectoryImage after = DirectoryImage.of(this.directory);
		assertThat(after.bytes(after.names("set-aside/.*/pages").get(0))).isEqualTo(damaged.bytes(RaftDirectory.PAGES));
		assertThat(StoppedNode.read(this.directory).cluster().orElseThrow().recoveredFrom()).contains(cluster);
		assertThat(query(SUMS, "PRAGMA user_version")).containsExactly("39|0", "7");
	}

	@Test
	void laterEntriesMakeUpForPagesThatTheyRewriteOrFree() throws Exception {
		write(LEAVES + "'t'", TABLE, ROWS);
		try (DqliteNode node = builder(this.directory).start(); Connection connection = connect(node, "app")) {
			Sql.execute(connection, "UPDATE t SET v = 5 WHERE id = 3", "DELETE FROM t WHERE id > 20");
		}
		lay(new PagedDirectory(this.directory, "app").without(List.of(this.pages.get(2), this.pages.get(30))));
		assertThat(recover(this.directory).losses()).isEmpty();
		assertThat(query(SUMS)).containsExactly("20|5");
	}

	@Test
	void oneFlippedBitInTheFirstPageOrAChunkCostsNothing() throws Exception {
		PagedDirectory files = write("SELECT 1", TABLE, ROWS);
		for (List<Integer> places : List.of(files.places(1), files.chunkPlaces(1))) {
			DirectoryImage image = files.image();
			places.forEach((place) -> image.flip(RaftDirectory.PAGES, place + 101, 2));
			lay(image);
			assertThatExceptionOfType(NodeStartException.class)
				.isThrownBy(() -> builder(this.directory).start().close());
			assertThat(recover(this.directory).losses()).isEmpty();
			assertThat(query(SUMS)).containsExactly("40|0");
		}
	}

	@Test
	void rowsOfALostSchemaGoToLostAndFound() throws Exception {
		PagedDirectory files = write("SELECT 1", TABLE, ROWS, "DELETE FROM t WHERE id > 30");
		lay(files.without(List.of(1)));
		Salvage salvage = recover(this.directory);
		assertThat(salvage.tables()).isEqualTo(Map.of("app", List.of("sqlite_schema")));
		assertThat(String.join(" ", salvage.remarks())).contains("lost_and_found has 30 rows", "user_version");
		assertThat(query("SELECT count(*), max(id) FROM lost_and_found WHERE c3 = printf('%-3000d', id)"))
			.containsExactly("30|30");
	}

	/**
	 * The rows of a table and of its indexes are on the same page of the schema, or not.
	 */
	@Test
	void eachPageOfALargeSchemaCostsOnlyItsDefinitions() throws Exception {
		List<String> statements = new ArrayList<>();
		for (int i = 0; i < 6; i++) {
			statements.add("CREATE TABLE t" + i + " (id INTEGER PRIMARY KEY AUTOINCREMENT, /* "
					+ "-".repeat(3870 - 500 * i) + " */ a UNIQUE, b UNIQUE)");
			statements.add("CREATE TRIGGER g" + i + " AFTER DELETE ON t" + i + " BEGIN SELECT 1; END");
			statements.add("INSERT INTO t" + i + " (a, b) VALUES ('row " + i + "', 1)");
		}
		PagedDirectory files = write("SELECT pageno FROM dbstat WHERE name = 'sqlite_schema'",
				statements.toArray(String[]::new));
		assertThat(this.pages).hasSizeGreaterThan(4);
		for (int page : this.pages) {
			lay(files.without(List.of(page)));
			Salvage salvage = recover(this.directory);
			assertThat(salvage.tables().get("app")).contains("sqlite_schema");
			List<String> tables = query("SELECT name FROM sqlite_schema WHERE name GLOB 't[0-9]'");
			assertThat(tables).hasSizeGreaterThanOrEqualTo((page == 1) ? 6 : 4);
			assertThat(query(IntStream.range(0, 6)
				.mapToObj((i) -> tables.contains("t" + i) ? "SELECT a FROM t" + i + " WHERE b = 1"
						: "SELECT c2 FROM lost_and_found WHERE id = 1 AND c2 = 'row " + i + "'")
				.toArray(String[]::new))).containsExactly("row 0", "row 1", "row 2", "row 3", "row 4", "row 5");
		}
	}

	/**
	 * The log does not lead from the older snapshot to the newer one here.
	 */
	@Test
	void olderSnapshotStandsInForALostChunkOrFirstPage() throws Exception {
		write("SELECT 1", TABLE, ROWS, "CREATE TABLE other AS SELECT 1 AS x");
		try (DqliteNode node = builder(this.directory).snapshots(32, 32).start();
				Connection connection = connect(node, "app")) {
			awaitSnapshots(1, node);
			Sql.execute(connection, "UPDATE t SET v = 1 WHERE id = 3", "PRAGMA user_version = 1");
			awaitSnapshots(1, node);
		}
		PagedDirectory files = new PagedDirectory(this.directory, "app");
		long newest = StoppedNode.read(this.directory).state().snapshot().index();
		for (List<Integer> places : List.of(files.chunkPlaces(1), files.places(1))) {
			DirectoryImage image = files.withoutSlots(places);
			image.names(DirectoryImage.CLOSED)
				.stream()
				.filter((name) -> DirectoryImage.lastIndex(name) <= newest)
				.forEach(image::delete);
			lay(image);
			Salvage salvage = recover(this.directory);
			boolean isChunk = places.equals(files.chunkPlaces(1));
			assertThat(salvage.losses()).hasSize(isChunk ? 3 : 1).allMatch((loss) -> loss.contains("earlier state"));
			assertThat(query(SUMS)).containsExactly(isChunk ? "40|0" : "40|1");
		}
	}

	@Test
	void rebuildsFullTextIndexes() throws Exception {
		PagedDirectory files = write(
				"SELECT min(pageno) FROM dbstat WHERE name GLOB 'f_*' AND pagetype = 'leaf'"
						+ " GROUP BY name ORDER BY name",
				TABLE, ROWS, "CREATE VIRTUAL TABLE f USING fts5 (body)", "INSERT INTO f SELECT 'word ' || body FROM t");
		assertThat(this.pages).hasSize(5);
		for (int page : this.pages) {
			lay(files.without(List.of(page)));
			Salvage salvage = recover(this.directory);
			boolean isContent = page == this.pages.get(1);
			assertThat(salvage.remarks()).isEmpty();
			assertThat(salvage.tables()).isEqualTo(isContent ? Map.of("app", List.of("f")) : Map.of());
			assertThat(query("SELECT count(*) FROM f WHERE f MATCH 'word'")).containsExactly(isContent ? "39" : "40");
		}
	}

	@Test
	void rebuildsIndexesWithTheEnginesFunctionsAndKeepsSequences() throws Exception {
		try (DqliteNode node = builder(this.directory).snapshots(8, 8).start();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app")) {
			Sql.execute(connection,
					"CREATE TABLE item (id int PRIMARY KEY, no serial, name text, price numeric(30, 2))",
					"CREATE UNIQUE INDEX by_name ON item (lower(name))", "CREATE INDEX by_price ON item (price)",
					"INSERT INTO item (id, name, price) VALUES (1, 'Äpfel', 10.5), (2, 'Öl', 9)");
			this.pages.add((int) Sql.number(connection, "/* verbatim */ " + LEAVES + "'by_name'"));
			awaitSnapshots(2, node);
		}
		lay(new PagedDirectory(this.directory, "app").without(this.pages));
		assertThat(recover(this.directory).losses()).isEmpty();
		try (DqliteNode node = builder(this.directory).start();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app")) {
			assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
			assertThat(Sql.rows(connection, "SELECT id FROM item WHERE lower(name) = 'öl'")).containsExactly("2");
			assertThat(Sql.number(connection, "SELECT nextval('item_no_seq')")).isGreaterThan(2);
		}
	}

	/**
	 * With three voters, the entry of an update has only the changed bytes.
	 */
	@Test
	void membersMendEachOtherAndTheLastOneKeepsAllOtherRows() throws Exception {
		List<Path> paths = List.of(this.directory.resolve("a"), this.directory.resolve("b"),
				this.directory.resolve("c"));
		List<PagedDirectory> files = new ArrayList<>();
		try (TestCluster<DqliteNode> cluster = new TestCluster<>(DqliteNode::address)) {
			for (Path path : paths) {
				cluster.keep(builder(path).snapshots(64, 64).join(cluster.addresses()).start());
			}
			cluster.awaitVoters();
			try (Connection connection = connect(cluster.get(0), "app")) {
				Sql.execute(connection, TABLE, ROWS);
				Sql.rows(connection, LEAVES + "'t'").forEach((page) -> this.pages.add(Integer.valueOf(page)));
				awaitSnapshots(2, cluster.toArray(DqliteNode[]::new));
				// until the log no longer begins with the first entry
				awaitSnapshots(2, cluster.toArray(DqliteNode[]::new));
				Sql.execute(connection, "UPDATE t SET v = 2 WHERE id = 3", "UPDATE t SET v = 3 WHERE id = 3");
			}
		}
		for (Path path : paths) {
			files.add(new PagedDirectory(path, "app"));
		}
		files.get(0).without(List.of(this.pages.get(2), this.pages.get(5))).writeTo(paths.get(0));
		files.get(1).without(List.of(this.pages.get(7))).writeTo(paths.get(1));
		files.get(2).without(List.of(this.pages.get(8))).writeTo(paths.get(2));
		DirectoryImage first = DirectoryImage.of(paths.get(0));
		assertThat(recover(paths.toArray(Path[]::new)).losses()).isEmpty();
		Path survivor = paths.stream()
			.filter((path) -> Files.exists(path.resolve("set-aside")))
			.findFirst()
			.orElseThrow();
		assertThat(query(survivor, SUMS)).containsExactly("40|3");
		lay(first);
		assertThat(recover(this.directory).tables()).isEqualTo(Map.of("app", List.of("t")));
		assertThat(query(SUMS)).containsExactly("38|0");
	}

	@Test
	void interruptedReplacementKeepsTheNodeStoppedAndIsFinished() throws Exception {
		PagedDirectory files = write(LEAVES + "'t'", TABLE, ROWS);
		lay(files.without(List.of(this.pages.get(3))));
		DirectoryImage interrupted;
		try (ClusterRecovery recovery = ClusterRecovery.of(List.of(this.directory))) {
			recovery.salvage(null);
			interrupted = DirectoryImage.of(this.directory);
		}
		interrupted.put(RaftDirectory.PROGRESS, interrupted.bytes("salvage/result/" + RaftDirectory.PROGRESS));
		for (String gone : List.of("nothing", DirectoryImage.CLOSED + "|metadata.|pages")) {
			lay(interrupted.copy().delete(gone));
			assertThatExceptionOfType(NodeStartException.class)
				.isThrownBy(() -> builder(this.directory).start().close());
			assertThatIOException().isThrownBy(() -> ClusterRecovery.of(List.of(this.directory)))
				.withMessageContaining("Start it");
			assertThat(query(SUMS)).containsExactly("39|0");
		}
	}

	/**
	 * Run statements on a new node until only its file of pages has their result.
	 * @param wanted returns the numbers of the pages that the test is about
	 */
	private PagedDirectory write(String wanted, String... statements) throws Exception {
		try (DqliteNode node = builder(this.directory).snapshots(8, 8).start();
				Connection connection = connect(node, "app")) {
			Sql.execute(connection, statements);
			Sql.rows(connection, wanted).forEach((page) -> this.pages.add(Integer.valueOf(page)));
			awaitSnapshots(2, node);
		}
		return new PagedDirectory(this.directory, "app");
	}

	private DirectoryImage lay(DirectoryImage image) throws Exception {
		TemporaryDirectory.remove(this.directory);
		image.writeTo(this.directory);
		return image;
	}

	private List<String> query(String... queries) throws Exception {
		return query(this.directory, queries);
	}

	private static List<String> query(Path directory, String... queries) throws Exception {
		List<String> rows = new ArrayList<>();
		try (DqliteNode node = builder(directory).start(); Connection connection = connect(node, "app")) {
			assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
			for (String query : queries) {
				rows.addAll(Sql.rows(connection, query));
			}
		}
		return rows;
	}

}
