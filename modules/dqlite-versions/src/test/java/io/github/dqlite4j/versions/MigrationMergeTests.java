package io.github.dqlite4j.versions;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for merges in which one side has migrated a table that the other has written to.
 */
@Tag("slow")
class MigrationMergeTests {

	private static final String TABLE = """
			CREATE TYPE mood AS ENUM ('sad', 'ok');
			CREATE TABLE t (id INT PRIMARY KEY, p NUMERIC(10,2), s TEXT, n INT, m mood NOT NULL DEFAULT 'ok');
			INSERT INTO t VALUES (1, 1.50, '1', NULL, 'ok'), (2, 2.25, 'n/a', 2, 'sad'), (3, 3, '3', 2, 'ok'), (5, 5, '5', 5, 'ok')""";

	private static final String WRITES = """
			INSERT INTO t VALUES (4, 2.75, '44', 4, 'ok'); UPDATE t SET p = 9.99, s = '7' WHERE id = 3; DELETE FROM t WHERE id = 5""";

	private static final String CENTS = "ALTER TABLE t ALTER p TYPE BIGINT USING p * 100";

	private static final String COPY = """
			CREATE TABLE u (id INT PRIMARY KEY, p NUMERIC(10,2), s TEXT, n INT, m mood NOT NULL DEFAULT 'ok');""";

	private static final String REBUILD = COPY
			+ "INSERT INTO u SELECT * FROM t; DROP TABLE t; ALTER TABLE u RENAME TO t";

	private static final String ROWS = "SELECT * FROM t ORDER BY 1, 2";

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection main;

	private Connection branch;

	private void diverge(String start, String onBranch, String onMain) throws SQLException {
		this.main = node.connect();
		commit(this.main, start);
		run(this.main, "CALL dolt_branch('f')");
		this.branch = node.connect("?branch=f");
		commit(this.branch, onBranch);
		commit(this.main, onMain);
	}

	private static void commit(Connection connection, String sql) throws SQLException {
		run(connection, sql, "CALL dolt_commit('--skip-empty', '-Am', 'work')");
	}

	private static String prices(Connection connection) throws SQLException {
		return String.join(" ", query(connection, "SELECT p FROM t ORDER BY id"));
	}

	@ParameterizedTest
	@ValueSource(strings = { CENTS, "ALTER TABLE t ALTER p TYPE NUMERIC(10,1)",
			"ALTER TABLE t ALTER p TYPE NUMERIC(10,2) USING t.p * 2",
			"ALTER TABLE t ALTER p TYPE INT; ALTER TABLE t ALTER p TYPE NUMERIC(10,2)",
			CENTS + "; ALTER TABLE t RENAME p TO cents; ALTER TABLE t ALTER cents TYPE TEXT USING cents || ' ct'",
			CENTS + ", ALTER s TYPE TEXT USING s || p", CENTS + "; UPDATE t SET p = 199 WHERE id = 1",
			"DO $$ BEGIN " + CENTS + "; END $$", "ALTER TABLE t CHANGE p q DECIMAL(10,1)",
			"ALTER TABLE t ALTER id TYPE TEXT USING 'k' || id", "ALTER TABLE t ALTER id TYPE BIGINT USING id + 1",
			"ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (s)",
			"ALTER TABLE t ALTER s TYPE TEXT[] USING string_to_array(s, '/')",
			"CREATE TYPE size AS ENUM ('s', 'l'); ALTER TABLE t ALTER p TYPE size USING (CASE WHEN p > 2.5 THEN 'l' ELSE 's' END)::size",
			"ALTER TABLE t ALTER n TYPE BOOLEAN USING m > 'sad'",
			"UPDATE t SET s = NULL WHERE s = 'n/a'; ALTER TABLE t ALTER s TYPE INT USING s::int",
			"UPDATE t SET n = 0 WHERE n IS NULL; ALTER TABLE t ALTER n SET NOT NULL",
			"UPDATE t SET p = 2 WHERE p < 2; ALTER TABLE t ADD CHECK (p >= 2)",
			"DELETE FROM t WHERE id = 2; ALTER TABLE t ADD UNIQUE (n)",
			"ALTER TABLE t ADD k INT NOT NULL DEFAULT 5; ALTER TABLE t ALTER k DROP DEFAULT",
			"ALTER TABLE t ADD k INT DEFAULT 5, ALTER k SET DEFAULT 7",
			"ALTER TABLE t ADD k INT; ALTER TABLE t ALTER k TYPE INT USING p * 100",
			"ALTER TABLE t DROP s; ALTER TABLE t ADD s TEXT",
			"ALTER TABLE t DROP s; CREATE TABLE country (code TEXT PRIMARY KEY); INSERT INTO country VALUES ('de')",
			"ALTER TABLE t RENAME s TO former; ALTER TABLE t ADD s TEXT", "ALTER TABLE t DROP m",
			"ALTER TABLE t ALTER s TYPE TEXT USING n::text",
			"ALTER TABLE t RENAME TO u; ALTER TABLE u ALTER n TYPE INT USING n * 10; ALTER TABLE u RENAME TO t",
			REBUILD, "ALTER TYPE mood RENAME TO feeling",
			"ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'; ALTER TYPE mood ADD VALUE 'ok'" })
	void mergeGivesWhatTheMigrationGivesAfterTheWrites(String migration) throws SQLException {
		diverge(TABLE, migration, WRITES);
		Connection inARow = node.connect("_plain");
		run(inARow, TABLE, WRITES, migration);
		List<String> expected = query(inARow, ROWS);
		List<String> before = query(this.main, ROWS);
		run(this.main, "CALL dolt_merge('f')");
		assertThat(query(this.main, ROWS)).isEqualTo(expected);
		run(this.main, "CALL dolt_revert('HEAD')");
		assertThat(query(this.main, ROWS)).isEqualTo(before);
		run(this.branch, "CALL dolt_merge('main~2')");
		assertThat(query(this.branch, ROWS)).isEqualTo(expected);
		assertThat(query(this.main, "SELECT * FROM dolt_status")).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					ALTER TABLE t ALTER s TYPE VARCHAR(3) | s = 'much too long' | 22001
					DELETE FROM t WHERE id = 2; ALTER TABLE t ALTER s TYPE INT USING s::int | s = 'n/a' | 22
					UPDATE t SET n = 0 WHERE n IS NULL; ALTER TABLE t ALTER n SET NOT NULL | n = NULL | 23502
					ALTER TABLE t ADD CHECK (p > 1) | p = 0 | 23514
					ALTER TABLE t ADD UNIQUE (s) | s = '1' | 23505
					UPDATE t SET p = p * 100; ALTER TABLE t ALTER p TYPE BIGINT | p = 2.75 | 23000
					ALTER TABLE t ALTER p TYPE BIGINT; UPDATE t SET p = 8 WHERE id = 3 | p = 2.75 | 23000
					ALTER TABLE t ADD c BIGINT; UPDATE t SET c = p * 100; ALTER TABLE t DROP p | p = 2.75 | 23000
					ALTER TABLE t ADD c INT; UPDATE t SET c = n * 2; ALTER TABLE t DROP n; ALTER TABLE t RENAME c TO n | n = 9 | 23000
					CREATE TABLE u (id INT PRIMARY KEY, s TEXT); INSERT INTO u SELECT id, s FROM t; ALTER TABLE t DROP s | s = 'x' | 23000
					ALTER TABLE t ALTER p TYPE BIGINT USING p * 100; DROP TABLE vc_alteration | p = 2.75 | 23000
					ALTER TABLE t ALTER n TYPE BIGINT USING n * 100; DROP TABLE vc_alteration | n = 9 | 23000
					""")
	void rowThatCannotBeMigratedIsNamed(String migration, String assignment, String state) throws SQLException {
		diverge(TABLE, migration, "UPDATE t SET " + assignment + " WHERE id = 3");
		String row = state.startsWith("23") ? "id = 3" : "dolt_constraint_violations_";
		assertRefused(this.main, "dolt_merge('f')", state, row);
		if (!state.startsWith("23")) {
			assertThat(query(this.main, "SELECT id FROM dolt_constraint_violations_t")).containsExactly("3");
		}
		assertRefused(this.branch, "dolt_merge('main')", state, row);
		assertThat(this.main.unwrap(Versions.class).previewMerge("f").violations()).isNotEmpty();
		run(this.main, "CALL dolt_revert('HEAD')", "UPDATE t SET m = 'sad' WHERE id = 3", "CALL dolt_merge('f')");
		run(this.branch, "UPDATE t SET m = 'sad' WHERE id = 3");
		assertThat(query(this.main, ROWS)).isEqualTo(query(this.branch, ROWS));
	}

	@ParameterizedTest
	@ValueSource(strings = {
			"ALTER TABLE t ADD f INT; UPDATE t SET f = p * 100; ALTER TABLE t ALTER p TYPE BIGINT USING f; ALTER TABLE t DROP f",
			"ALTER TABLE t ADD f INT; UPDATE t SET f = 100; ALTER TABLE t ALTER p TYPE BIGINT USING p * f",
			"ALTER TABLE t ADD f TEXT; UPDATE t SET f = p; ALTER TABLE t ALTER p TYPE TEXT USING NULL",
			COPY + "INSERT INTO u SELECT id, p * 100, s, n, m FROM t; DROP TABLE t; ALTER TABLE u RENAME TO t" })
	void newRowThatMissesAStepIsNamed(String migration) throws SQLException {
		diverge(TABLE, migration, "INSERT INTO t (id, p) VALUES (4, 2.75)");
		assertRefused(this.main, "dolt_merge('f')", "23000", "p = 2.75");
		assertRefused(this.branch, "dolt_merge('main')", "23000", "p = 2.75");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			id + 100, p, s, n, m FROM t        | DELETE FROM t WHERE id = 3        | id = 3
			id + 100, p, s, n, m FROM t        | INSERT INTO t (id) VALUES (4)     | id = 4
			id, p * n, s, n, m FROM t          | UPDATE t SET n = 7 WHERE id = 3   | id = 3
			id, p, s, coalesce(n, 0), m FROM t | INSERT INTO t (id) VALUES (4)     | id = 4
			* FROM t WHERE id < 4              | INSERT INTO t (id) VALUES (4)     | id = 4
			""")
	void writeThatAChangedCopyHasMissedIsNamed(String query, String write, String row) throws SQLException {
		diverge(TABLE, COPY + "INSERT INTO u SELECT " + query + "; DROP TABLE t; ALTER TABLE u RENAME TO t", write);
		assertRefused(this.main, "dolt_merge('f')", "23000", row);
		assertRefused(this.branch, "dolt_merge('main')", "23000", row);
	}

	@ParameterizedTest
	@ValueSource(strings = { REBUILD, "CREATE TABLE saved AS SELECT * FROM t;" + REBUILD,
			"ALTER TABLE t RENAME TO old;" + COPY
					+ "INSERT INTO u SELECT * FROM old; ALTER TABLE u RENAME TO t; DROP TABLE old",
			"CREATE TABLE old AS SELECT * FROM t; DROP TABLE t;" + COPY
					+ "ALTER TABLE u RENAME TO t; INSERT INTO t SELECT * FROM old; DROP TABLE old",
			COPY + "ALTER TABLE u ADD k INT DEFAULT 5; INSERT INTO u (id, p, s, n, m) SELECT * FROM t; DROP TABLE t; ALTER TABLE u RENAME TO t",
			COPY + "ALTER TABLE u DROP n; INSERT INTO u SELECT id, p, s, m FROM t; DROP TABLE t; ALTER TABLE U RENAME TO t" })
	void editsAroundAnExactCopyAreMerged(String rebuild) throws SQLException {
		diverge(TABLE, "UPDATE t SET p = 7 WHERE id = 1;" + rebuild + "; DELETE FROM t WHERE id = 2", WRITES);
		commit(this.branch, "UPDATE t SET p = p + 1 WHERE id = 1");
		run(this.main, "CALL dolt_merge('f')");
		assertThat(prices(this.main)).isEqualTo("8.00 9.99 2.75");
	}

	@ParameterizedTest
	@ValueSource(strings = {
			"CREATE TABLE saved AS SELECT * FROM t;" + COPY
					+ "INSERT INTO u SELECT id, p * 100, s, n, m FROM t; DROP TABLE t",
			COPY + "INSERT INTO u SELECT * FROM t; DROP TABLE t; ALTER TABLE u ALTER n TYPE INT USING n * 10",
			COPY + "ALTER TABLE u ADD k INT; INSERT INTO u SELECT *, id * 2 FROM t; DROP TABLE t" })
	void exactCopyDoesNotExcuseAChangedOne(String copy) throws SQLException {
		diverge(TABLE + ";" + REBUILD, copy + "; ALTER TABLE u RENAME TO t",
				REBUILD + "; INSERT INTO t (id, p) VALUES (4, 2.75)");
		assertRefused(this.main, "dolt_merge('f')", "23000", "p = 2.75");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "; DROP TABLE old", "; CALL dolt_commit('-Am', 'copy'); DROP TABLE old" })
	void changedCopyOfARenamedTableIsNamed(String end) throws SQLException {
		diverge(TABLE, COPY
				+ "INSERT INTO u SELECT id, p * 100, s, n, m FROM t; ALTER TABLE t RENAME TO old; ALTER TABLE u RENAME TO t"
				+ end, "INSERT INTO t (id, p) VALUES (4, 2.75)");
		assertRefused(this.main, "dolt_merge('f')", "23000", "p = 2.75");
		assertRefused(this.branch, "dolt_merge('main')", "23000", "p = 2.75");
	}

	@ParameterizedTest
	@ValueSource(strings = { "DROP TABLE t; ALTER TABLE u RENAME TO t",
			"ALTER TABLE t RENAME TO old; ALTER TABLE u RENAME TO t; DROP TABLE old" })
	void exactCopyConvertsToItsTypes(String swap) throws SQLException {
		diverge(TABLE,
				COPY.replace("10,2", "12,3").replace("n INT", "n BIGINT") + "INSERT INTO u SELECT * FROM t;" + swap,
				WRITES);
		run(this.main, "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT p, n FROM t WHERE id > 2 ORDER BY id")).containsExactly("9.990 2",
				"2.750 4");
	}

	@Test
	void changedCopyThatBothSidesHaveMadeIsMerged() throws SQLException {
		String cents = REBUILD.replace("*", "id, p * 100, s, n, m");
		diverge(TABLE, cents, "INSERT INTO t (id, p) VALUES (4, 2.75);" + cents);
		run(this.main, "CALL dolt_merge('f')");
		assertThat(prices(this.main)).isEqualTo("150.00 225.00 300.00 275.00 500.00");
	}

	@Test
	void changedInputOfAHelperColumnIsNamed() throws SQLException {
		diverge(TABLE,
				"ALTER TABLE t ADD f INT; UPDATE t SET f = length(s); ALTER TABLE t ALTER p TYPE BIGINT USING p * f",
				"UPDATE t SET s = 'long' WHERE id = 3");
		assertRefused(this.main, "dolt_merge('f')", "23000", "id = 3");
	}

	@Test
	void queryThatRanBeforeTheMergeGetsTheNewTypes() throws SQLException {
		diverge(TABLE, CENTS, WRITES);
		try (PreparedStatement query = this.main.prepareStatement("SELECT * FROM t WHERE id = 4")) {
			for (Object price : List.of(new BigDecimal("2.75"), 275L)) {
				try (ResultSet row = query.executeQuery()) {
					row.next();
					assertThat(row.getObject("id")).hasToString("4");
					assertThat(row.getObject("p")).isEqualTo(price);
				}
				run(this.main, "CALL dolt_merge('f')");
			}
		}
	}

	private static void assertRefused(Connection connection, String call, String state, String row)
			throws SQLException {
		List<String> before = query(connection, ROWS);
		assertThatExceptionOfType(ConstraintViolationException.class).isThrownBy(() -> run(connection, "CALL " + call))
			.withMessageContainingAll("Nothing was changed", row)
			.withMessageNotContaining("vc_")
			.satisfies((ex) -> assertThat(ex.getSQLState()).startsWith(state));
		assertThat(query(connection, ROWS)).isEqualTo(before);
		assertThat(query(connection, "SELECT * FROM dolt_status")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "CALL dolt_merge('f')", "CALL dolt_cherry_pick('f')", "CALL dolt_merge('f', '--squash')",
			CENTS, "CALL dolt_merge('f', '--no-commit')", CENTS + "; CALL dolt_reset('--hard'); " + CENTS,
			CENTS + "; CALL dolt_commit('-am', 'cents'); CALL dolt_reset('--soft', 'HEAD~1')" })
	void rowsAreConvertedOnceHoweverTheMigrationArrives(String arrival) throws SQLException {
		diverge(TABLE, CENTS, WRITES);
		run(this.main, "CALL dolt_branch('late')");
		commit(this.main, arrival);
		commit(this.branch, "INSERT INTO t (id, p) VALUES (6, 600)");
		commit(node.connect("?branch=late"), "INSERT INTO t (id, p) VALUES (7, 7)");
		run(this.main, "CALL dolt_merge('f')", "CALL dolt_branch('-D', 'f')", "CALL dolt_merge('late')");
		assertThat(prices(this.main)).isEqualTo("150 225 999 275 600 700");
	}

	@ParameterizedTest
	@ValueSource(strings = { CENTS + "; DROP TABLE vc_alteration",
			"UPDATE t SET p = p * 100; ALTER TABLE t ALTER p TYPE BIGINT",
			"ALTER TABLE t ADD c BIGINT; UPDATE t SET c = p * 100; ALTER TABLE t DROP p; ALTER TABLE t RENAME c TO p" })
	void refusedMigrationIsMergedOnceBothSidesHaveRunIt(String migration) throws SQLException {
		diverge(TABLE, migration, "INSERT INTO t (id, p) VALUES (4, 2.75)");
		assertRefused(this.main, "dolt_merge('f')", "23000", "p = 2.75");
		run(this.main, migration.replace("DROP TABLE vc_alteration", ""), "CALL dolt_merge('f')");
		assertThat(prices(this.main)).isEqualTo("150 225 300 275 500");
	}

	@ParameterizedTest
	@ValueSource(strings = { "s TYPE VARCHAR(9)", "s TYPE TEXT", "n TYPE BIGINT", "p TYPE NUMERIC(12,2)" })
	void widerTypeThatTheLogLacksKeepsTheValues(String change) throws SQLException {
		diverge(TABLE.replace("s TEXT", "s VARCHAR(5)"), "ALTER TABLE t ALTER " + change + "; DROP TABLE vc_alteration",
				WRITES);
		List<String> expected = query(this.main, ROWS);
		run(this.main, "CALL dolt_merge('f')");
		assertThat(query(this.main, ROWS)).isEqualTo(expected);
	}

	@Test
	void conversionOfAnEmptyTableReachesUncommittedRows() throws SQLException {
		diverge("CREATE TABLE t (id INT PRIMARY KEY, p BIGINT)", CENTS, "SELECT 1");
		run(this.main, "INSERT INTO t VALUES (1, 2)", "CALL dolt_merge('f')");
		assertThat(prices(this.main)).isEqualTo("200");
	}

	@Test
	void valuesThatWereConvertedByHandAreNotConvertedAgain() throws SQLException {
		diverge(TABLE, CENTS, "UPDATE t SET p = p * 100");
		assertRefused(this.main, "dolt_merge('f')", "23000", "p = 150");
	}

	@Test
	void calculationIsNotUndoneForLaterRows() throws SQLException {
		diverge(TABLE, CENTS, WRITES);
		commit(this.branch, "INSERT INTO t (id, p) VALUES (6, 600)");
		assertRefused(this.branch, "dolt_revert('HEAD~1')", "23000", "p = 600");
		assertRefused(this.main, "dolt_cherry_pick('f')", "23000", "p = 600");
	}

	@Test
	void conflictShowsConvertedValues() throws SQLException {
		diverge(TABLE, CENTS + "; UPDATE t SET p = 301 WHERE id = 3", WRITES);
		assertThatExceptionOfType(MergeConflictException.class)
			.isThrownBy(() -> run(this.main, "CALL dolt_merge('f')"));
		assertThat(query(this.main, "SELECT base_p, our_p, their_p FROM dolt_conflicts_t"))
			.containsExactly("300 999 301");
		run(this.main, "CALL dolt_conflicts_resolve('--ours')");
		assertThat(prices(this.main)).isEqualTo("150 225 999 275");
	}

	@Test
	void tableWithoutAKeyIsConverted() throws SQLException {
		diverge(TABLE.replace("PRIMARY KEY", ""), CENTS, WRITES);
		run(this.main, "CALL dolt_merge('f')");
		assertThat(prices(this.main)).isEqualTo("150 225 999 275");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void renamedTableGetsTheRowsOfTheOtherSide(boolean forth) throws SQLException {
		diverge(TABLE,
				"ALTER TABLE t RENAME TO a; ALTER TABLE a ALTER p TYPE BIGINT USING p * 100; ALTER TABLE a RENAME TO b",
				WRITES);
		Connection target = forth ? this.main : this.branch;
		run(target, forth ? "INSERT INTO t (id, p) VALUES (6, 6); CALL dolt_merge('f')"
				: "INSERT INTO b (id, p) VALUES (6, 600); CALL dolt_merge('main')");
		assertThat(query(target, "SELECT p FROM b ORDER BY id")).containsExactly("150", "225", "999", "275", "600");
		assertThat(query(target, "SELECT * FROM dolt_status")).isEmpty();
	}

	@Test
	void rowsDoNotFollowATableThatWasSetAside() throws SQLException {
		diverge(TABLE, "ALTER TABLE t RENAME TO old; CREATE TABLE u AS SELECT id, p FROM old", WRITES);
		assertRefused(this.main, "dolt_merge('f')", "23000", "p = 2.75");
	}

	@Test
	void logOfFormat3IsWrittenAndRead() throws Exception {
		diverge(TABLE + "; CREATE TABLE d (x TEXT)",
				CENTS + ", DROP n, ADD k INT DEFAULT 5; ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'; "
						+ "ALTER TABLE t RENAME s TO text; ALTER TABLE t RENAME TO u; DROP TABLE d",
				WRITES);
		// the fixture is from a database whose texts have no collation
		List<String> written = query(this.branch, "SELECT * FROM vc_alteration").stream()
			.map((row) -> row.replace(" COLLATE dqlite_unicode", ""))
			.toList();
		run(this.branch, "DROP TABLE vc_alteration",
				SqlParser.asStored(Files.readString(Path.of("src/test/resources/format-3.sql"))));
		assertThat(query(this.branch, "SELECT * FROM vc_alteration")).isEqualTo(written);
		run(this.main, "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT * FROM u WHERE id = 4")).containsExactly("4 275 44 fine 5");
	}

	@Test
	void tableInASchemaIsConverted() throws SQLException {
		diverge("CREATE SCHEMA shop; CREATE TABLE shop.t (id INT PRIMARY KEY, p NUMERIC(10,2))",
				"SET search_path = shop; ALTER TABLE t ALTER p TYPE BIGINT USING t.p * 100",
				"INSERT INTO shop.t VALUES (1, 2.75)");
		run(this.main, "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT p FROM shop.t")).containsExactly("275");
	}

	@Test
	void rowsAreConvertedWithTwoMergeBases() throws SQLException {
		diverge(TABLE, "UPDATE t SET p = 1 WHERE id = 1", WRITES);
		run(this.main, "CALL dolt_merge('f')");
		commit(this.branch, "CALL dolt_merge('main~1'); " + CENTS);
		run(this.main, "UPDATE t SET p = p + 1", "CALL dolt_merge('f')");
		assertThat(prices(this.main)).isEqualTo("200 325 1099 375");
	}

	@ParameterizedTest
	@ValueSource(strings = { "CREATE SEQUENCE s; ALTER TABLE t ADD k BIGINT DEFAULT nextval('s')",
			"ALTER TABLE t ADD k SERIAL", "ALTER TABLE t ADD k UUID NOT NULL DEFAULT gen_random_uuid()",
			"ALTER TABLE t DROP CONSTRAINT t_pkey; ALTER TABLE t ADD k SERIAL PRIMARY KEY" })
	void generatedValuesAreKeptAndNewRowsGetOthers(String migration) throws SQLException {
		diverge(TABLE, migration, WRITES);
		run(this.main, "CALL dolt_merge('f')");
		String old = "SELECT k FROM t WHERE id < 4 ORDER BY id";
		assertThat(query(this.main, old)).isEqualTo(query(this.branch, old));
		assertThat(query(this.main, "SELECT count(DISTINCT k), count(*) FROM t")).containsExactly("4 4");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void newColumnGetsTheLabelsOfTheOtherSide(boolean forth) throws SQLException {
		diverge(TABLE, "CREATE TABLE u (id INT PRIMARY KEY, m mood DEFAULT 'ok'); INSERT INTO u VALUES (1, 'ok')",
				"ALTER TYPE mood ADD VALUE 'happy' BEFORE 'sad'; ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'");
		Connection target = forth ? this.main : this.branch;
		run(target, forth ? "CALL dolt_merge('f')" : "CALL dolt_merge('main')");
		assertThat(query(target, "SELECT * FROM dolt_status")).isEmpty();
		run(target, "INSERT INTO u VALUES (2, 'happy')", "INSERT INTO u (id) VALUES (3)");
		assertThat(query(target, "SELECT * FROM u ORDER BY m, id")).containsExactly("2 happy", "1 fine", "3 fine");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ALTER TABLE t ALTER m DROP NOT NULL; INSERT INTO t (id, m) VALUES (9, NULL)",
			"ALTER TABLE t DROP id", "ALTER TABLE t ADD k INT; UPDATE t SET k = id; ALTER TABLE t ALTER k SET NOT NULL",
			"DROP TYPE mood CASCADE",
			"ALTER TABLE t RENAME s TO x; ALTER TABLE t RENAME n TO s; ALTER TABLE t RENAME x TO n" })
	void commitIsFastForwardedAndReverted(String change) throws SQLException {
		diverge(TABLE, change, "SELECT 1");
		List<String> before = query(this.main, ROWS);
		run(this.main, "CALL dolt_merge('f', '--ff-only')");
		assertThat(query(this.main, ROWS)).isEqualTo(query(this.branch, ROWS));
		run(this.main, "CALL dolt_revert('HEAD')");
		assertThat(query(this.main, ROWS)).isEqualTo(before);
	}

	@Test
	void resetTakesACommitOfAnotherBranch() throws SQLException {
		diverge(TABLE, WRITES, CENTS + "; CREATE TABLE u (id INT PRIMARY KEY)");
		run(this.branch, "CALL dolt_reset('--soft', 'main')");
		assertThat(prices(this.branch)).isEqualTo("1.50 2.25 9.99 2.75");
		commit(this.main, "INSERT INTO u VALUES (1)");
		run(this.branch, "CALL dolt_reset('--hard', 'main')");
		for (String sql : List.of(ROWS, "SELECT * FROM u", "SELECT * FROM dolt_log", "SELECT * FROM dolt_status",
				"SELECT * FROM dolt_blame_u")) {
			assertThat(query(this.branch, sql)).isEqualTo(query(this.main, sql));
		}
	}

	@Test
	void columnThatIsAddedAgainKeepsItsNulls() throws SQLException {
		diverge(TABLE + "; CALL dolt_commit('-Am', 'first'); ALTER TABLE t DROP n",
				"ALTER TABLE t ADD n INT DEFAULT 7; UPDATE t SET n = NULL WHERE id = 1",
				"INSERT INTO t (id) VALUES (4)");
		run(this.main, "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT n FROM t ORDER BY id")).containsExactly("null", "7", "7", "7", "7");
	}

	@Test
	void bothSidesMigrateOtherColumns() throws SQLException {
		diverge(TABLE, CENTS + "; INSERT INTO t (id, p, n) VALUES (6, 600, 6)",
				"ALTER TABLE t ALTER n TYPE TEXT USING '#' || n; " + WRITES);
		run(this.main, "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT p, n FROM t ORDER BY id")).containsExactly("150 null", "225 #2", "999 #2",
				"275 4", "600 #6");
	}

	@Test
	void branchMigratesAgainAfterItsMerge() throws SQLException {
		diverge(TABLE, CENTS, WRITES);
		run(this.main, "CALL dolt_merge('f')");
		commit(this.branch, "ALTER TABLE t ALTER p TYPE BIGINT USING p + 1");
		run(this.main, "CALL dolt_merge('f')");
		assertThat(prices(this.main)).isEqualTo("151 226 1000 276");
	}

	@Test
	void newTableDoesNotReferToAFormerName() throws SQLException {
		diverge(TABLE, "ALTER TABLE t RENAME TO u", WRITES + "; CREATE TABLE c (t INT REFERENCES t)");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(this.main, "CALL dolt_merge('f')"))
			.withMessageContaining("c refers to t");
	}

}
