package io.github.dqlite4j.node;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.github.dqlite4j.node.ClusterRecovery.Salvage;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static io.github.dqlite4j.node.PagedDirectory.builder;
import static io.github.dqlite4j.node.PagedDirectory.connect;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Recovers random databases with random bad pages. The model knows from SQLite's
 * {@code dbstat} on which pages each row is.
 */
@Tag("slow")
class SalvageModelTests {

	private static final int ROUNDS = 8;

	/** The rows of each table in its order. */
	private final Map<String, List<Row>> tables = new TreeMap<>();

	/** The table or index of each page that is in use. */
	private final Map<Integer, String> owners = new HashMap<>();

	/** The roots and inner pages. */
	private final Set<Integer> parents = new TreeSet<>();

	@TempDir
	private Path directory;

	static LongStream seeds() {
		long first = Long.getLong("salvage.seed", 1);
		return LongStream.range(first, first + Integer.getInteger("salvage.seeds", 4));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void savesExactlyTheRowsOnSoundPages(long seed) throws Exception {
		Random random = new Random(seed * 0x9e3779b97f4a7c15L);
		List<String> schema;
		try (DqliteNode node = builder(this.directory).snapshots(8, 8).start();
				Connection connection = connect(node, "app")) {
			for (int table = 2 + random.nextInt(4); table > 0; table--) {
				createTable(connection, "t" + table, random);
			}
			// free pages that look like those of a table
			createTable(connection, "dropped", random);
			Sql.execute(connection, "DROP TABLE dropped");
			this.tables.remove("dropped");
			readModel(connection);
			schema = schema(connection);
			PagedDirectory.awaitSnapshots(2, node);
		}
		PagedDirectory files = new PagedDirectory(this.directory, "app");
		for (int round = 0; round < ROUNDS; round++) {
			Set<Integer> bad = choosePages(files, random, (round % 2 == 0) ? 1 : 2 + random.nextInt(6));
			TemporaryDirectory.remove(this.directory);
			files.without(bad).writeTo(this.directory);
			try {
				check(bad, PagedDirectory.recover(this.directory), schema);
			}
			catch (Exception | AssertionError ex) {
				throw new AssertionError("Seed " + seed + " with the bad pages "
						+ bad.stream()
							.map((page) -> page + " of " + this.owners.get(page)
									+ (this.parents.contains(page) ? " (parent)" : ""))
							.toList(),
						ex);
			}
		}
	}

	/**
	 * Each row has a text {@code v} that no other has. Long keys and rows give trees of
	 * three levels.
	 */
	private void createTable(Connection connection, String table, Random random) throws SQLException {
		boolean hasRowIds = random.nextInt(3) > 0;
		String others = IntStream.range(0, random.nextInt(4))
			.mapToObj((i) -> ", c" + i + List.of(" DEFAULT 1.5", " DEFAULT 'a,(b'", " NOT NULL DEFAULT x'00ff'").get(i))
			.collect(Collectors.joining());
		Sql.execute(connection,
				"CREATE TABLE " + table + (hasRowIds ? " (k INTEGER PRIMARY KEY, v TEXT UNIQUE" + others + ")"
						: " (k, v TEXT" + others + ", PRIMARY KEY (v COLLATE NOCASE DESC, k)) WITHOUT ROWID"));
		if (random.nextBoolean()) {
			Sql.execute(connection, "CREATE INDEX " + table + "_i ON " + table + " (substr(v, 1, 20), k) WHERE k % 3");
		}
		int width = List.of(1, 60, 900, 3000, 12_000).get(random.nextInt(5));
		long step = List.of(1L, 7L, 1L << 50).get(random.nextInt(3));
		Sql.execute(connection,
				"WITH RECURSIVE n (i) AS (SELECT -100 UNION ALL SELECT i + 1 FROM n LIMIT "
						+ random.nextInt(Math.min(4000, 3_000_000 / width)) + ") INSERT INTO " + table
						+ " (k, v) SELECT i * " + step + ", printf('%d " + table
						+ " %.*c', i * 7919 % 10007, abs(i * 613) % " + width + ", 'x') FROM n",
				"DELETE FROM " + table + " WHERE k / " + step + " / 40 % 7 = " + random.nextInt(7));
		if (random.nextInt(4) == 0) {
			Sql.execute(connection, "ALTER TABLE " + table + " ADD COLUMN added DEFAULT 3");
		}
		this.tables.put(table, new ArrayList<>());
	}

	private void readModel(Connection connection) throws SQLException {
		Map<String, String[]> byPath = new HashMap<>();
		for (String line : Sql.rows(connection, "SELECT name, path, pageno, pagetype, ncell FROM dbstat")) {
			String[] page = line.split("\\|");
			byPath.put(page[0] + page[1], page);
			this.owners.put(Integer.parseInt(page[2]), page[0]);
			if (page[1].equals("/") || page[3].equals("internal")) {
				this.parents.add(Integer.parseInt(page[2]));
			}
		}
		for (Map.Entry<String, List<Row>> table : this.tables.entrySet()) {
			boolean hasRowIds = Sql.number(connection,
					"SELECT wr FROM pragma_table_list('" + table.getKey() + "')") == 0;
			List<Set<Integer>> pages = new ArrayList<>();
			addPagesOfRows(byPath, table.getKey() + "/", hasRowIds, pages);
			List<String> rows = rows(connection, table.getKey(), hasRowIds ? "k" : "v COLLATE NOCASE DESC, k");
			assertThat(pages).hasSameSizeAs(rows);
			IntStream.range(0, rows.size()).forEach((i) -> table.getValue().add(new Row(rows.get(i), pages.get(i))));
		}
	}

	private static void addPagesOfRows(Map<String, String[]> byPath, String path, boolean hasRowIds,
			List<Set<Integer>> rows) {
		String[] page = byPath.get(path);
		boolean isLeaf = page[3].equals("leaf");
		int cells = Integer.parseInt(page[4]);
		for (int cell = 0; cell <= cells; cell++) {
			String below = path + "%03x".formatted(cell);
			if (!isLeaf) {
				addPagesOfRows(byPath, below + "/", hasRowIds, rows);
			}
			if (cell < cells && (isLeaf || !hasRowIds)) {
				Set<Integer> pages = new HashSet<>(Set.of(Integer.parseInt(page[2])));
				for (int i = 0; byPath.containsKey(below + "+%06x".formatted(i)); i++) {
					pages.add(Integer.parseInt(byPath.get(below + "+%06x".formatted(i))[2]));
				}
				rows.add(pages);
			}
		}
	}

	private Set<Integer> choosePages(PagedDirectory files, Random random, int count) {
		List<Integer> inner = List.copyOf(this.parents);
		Set<Integer> bad = new TreeSet<>();
		while (bad.size() < count) {
			int page = random.nextBoolean() ? inner.get(random.nextInt(inner.size()))
					: 1 + random.nextInt(files.size());
			if (!"sqlite_schema".equals(this.owners.get(page))) {
				bad.addAll(files.twins(page));
			}
		}
		return bad;
	}

	/**
	 * Several bad pages can leave it open whose child a page was. Only then may rows be
	 * in {@code lost_and_found}, and may a table with a bad parent be named without a
	 * loss.
	 */
	private void check(Set<Integer> bad, Salvage salvage, List<String> schema) throws Exception {
		List<String> named = salvage.tables().getOrDefault("app", List.of());
		boolean isAmbiguous = bad.size() > 1 && !Collections.disjoint(bad, this.parents);
		try (DqliteNode node = builder(this.directory).start(); Connection connection = connect(node, "app")) {
			assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
			assertThat(schema(connection)).isEqualTo(schema);
			Set<String> strays = strayTexts(connection);
			assertThat(isAmbiguous || strays.isEmpty()).as("only an ambiguous page is in lost_and_found").isTrue();
			assertThat(this.tables.keySet()).containsAll(named);
			for (String table : this.tables.keySet()) {
				List<Row> rows = this.tables.get(table);
				Set<String> found = new HashSet<>(rows(connection, table, "k"));
				Set<String> readable = rows.stream()
					.filter((row) -> Collections.disjoint(row.pages(), bad))
					.map(Row::values)
					.collect(Collectors.toSet());
				assertThat(found.stream().filter((row) -> !readable.contains(row)).count()).as("other rows in " + table)
					.isZero();
				assertThat(readable.stream()
					.filter((row) -> !found.contains(row) && !strays.contains(row.split("\\|")[1]))
					.count()).as("missing rows of " + table).isZero();
				boolean hasBadParent = bad.stream()
					.anyMatch((page) -> this.parents.contains(page) && table.equals(this.owners.get(page)));
				if (found.size() < rows.size() || !(hasBadParent && (isAmbiguous || rows.isEmpty()))) {
					assertThat(named.contains(table)).as(table + " is named").isEqualTo(found.size() < rows.size());
				}
				if (found.size() == rows.size()) {
					assertThat(salvage.losses()).noneMatch((loss) -> loss.contains(table + " of the database app has"));
				}
			}
		}
	}

	private static Set<String> strayTexts(Connection connection) throws SQLException {
		boolean exists = Sql.number(connection, "SELECT count(*) FROM sqlite_schema WHERE name = 'lost_and_found'") > 0;
		return exists ? new HashSet<>(Sql.rows(connection, "SELECT quote(iif(id IS NULL, c1, c2)) FROM lost_and_found"))
				: Set.of();
	}

	private static List<String> schema(Connection connection) throws SQLException {
		return Sql.rows(connection, "SELECT type, name, tbl_name, sql FROM sqlite_schema"
				+ " WHERE name NOT IN ('lost_and_found', 'sqlite_stat1')");
	}

	private static List<String> rows(Connection connection, String table, String order) throws SQLException {
		List<String> columns = Sql.rows(connection,
				"SELECT 'quote(' || name || ')' FROM pragma_table_info('" + table + "')");
		return Sql.rows(connection, "SELECT " + String.join(", ", columns) + " FROM " + table + " ORDER BY " + order);
	}

	private record Row(String values, Set<Integer> pages) {

	}

}
