package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.versions.history.BranchVersions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that reverts and cherry-picks of migrations keep the rows of the application.
 */
@org.junit.jupiter.api.Tag("slow")
class UndoneMigrationTests {

	private static final String START = """
			CREATE TABLE applied (installed_rank INTEGER PRIMARY KEY, version TEXT, script TEXT, checksum INT);
			CREATE TABLE t (id INT PRIMARY KEY, name TEXT, price INT);
			CREATE TABLE u (id INT PRIMARY KEY, t INT);
			INSERT INTO t VALUES (1, 'pen', 1), (2, 'ink', 0);
			INSERT INTO u VALUES (1, 1)""";

	private static final String CENTS = "UPDATE t SET price = price * 100";

	private static final String SLUG = "ALTER TABLE t ADD slug TEXT; UPDATE t SET slug = upper(name)";

	private static final String NEW_ROW = "INSERT INTO t VALUES (3, 'cap', 200)";

	private static final String PAID = "UPDATE t SET name = 'paid' WHERE id = 2";

	private static final String COMMIT = "CALL dolt_commit('-Am', 'work')";

	private static final String REVERT = "CALL dolt_revert('script')";

	private static final String RESET = "CALL dolt_reset('--hard', 'script~1')";

	private static final Author FLYWAY = new Author("Flyway", "");

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection main;

	@BeforeEach
	void createTables() throws SQLException {
		this.main = node.connect("?versions=true");
		run(this.main, START, COMMIT);
	}

	@ParameterizedTest
	@ValueSource(strings = { "ALTER TABLE u ADD motto TEXT", "ALTER TABLE t ADD motto TEXT", CENTS, SLUG,
			"CREATE INDEX by_name ON t (name)", "SELECT 1" })
	void revertKeepsWhatWasUncommittedBeforeTheScript(String script) throws SQLException {
		run(this.main, NEW_ROW, "UPDATE u SET t = 2", "CREATE TABLE note (id INT PRIMARY KEY)",
				"INSERT INTO note VALUES (7)");
		List<String> before = rows();
		migrate(this.main, script);
		run(this.main, REVERT);
		assertThat(rows()).isEqualTo(before);
		assertThat(query(this.main, "SELECT * FROM note")).containsExactly("7");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ALTER TABLE t ADD motto TEXT", "ALTER TABLE t RENAME name TO label",
			"CREATE INDEX by_name ON t (name)", "UPDATE u SET t = 2" })
	void commitLeavesOutWhatOthersWriteBetweenAndAfterScripts(String script) throws SQLException {
		script(this.main, 2, script);
		run(this.main, "INSERT INTO t (id, price) VALUES (3, 3)", "DELETE FROM t WHERE id = 2");
		script(this.main, 3, "CREATE TABLE v (id INT PRIMARY KEY); INSERT INTO v VALUES (1)");
		run(this.main, "UPDATE t SET price = 5 WHERE id = 1");
		commitMigrations(this.main);
		assertThat(query(this.main, "SELECT id, price FROM t AS OF 'HEAD'")).containsExactlyInAnyOrder("1 1", "2 0");
		assertThat(query(this.main, "SELECT table_name FROM dolt_status")).containsExactly("t");
		run(this.main, REVERT);
		assertThat(rows()).containsExactly("1 pen 5", "3 null 3", "1 1");
		assertThat(query(this.main, "SELECT * FROM applied")).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"', textBlock = """
			ALTER TABLE t ADD slug TEXT; UPDATE t SET slug = name ! SELECT 1
			ALTER TABLE t ALTER price TYPE SMALLINT ! SELECT 1
			UPDATE t SET price = 7 WHERE id = 9 ! UPDATE t SET price = 7 WHERE id = 1
			UPDATE t SET price = 7 ! UPDATE t SET price = 8
			""")
	void revertNamesRowsThatCouldNotBeKeptOutOfTheCommit(String first, String second) throws SQLException {
		script(this.main, 2, first);
		run(this.main, "INSERT INTO t (id, name) VALUES (3, 'cap')");
		script(this.main, 3, second);
		commitMigrations(this.main);
		assertThatThrownBy(() -> run(this.main, REVERT)).isInstanceOf(ConstraintViolationException.class)
			.hasMessageContainingAll("would also undo changes of t", "'cap'", "--force undoes those changes too");
		run(this.main, "CALL dolt_revert('script', '--force')");
		assertThat(rows()).containsExactly("1 pen 1", "2 ink 0", "1 1");
	}

	@Test
	void largeChangesStayOutOfTheTransactionOfAScript() throws SQLException {
		run(this.main, "UPDATE t SET name = repeat('x', 2500000)", COMMIT, "UPDATE t SET name = 'short'",
				"UPDATE u SET t = 2");
		migrate(this.main, "ALTER TABLE t ADD motto TEXT");
		assertThat(query(this.main, "SELECT table_name FROM dolt_status")).containsExactly("t");
		assertThat(query(this.main, "SELECT t FROM u AS OF 'HEAD~1'")).containsExactly("2");
		run(this.main, REVERT);
		assertThat(rows()).containsExactly("1 short 1", "2 short 0", "1 2");
	}

	@Test
	void secondInstanceCommitsNothing() throws SQLException {
		migrate(this.main, CENTS);
		run(this.main, NEW_ROW);
		this.main.unwrap(BranchVersions.class).commitMigrations(FLYWAY, "Again");
		assertThat(query(this.main, "SELECT message FROM dolt_log")).doesNotContain("Again");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void revertOfAnEarlierReleaseNamesTheRowsThatItsCommitHasTakenIn(boolean recorded) throws SQLException {
		run(this.main, NEW_ROW, "ALTER TABLE u ADD motto TEXT", entry(2));
		if (recorded) {
			run(this.main,
					"""
							INSERT INTO vc_alteration SELECT NULL, NULL, gen, 'vc_migration', 'RELABEL', 'version 2', '7', 'applied', '',
								'(''V2.sql'',''' || hash || ''',((''t'',(),()),(''u'',(),((''ADD'',''motto'','''',''TEXT'',(''''),'''')))),())', 0
							FROM vc_head""");
		}
		this.main.unwrap(Versions.class).commit(FLYWAY, "Migrations up to V2");
		assertThatThrownBy(() -> run(this.main, "CALL dolt_revert('HEAD')"))
			.hasMessageContainingAll("Migrations up to V2", "changes of t", "'cap'", "--force");
		assertThat(query(this.main, "SELECT id FROM t")).hasSize(3);
	}

	@Test
	void migrationWithoutARecordIsRevertedIfItHasOnlyAltered() throws SQLException {
		run(this.main, "ALTER TABLE t ALTER price TYPE TEXT", "CREATE TABLE v AS SELECT 1 AS a", entry(2));
		this.main.unwrap(Versions.class).commit(FLYWAY, "Migrations up to V2");
		run(this.main, "CALL dolt_revert('HEAD')");
		assertThat(rows()).containsExactly("1 pen 1", "2 ink 0", "1 1");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"',
			textBlock = """
					UPDATE t SET price = price * 100 ! INSERT INTO t VALUES (3, 'cap', 200)
					UPDATE t SET price = price * 100 ! UPDATE t SET price = 200 WHERE id = 2
					UPDATE t SET price = price * 60; ALTER TABLE t RENAME price TO seconds ! INSERT INTO t VALUES (3, 'cap', 200)
					ALTER TABLE t RENAME price TO seconds; UPDATE t SET seconds = seconds * 60 ! INSERT INTO t VALUES (3, 'cap', 200)
					ALTER TABLE t RENAME TO s; UPDATE s SET price = price * 100 ! INSERT INTO s VALUES (3, 'cap', 200)
					ALTER TABLE t ADD cents INT; UPDATE t SET cents = price * 100; ALTER TABLE t DROP price ! INSERT INTO t VALUES (3, 'cap', 200)
					UPDATE t SET name = 'new', price = price * 100 WHERE name = 'ink' ! UPDATE t SET price = 200 WHERE id = 2
					CREATE TABLE n (id INT PRIMARY KEY, name TEXT, price INT); INSERT INTO n SELECT id, name, price * 100 FROM t; DROP TABLE t; ALTER TABLE n RENAME TO t ! INSERT INTO t VALUES (3, 'cap', 200)
					""")
	void revertIsRefusedIfLaterRowsWouldKeepTheNewUnit(String script, String write) throws SQLException {
		migrate(this.main, script);
		run(this.main, write);
		assertThatThrownBy(() -> run(this.main, REVERT)).isInstanceOf(ConstraintViolationException.class)
			.hasMessageContainingAll("V2.sql would be undone", "= 200", "with a new one", "--force");
		assertThat(query(this.main, "SELECT version FROM applied")).containsExactly("2");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"',
			textBlock = """
					ALTER TABLE t ADD slug TEXT; UPDATE t SET slug = upper(name) ! INSERT INTO t VALUES (3, 'cap', 200, 'own')
					ALTER TABLE t ADD token UUID; UPDATE t SET token = gen_random_uuid() ! INSERT INTO t (id, name, price) VALUES (3, 'cap', 200)
					CREATE TABLE label (name TEXT PRIMARY KEY); INSERT INTO label SELECT name FROM t ! INSERT INTO t VALUES (3, 'cap', 200)
					UPDATE t SET name = 'none' WHERE name IS NULL ! INSERT INTO t VALUES (3, 'cap', 200)
					DELETE FROM u WHERE t NOT IN (SELECT id FROM t) ! INSERT INTO t VALUES (3, 'cap', 200)
					ALTER TABLE t ADD slug TEXT; UPDATE t SET slug = name; DELETE FROM u WHERE t NOT IN (SELECT id FROM t) ! INSERT INTO t VALUES (3, 'cap', 200, 'own')
					""")
	void revertKeepsLaterRowsThatTheScriptWouldLeaveAlone(String script, String write) throws SQLException {
		migrate(this.main, script);
		run(this.main, write, REVERT);
		assertThat(rows()).containsExactly("1 pen 1", "2 ink 0", "3 cap 200", "1 1");
	}

	@Test
	void forceRevertsAllTheSame() throws SQLException {
		migrate(this.main, CENTS);
		run(this.main, NEW_ROW, "CALL dolt_revert('script', '--force')");
		assertThat(rows()).containsExactly("1 pen 1", "2 ink 0", "3 cap 200", "1 1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "dolt_cherry_pick('f')", "dolt_merge('f')" })
	void rowFromAfterAScriptWaitsForThatScript(String call) throws SQLException {
		boolean picks = call.contains("pick");
		if (!picks) {
			migrate(this.main, CENTS);
		}
		run(this.main, "CALL dolt_branch('f')", picks ? "SELECT 1" : REVERT);
		Connection branch = node.connect("?branch=f");
		if (picks) {
			migrate(branch, CENTS);
		}
		run(branch, NEW_ROW, COMMIT);
		assertThatThrownBy(() -> run(this.main, "CALL " + call)).hasMessageContainingAll("main lacks V2.sql", "'cap'",
				"Run the script on main");
		script(this.main, 2, CENTS);
		run(this.main, COMMIT, "CALL " + call);
		assertThat(rows()).containsExactly("1 pen 100", "2 ink 0", "3 cap 200", "1 1");
	}

	@Test
	void deletedRowComesBackWithItsBackfill() throws SQLException {
		run(this.main, "DELETE FROM t WHERE id = 2", COMMIT, "CALL dolt_tag('mistake')", NEW_ROW);
		migrate(this.main, SLUG);
		String hash = query(this.main, "SELECT dolt_hashof('mistake')").get(0);
		assertThatThrownBy(() -> run(this.main, "CALL dolt_revert('mistake')")).hasMessageContainingAll("V2.sql",
				"'ink'", "dolt_branch('undo', '" + hash + "')");
		run(this.main, "CALL dolt_branch('undo', '" + hash + "')");
		Connection undo = node.connect("?branch=undo");
		run(undo, "CALL dolt_revert('" + hash + "')");
		script(undo, 2, SLUG);
		run(undo, COMMIT);
		run(this.main, "CALL dolt_merge('undo')");
		assertThat(rows()).containsExactly("1 pen 1 PEN", "2 ink 0 INK", "3 cap 200 CAP", "1 1");
	}

	@Test
	void revertCountsTheValuesOfAColumnThatItDrops() throws SQLException {
		run(this.main, "ALTER TABLE t ADD iban TEXT", COMMIT, "UPDATE t SET iban = name",
				"INSERT INTO t (id) VALUES (3)", COMMIT);
		String count = "Discarded with a dropped column: 2 values of t.iban.";
		try (Statement statement = this.main.createStatement()) {
			statement.execute("CALL dolt_revert('HEAD~1')");
			assertThat(statement.getWarnings().getMessage()).isEqualTo(count);
		}
		assertThat(query(this.main, "SELECT message FROM dolt_log").get(0)).isEqualTo("Revert \"work\"\n\n" + count);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void mergeAndPreviewCountTheValuesOfADroppedColumn(boolean onMain) throws SQLException {
		run(this.main, "CALL dolt_branch('f')");
		Connection branch = node.connect("?branch=f");
		run(onMain ? this.main : branch, "ALTER TABLE t DROP name", COMMIT);
		run(onMain ? branch : this.main, "UPDATE t SET name = 'nib' WHERE id = 1", NEW_ROW, COMMIT);
		Versions versions = this.main.unwrap(Versions.class);
		List<DiscardedValues> expected = List.of(new DiscardedValues("t", "name", 2));
		assertThat(versions.previewMerge("f").discarded()).isEqualTo(expected);
		assertThat(query(this.main, "SELECT * FROM dolt_preview_merge_discarded('main', 'f')"))
			.containsExactly("t name 2");
		assertThat(versions.merge("f", MergeOptions.DEFAULT.asDryRun()).discarded()).isEqualTo(expected);
		assertThat(query(this.main, "CALL dolt_merge('f')").get(0)).endsWith("2 values of t.name.");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"', textBlock = """
			UPDATE ig SET price = price * 100; ALTER TABLE t ADD x INT ! ig
			INSERT INTO vc_fund VALUES (2) ! vc_fund
			ALTER TABLE ig ADD x INT ! ig
			CREATE TABLE vc_new (id INT) ! vc_new
			INSERT INTO dolt_ignore VALUES ('ses', 1); CREATE TABLE ses (id INT) ! ses
			DELETE FROM ig; ALTER TABLE t ADD x INT !
			UPDATE ig SET price = 5; CREATE TABLE IF NOT EXISTS vc_new (id INT) !
			CREATE TABLE copy AS SELECT * FROM ig !
			""")
	void undoIsRefusedIfTheNextRunWouldSpoilATableWithoutVersions(String script, String table) throws SQLException {
		run(this.main, "INSERT INTO dolt_ignore VALUES ('ig', 1)", "CREATE TABLE ig (id INT PRIMARY KEY, price INT)",
				"INSERT INTO ig VALUES (1, 1)", "CREATE TABLE vc_fund (id INT)");
		migrate(this.main, script);
		if (table != null) {
			for (String undo : List.of(REVERT, RESET)) {
				assertThatThrownBy(() -> run(this.main, undo)).hasMessageContainingAll("V2.sql",
						table + ", which has no versions", "--force");
				assertThat(query(this.main, "SELECT version FROM applied")).containsExactly("2");
			}
		}
		for (String undo : List.of(RESET, REVERT)) {
			run(this.main, "CALL dolt_reset('--hard', 'script')",
					(table != null) ? undo.replace("(", "('--force', ") : undo);
			assertThat(query(this.main, "SELECT * FROM applied")).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { RESET, REVERT })
	void branchOnlyWarnsOfATableWithoutVersions(String undo) throws SQLException {
		migrate(this.main, "CREATE TABLE ses (id INT); INSERT INTO dolt_ignore VALUES ('ses', 1); " + CENTS);
		run(this.main, "CALL dolt_branch('old')");
		Connection branch = node.connect("?branch=old");
		assertThat(TestNode.loggedBy(() -> run(branch, undo)))
			.anySatisfy((warning) -> assertThat(warning).contains("V2.sql", "ses, which has no versions"));
		assertThat(query(branch, "SELECT price FROM t WHERE id = 1")).containsExactly("1");
		if (undo.equals(REVERT)) {
			assertThatThrownBy(() -> run(this.main, "CALL dolt_merge('old')"))
				.hasMessageContaining("ses, which has no versions");
		}
	}

	/**
	 * The next run would change nothing now, but it may convert a row that comes later.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '!', textBlock = """
			UPDATE ig SET price = price * 100 ! true
			DO $$ BEGIN UPDATE ig SET price = price * 100; END $$ ! true
			ALTER TABLE ig ALTER price TYPE INT USING price * 100 ! true
			INSERT INTO ig VALUES (1, 'A', 5) ON CONFLICT DO NOTHING; UPDATE ig SET name = lower(name) ! true
			UPDATE u SET t = 2 ! true
			UPDATE t SET price = (SELECT count(*) FROM ig) ! false
			""")
	void harmlessUndoWarnsOfATableWithoutVersionsThatTheScriptWrites(String script, boolean warned)
			throws SQLException {
		run(this.main, "INSERT INTO dolt_ignore VALUES ('ig', 1)",
				"CREATE TABLE ig (id INT PRIMARY KEY, name TEXT, price INT)",
				"CREATE TRIGGER follow AFTER UPDATE ON u BEGIN UPDATE ig SET price = price * 100; END", COMMIT);
		migrate(this.main, script);
		for (String undo : List.of(RESET, REVERT)) {
			run(this.main, "CALL dolt_reset('--hard', 'script')");
			assertThat(TestNode.loggedBy(() -> run(this.main, undo))).hasSize(warned ? 1 : 0)
				.allSatisfy((warning) -> assertThat(warning).contains("V2.sql", "ig, which has no versions"));
			assertThat(query(this.main, "SELECT version FROM applied")).isEmpty();
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', textBlock = """
			UPDATE ig SET total = total + new.price - old.price ! true
			INSERT INTO ig (total) VALUES (new.price) ! false
			""")
	void undoIsRefusedIfATriggerWouldChangeRowsWithoutVersionsAgain(String trigger, boolean refused)
			throws SQLException {
		run(this.main, "INSERT INTO dolt_ignore VALUES ('ig', 1)", "CREATE TABLE ig (id SERIAL PRIMARY KEY, total INT)",
				"INSERT INTO ig (total) VALUES (1)",
				"CREATE TRIGGER follow AFTER UPDATE ON t BEGIN " + trigger + "; END", COMMIT);
		migrate(this.main, CENTS);
		for (String undo : List.of(RESET, REVERT, "CALL dolt_checkout('.')")) {
			run(this.main, "CALL dolt_reset('--hard', 'script')",
					undo.contains("'.'") ? "CALL dolt_reset('--soft', 'HEAD~1')" : "SELECT 1");
			if (refused) {
				assertThatThrownBy(() -> run(this.main, undo)).hasMessageContainingAll("V2.sql", "ig, which has no");
			}
			else {
				assertThat(TestNode.loggedBy(() -> run(this.main, undo))).singleElement().asString().contains("to ig,");
			}
			assertThat(query(this.main, "SELECT version FROM applied")).hasSize(refused ? 1 : 0);
		}
	}

	@Test
	void javaForcesARevertAndACherryPick() throws SQLException {
		Versions versions = this.main.unwrap(Versions.class);
		migrate(this.main, CENTS);
		run(this.main, NEW_ROW, COMMIT, "CALL dolt_tag('cap')");
		assertThatThrownBy(() -> versions.revert(FLYWAY, "script")).hasMessageContaining("revertForced");
		assertThat(versions.revertForced(FLYWAY, "script", null).message()).startsWith("Revert");
		assertThat(rows()).containsExactly("1 pen 1", "2 ink 0", "3 cap 200", "1 1");
		versions.reset("script~1");
		assertThatThrownBy(() -> versions.cherryPick(FLYWAY, "cap")).hasMessageContaining("cherryPickForced");
		assertThat(versions.cherryPickForced(null, "cap", null).message()).isEqualTo("work");
		assertThat(rows()).containsExactly("1 pen 1", "2 ink 0", "3 cap 200", "1 1");
	}

	@ParameterizedTest
	@CsvSource({ "price * 100, true", "5, false" })
	void resetSeesScriptsOfSeveralCommitsAndOfNone(String value, boolean refused) throws SQLException {
		run(this.main, "INSERT INTO dolt_ignore VALUES ('ig', 1)", "CREATE TABLE ig (id INT PRIMARY KEY, price INT)",
				"INSERT INTO ig VALUES (1, 1)", "CALL dolt_tag('start')");
		migrate(this.main, SLUG);
		script(this.main, 3, "UPDATE ig SET price = " + value + " WHERE EXISTS (SELECT slug FROM t)");
		Versions versions = this.main.unwrap(Versions.class);
		if (refused) {
			assertThatThrownBy(() -> versions.reset("HEAD")).hasMessageContaining("V3.sql");
		}
		run(this.main, COMMIT, NEW_ROW, COMMIT, "CALL dolt_reset('--hard', 'HEAD~1')");
		if (refused) {
			assertThatThrownBy(() -> versions.reset("start")).isInstanceOf(ConstraintViolationException.class)
				.hasMessageContainingAll("V3.sql", "resetForced");
			assertThat(query(this.main, "SELECT version FROM applied")).hasSize(2);
			versions.resetForced("start");
		}
		else {
			versions.reset("start");
		}
		assertThat(query(this.main, "SELECT version FROM applied")).isEmpty();
		assertThat(query(this.main, "SELECT price FROM ig")).containsExactly(refused ? "100" : "5");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"', textBlock = """
			UPDATE t SET price = price * 100 ! UPDATE u SET t = 2 ! INSERT INTO t VALUES (3, 'cap', 200)
			UPDATE u SET t = 2 ! UPDATE t SET price = 7 WHERE id = 1 ! UPDATE t SET name = 'cap' WHERE id = 2
			UPDATE t SET price = 7 ! UPDATE t SET price = 8 WHERE id = 1 ! UPDATE t SET name = 'cap' WHERE id = 2
			ALTER TABLE t ALTER price TYPE TEXT ! SELECT 1 ! INSERT INTO t VALUES (3, 'cap', '200')
			BEGIN; UPDATE t SET price = 7; COMMIT ! BEGIN; UPDATE u SET t = 2 ! INSERT INTO t VALUES (3, 'cap', 200)
			""")
	void revertNamesRowsThatOthersHaveWrittenBetweenTheTransactionsOfAScript(String first, String second, String other)
			throws SQLException {
		scriptInSteps(this.main, first, second, node.connect("?versions=true"), other);
		assertThatThrownBy(() -> run(this.main, REVERT)).hasMessageContainingAll("would also undo changes of t",
				"--force");
		assertThat(query(this.main, "SELECT name FROM t")).contains("cap");
	}

	@ParameterizedTest
	@CsvSource({ "DELETE FROM t WHERE id > 1, true", "DROP TABLE t, true", "ALTER TABLE t DROP name, true",
			"UPDATE t SET name = 'x', true", "UPDATE t SET name = 'x', false" })
	void revertNamesAWriteThatTheScriptHasOverwritten(String script, boolean during) throws SQLException {
		String write = "UPDATE t SET name = 'paid' WHERE id = 2";
		if (during) {
			scriptInSteps(this.main, "UPDATE u SET t = 2", script, node.connect("?versions=true"), write);
		}
		else {
			script(this.main, 2, "UPDATE u SET t = 2");
			run(this.main, write);
			script(this.main, 3, script);
			commitMigrations(this.main);
		}
		assertThatThrownBy(() -> run(this.main, REVERT)).hasMessageContaining("would also undo changes of t");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"',
			textBlock = """
					UPDATE t SET price = 7 ! UPDATE t SET name = 'x'
					UPDATE t SET price = 7 RETURNING id ! DELETE FROM t WHERE id = 2
					ALTER TABLE t ADD x INT ! ALTER TABLE t DROP name
					CREATE INDEX by_name ON t (name) ! TRUNCATE t
					BEGIN; UPDATE t SET price = 7; COMMIT ! BEGIN; UPDATE t SET name = 'x'
					UPDATE t SET price = 7 ! DO $$ BEGIN UPDATE t SET name = 'x'; END $$
					DO $$ BEGIN UPDATE t SET price = 7; END $$ ! WITH d AS (UPDATE t SET name = 'x' RETURNING id) SELECT * FROM d
					WITH d AS (UPDATE t SET price = 7 RETURNING id) SELECT * FROM d ! UPDATE t SET name = 'x'
					UPDATE t SET name = gen_random_uuid() ! UPDATE t SET name = 'x'
					""")
	void revertTellsWhetherAWriteWasOverwrittenBetweenTwoStatements(String first, String second) throws SQLException {
		Connection other = node.connect("?versions=true");
		scriptInSteps(this.main, first, second, other, "UPDATE u SET t = NULL");
		run(this.main, REVERT, "CALL dolt_tag('-d', 'script')");
		assertThat(rows()).containsExactly("1 pen 1", "2 ink 0", "1 null");
		scriptInSteps(this.main, first, second, other, PAID);
		assertThatThrownBy(() -> run(this.main, REVERT)).hasMessageContainingAll("would also undo changes of t",
				"--force");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void revertTellsWhetherALaterScriptHasOverwrittenAWrite(boolean written) throws SQLException {
		scriptOutsideATransaction(CENTS);
		run(this.main, written ? PAID : "SELECT 1");
		script(this.main, 3, "UPDATE t SET name = 'x'");
		commitMigrations(this.main);
		assertRevert(written);
	}

	@Test
	void revertIsRefusedIfAScriptHasOnlyDeletedARowOfOthers() throws SQLException {
		scriptInSteps(this.main, "DELETE FROM t WHERE id > 2", "DELETE FROM t WHERE id > 2",
				node.connect("?versions=true"), NEW_ROW);
		assertRevert(true);
	}

	@Test
	void renamedTableKeepsTheMarkOfAnOverwrittenWrite() throws SQLException {
		scriptInSteps(this.main, CENTS, "UPDATE t SET name = 'x'; ALTER TABLE t RENAME TO s",
				node.connect("?versions=true"), PAID);
		assertThatThrownBy(() -> run(this.main, REVERT)).hasMessageContaining("would also undo changes of");
	}

	/**
	 * As with very many changed rows, nothing is known of the table after such a commit.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"', textBlock = """
			UPDATE t SET name = 'x' ! true
			ALTER TABLE t DROP name ! true
			INSERT INTO t VALUES (3, 'cap', 200) ON CONFLICT DO NOTHING ! true
			INSERT INTO t VALUES (3, 'cap', 200); CREATE INDEX by_name ON t (name) ! false
			ALTER TABLE t ADD slug TEXT; UPDATE t SET slug = name; ALTER TABLE t ALTER slug SET NOT NULL ! false
			""")
	void revertIsRefusedIfNobodyKnowsWhatAStatementHasOverwritten(String second, boolean refused) throws SQLException {
		this.main.unwrap(HookableConnection.class).migrating(true);
		this.main.setAutoCommit(false);
		run(this.main, CENTS);
		this.main.commit();
		run(this.main, second, entry(2));
		this.main.setAutoCommit(true);
		this.main.unwrap(HookableConnection.class).migrating(false);
		commitMigrations(this.main);
		assertRevert(refused);
	}

	@Test
	void scriptOutsideATransactionDoesNotRereadVeryManyRows() throws SQLException {
		scriptOutsideATransaction("INSERT INTO t (id) SELECT n FROM generate_series(3, 21000) n",
				"DELETE FROM t WHERE id > 2");
		commitMigrations(this.main);
		assertRevert(true);
	}

	@Test
	void statementsOutsideATransactionStillSucceedAndFailOneByOne() throws SQLException {
		this.main.unwrap(HookableConnection.class).migrating(true);
		run(this.main, "CREATE TABLE line (id SERIAL PRIMARY KEY, t INT REFERENCES t DEFERRABLE INITIALLY DEFERRED)",
				"CREATE INDEX CONCURRENTLY by_t ON line (t)", "CREATE SEQUENCE numbers", "ANALYZE", "VACUUM");
		assertThat(query(this.main, "INSERT INTO line (t) VALUES (1), (2) RETURNING id")).containsExactly("1", "2");
		assertThatThrownBy(() -> run(this.main, "INSERT INTO line (t) VALUES (9)")).hasMessageContaining("FOREIGN KEY");
		assertThatThrownBy(() -> run(this.main, "INSERT INTO line VALUES (1, 1)")).hasMessageContaining("UNIQUE");
		run(this.main, "INSERT INTO line VALUES (7, 1)", "ALTER TABLE t ALTER price TYPE TEXT");
		assertThat(query(node.connect("?versions=true"), "SELECT id FROM line ORDER BY id")).containsExactly("1", "2",
				"7");
	}

	private void assertRevert(boolean refused) throws SQLException {
		if (refused) {
			assertThatThrownBy(() -> run(this.main, REVERT)).hasMessageContainingAll("would also undo changes of t",
					"overwritten", "--force");
		}
		run(this.main, refused ? "CALL dolt_revert('script', '--force')" : REVERT);
		assertThat(rows()).containsExactly("1 pen 1", "2 ink 0", "1 1");
	}

	private void scriptOutsideATransaction(String... statements) throws SQLException {
		this.main.unwrap(HookableConnection.class).migrating(true);
		run(this.main, statements);
		run(this.main, entry(2));
		this.main.unwrap(HookableConnection.class).migrating(false);
	}

	@ParameterizedTest
	@ValueSource(strings = { CENTS, SLUG, "ALTER TABLE t ALTER price TYPE TEXT", "DELETE FROM t WHERE id = 2",
			"ALTER TABLE u ADD x INT", "CREATE TABLE v AS SELECT * FROM t" })
	void scriptOutsideATransactionIsRevertedIfOthersHaveKeptOutOfItsRows(String script) throws SQLException {
		scriptInSteps(this.main, script, "CREATE INDEX by_name ON t (name)", node.connect("?versions=true"),
				"UPDATE u SET t = NULL");
		run(this.main, REVERT);
		assertThat(rows()).containsExactly("1 pen 1", "2 ink 0", "1 null");
	}

	@ParameterizedTest
	@ValueSource(strings = { "SELECT 1", "UPDATE t SET name = 'nib' WHERE id = 2", NEW_ROW })
	void mergeKeepsWhatOthersHaveWrittenDuringAScriptOfBothSides(String other) throws SQLException {
		run(this.main, "CALL dolt_branch('f')");
		Connection branch = node.connect("?branch=f");
		scriptInSteps(branch, CENTS, "SELECT 1", node.connect("?branch=f"), other);
		List<String> expected = query(branch, "SELECT * FROM t ORDER BY id");
		script(this.main, 2, CENTS + "; SELECT 1");
		run(this.main, COMMIT, "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT * FROM t ORDER BY id")).isEqualTo(expected);
	}

	private List<String> rows() throws SQLException {
		List<String> rows = query(this.main, "SELECT * FROM t ORDER BY id");
		rows.addAll(query(this.main, "SELECT * FROM u ORDER BY id"));
		return rows;
	}

	private static void migrate(Connection connection, String text) throws SQLException {
		script(connection, 2, text);
		commitMigrations(connection);
	}

	/**
	 * Commit as the starter does.
	 */
	private static void commitMigrations(Connection connection) throws SQLException {
		connection.unwrap(BranchVersions.class).commitMigrations(FLYWAY, "Migrations");
		run(connection, "CALL dolt_tag('script')");
	}

	private static void script(Connection connection, int version, String text) throws SQLException {
		connection.unwrap(HookableConnection.class).migrating(true);
		run(connection, "BEGIN", text, entry(version), "COMMIT");
		connection.unwrap(HookableConnection.class).migrating(false);
	}

	/**
	 * Run and commit a script of two parts, between which another client writes.
	 */
	private static void scriptInSteps(Connection connection, String first, String second, Connection other,
			String write) throws SQLException {
		connection.unwrap(HookableConnection.class).migrating(true);
		run(connection, first);
		run(other, write);
		run(connection, second, entry(2) + (second.startsWith("BEGIN") ? "; COMMIT" : ""));
		connection.unwrap(HookableConnection.class).migrating(false);
		commitMigrations(connection);
	}

	private static String entry(int version) {
		return "INSERT INTO applied VALUES (%1$d, '%1$d', 'V%1$d.sql', 7)".formatted(version);
	}

}
