package io.github.dqlite4j.jdbc.internal.sqlite;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Random;

import io.github.dqlite4j.jdbc.internal.backup.FileCheck;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConnection;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ScanningCheck}, with SQLite's {@code integrity_check} as the oracle.
 */
class ScanningCheckTests {

	private static final String TABLE = "CREATE TABLE t (id INTEGER PRIMARY KEY, a, b TEXT, c REAL, d INT)";

	private static final String ROWS = """
			INSERT INTO t (a, b, c, d) VALUES (NULL, 'a', 1, 1), (NULL, 'B', 1.5, 1), (1, 'é', -0.0, 2), (1.0, 'E', 0.0, 2),
				(9007199254740993, '', 9e999, 3), (9007199254740992.0, 'ab', 9e999, 3), (9007199254740992, NULL, NULL, 4),
				('', NULL, -1, 4), ('é', 'c', 2, 5), ('z', 'D', 2, 5), (x'', '😀', 3, 6), (x'ff', 'ﬀ', 3, 6), (x'01', 'f', 4, 7)""";

	private static final int PAGE_SIZE = 512;

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "INDEX i ON t (a)", "INDEX i ON t (b)", "INDEX i ON t (c DESC, a)",
			"UNIQUE INDEX i ON t (b COLLATE dqlite_unicode)", "INDEX i ON t (d, b COLLATE DQLITE_CITEXT DESC)",
			"INDEX i ON t ((dqlite_lower(b)) COLLATE dqlite_unicode)", "INDEX i ON t (d + 1 DESC, /* c */ c)",
			"UNIQUE INDEX i ON t (b COLLATE dqlite_unicode) WHERE a IS NULL", "INDEX i ON t (b) WHERE d = 2" })
	void usualIndexesNeedNoSearches(String index) throws Exception {
		Path file = create(TABLE, ROWS, "CREATE " + index);
		try (Connection sqlite = SchemaFunctions.openFile(file)) {
			List<IndexScan> scans = Objects.requireNonNull(IndexScan.allOf(sqlite, "t"));
			assertThat(scans).hasSize(1);
			assertThat(scans.getFirst().isSound(sqlite, file)).isTrue();
		}
	}

	/**
	 * The index is built by one definition, and checked by another.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			INDEX i ON t (b)                  | INDEX i ON t (b COLLATE dqlite_unicode)
			INDEX i ON t (b)                  | INDEX i ON t (b COLLATE NOCASE)
			INDEX i ON t (d)                  | INDEX i ON t (d DESC)
			INDEX i ON t (d, c)               | INDEX i ON t (d, c DESC)
			INDEX i ON t (d)                  | UNIQUE INDEX i ON t (d)
			INDEX i ON t (d + 1)              | INDEX i ON t (d)
			INDEX i ON t (d + 1)              | INDEX i ON t (d + 2)
			INDEX i ON t (CAST(b AS BLOB))    | INDEX i ON t (b)
			INDEX i ON t (d) WHERE d > 1      | INDEX i ON t (d)
			INDEX i ON t (b) WHERE c > 2      | INDEX i ON t (b) WHERE c > 1
			INDEX i ON t (b, d + 1) WHERE d = 2 | INDEX i ON t (b, d) WHERE d = 2
			INDEX i ON t (d, id + 1)          | INDEX i ON t (d, id)
			""")
	void wrongEntriesAreFound(String built, String declared) throws Exception {
		Path file = create(TABLE, ROWS, "CREATE " + built, "PRAGMA writable_schema = ON",
				"UPDATE sqlite_schema SET sql = 'CREATE " + declared + "' WHERE name = 'i'");
		assertThat(findingsOfBoth(file)).isNotEmpty();
	}

	@Test
	void deepIndexWithOverflowPagesNeedsNoSearches() throws Exception {
		Path file = create("PRAGMA page_size = " + PAGE_SIZE, TABLE, "CREATE INDEX i ON t (b, d)",
				"INSERT INTO t (b, d) WITH RECURSIVE s (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM s WHERE i < 500)"
						+ " SELECT hex(randomblob(i)), i FROM s");
		try (Connection sqlite = SchemaFunctions.openFile(file)) {
			assertThat(Objects.requireNonNull(IndexScan.allOf(sqlite, "t")).getFirst().isSound(sqlite, file)).isTrue();
		}
	}

	@Test
	void orderOfATableWithoutRowidsIsChecked() throws Exception {
		Path file = create("CREATE TABLE w (k TEXT PRIMARY KEY) WITHOUT ROWID", "INSERT INTO w VALUES ('a'), ('B')",
				"PRAGMA writable_schema = ON",
				"UPDATE sqlite_schema SET sql = replace(sql, 'TEXT', 'TEXT COLLATE dqlite_unicode')");
		assertThat(findingsOfBoth(file)).isNotEmpty();
	}

	@Test
	void anyFlippedBitHasTheFindingsOfSqlite() throws Exception {
		Path file = create("PRAGMA page_size = " + PAGE_SIZE,
				"CREATE TABLE t (id INTEGER PRIMARY KEY, name TEXT COLLATE dqlite_unicode UNIQUE, n INT, r REAL, b BLOB)",
				"CREATE INDEX i ON t (n DESC, r)", "CREATE INDEX j ON t (b) WHERE n > 3",
				"INSERT INTO t WITH RECURSIVE s (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM s WHERE i < 150)"
						+ " SELECT i, 'Name' || (i * 77 % 151), i % 7, i * 0.25, CAST(i * 7919 AS BLOB) FROM s");
		assertThat(findingsOfBoth(file)).isEmpty();
		byte[] sound = Files.readAllBytes(file);
		Random random = new Random(1);
		int ofEntries = 0;
		for (int i = 0; i < 300; i++) {
			byte[] damaged = sound.clone();
			damaged[random.nextInt(PAGE_SIZE, sound.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
			ofEntries += findingsOfBoth(Files.write(file, damaged)).contains("missing from index") ? 1 : 0;
		}
		assertThat(ofEntries).as("damage that quick_check does not see").isGreaterThan(50);
	}

	private static String findingsOfBoth(Path file) throws SQLException {
		try (Connection sqlite = SchemaFunctions.openFile(file)) {
			String expected = describe(FileCheck.full(sqlite));
			assertThat(describe(ScanningCheck.run(sqlite, file, 1))).isEqualTo(expected);
			assertThat(describe(ScanningCheck.run(sqlite, file, 3))).isEqualTo(expected);
			return expected;
		}
	}

	private static String describe(FileCheck check) {
		return String.join("\n", check.damage()) + String.join("\n", check.warnings());
	}

	private Path create(String... statements) throws SQLException {
		Path file = this.directory.resolve("checked.db");
		try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
			SchemaFunctions.addTo(connection.unwrap(SQLiteConnection.class));
			Sql.execute(connection, statements);
		}
		return file;
	}

}
