package io.github.dqlite4j.versions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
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
 * Tests for merges of scripts whose reads are recorded. The right result is that of a
 * database without branches, which gets the writes and then the script.
 */
@Tag("slow")
class RecordedMigrationTests {

	private static final String START = """
			CREATE TABLE applied (installed_rank INTEGER PRIMARY KEY, version TEXT, script TEXT, checksum INT);
			CREATE TABLE person (id INT PRIMARY KEY, name TEXT, role TEXT, fax TEXT);
			CREATE TABLE orders (id INT PRIMARY KEY, person INT REFERENCES person, price NUMERIC(10,2), qty INT, state TEXT, at TIMESTAMP);
			CREATE VIEW admins AS SELECT id FROM person WHERE role = 'admin';
			INSERT INTO person VALUES (1, 'Ann', 'user', NULL), (2, 'Bob', 'admin', '22'), (3, 'Cy', 'user', NULL);
			INSERT INTO orders VALUES (1, 1, 1.50, 2, 'NEW', '2001-01-01'), (2, 2, 3, 1, 'DONE', '2999-01-01')""";

	private static final Map<String, String> SQL = Map.of("ROLES",
			"CREATE TABLE person_role (person INT, role TEXT, PRIMARY KEY (person, role)); INSERT INTO person_role SELECT id, role FROM person",
			"FLAG",
			"ALTER TABLE person ADD is_admin BOOLEAN NOT NULL DEFAULT false; UPDATE person SET is_admin = true WHERE role = 'admin'",
			"TOTAL",
			"ALTER TABLE orders ADD total NUMERIC(10,2) NOT NULL DEFAULT 0; UPDATE orders SET total = price * qty",
			"PURGE", "DELETE FROM orders WHERE person IN (SELECT id FROM person WHERE role = 'admin')", "BUYER",
			"ALTER TABLE orders ADD buyer TEXT; UPDATE orders SET buyer = (SELECT name FROM person WHERE id = orders.person)",
			"CENTS", "UPDATE orders SET price = price * 100", "REBUILD",
			"""
					CREATE TABLE n (id INT PRIMARY KEY, person INT, price NUMERIC(10,2), qty INT, state TEXT, at TIMESTAMP);
					INSERT INTO n SELECT * FROM orders; DROP TABLE orders; ALTER TABLE n RENAME TO orders""",
			"DEMOTE", "UPDATE person SET role = 'user' WHERE id = 2", "HIRE",
			"INSERT INTO person VALUES (4, 'Di', 'user', '44')", "SELL",
			"INSERT INTO orders VALUES (3, 1, 2.75, 1, 'SENT', '2999-01-01')");

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection main;

	private Connection branch;

	@BeforeEach
	void createBranch() throws SQLException {
		this.main = node.connect("?versions=true");
		commit(this.main, START);
		run(this.main, "CALL dolt_branch('f')");
		this.branch = node.connect("?branch=f");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"',
			textBlock = """
					ROLES; DROP VIEW admins; ALTER TABLE person DROP role ! DEMOTE ! person
					ROLES ! DEMOTE ! person
					ROLES ! HIRE ! person
					ROLES ! DELETE FROM person WHERE id = 3 ! person
					FLAG ! DEMOTE ! person
					PURGE ! DEMOTE ! person
					PURGE ! INSERT INTO orders (id, person) VALUES (3, 2) ! orders
					DELETE FROM orders WHERE person IN (SELECT id FROM admins) ! DEMOTE ! person
					DELETE FROM orders o USING person p WHERE p.id = o.person AND p.role = 'admin' ! DEMOTE ! person
					UPDATE person SET name = name || fax WHERE fax IS NOT NULL; ALTER TABLE person DROP fax ! HIRE ! person
					CENTS ! SELL ! orders
					CENTS; ALTER TABLE orders ALTER price TYPE BIGINT ! SELL ! orders
					UPDATE orders SET state = 'OPEN' WHERE state = 'SENT' ! SELL ! orders
					UPDATE person SET fax = NULL ! UPDATE person SET fax = '1' WHERE id = 1 ! person
					TOTAL ! SELL ! orders
					TOTAL ! UPDATE orders SET qty = 5 WHERE id = 1 ! orders
					BUYER ! UPDATE person SET name = 'Anna' WHERE id = 1 ! person
					UPDATE orders SET qty = qty + 1 ! UPDATE orders SET qty = qty + 1 WHERE id = 1 ! orders
					ALTER TABLE orders RENAME TO sale; ALTER TABLE sale RENAME qty TO n; UPDATE sale SET n = 0 WHERE n = 1 ! SELL ! orders
					ALTER TABLE orders ALTER price TYPE BIGINT USING price * 100; DELETE FROM orders WHERE price = 275 ! SELL ! orders
					UPDATE orders SET state = 'X' WHERE id = 1; DELETE FROM orders WHERE state = 'X' AND qty > 5 ! UPDATE orders SET qty = 9 ! orders
					REBUILD; CENTS ! SELL ! orders
					CREATE TABLE saved AS SELECT * FROM person ! HIRE ! person
					CREATE TEMP TABLE ids AS SELECT id FROM admins; DELETE FROM orders WHERE person IN (SELECT id FROM ids); DROP TABLE ids ! DEMOTE ! person
					CREATE TABLE idle AS SELECT p.id FROM person p LEFT JOIN orders o ON o.person = p.id WHERE o.id IS NULL ! UPDATE orders SET person = 3 ! orders
					TRUNCATE orders ! SELL ! orders
					ALTER TABLE orders ADD g INT GENERATED ALWAYS AS (qty * 2) STORED; UPDATE orders SET state = 'BIG' WHERE g > 3 ! UPDATE orders SET qty = 5 ! orders
					UPDATE orders SET id = id + 100 WHERE state = 'NEW' ! DELETE FROM orders WHERE id = 1 ! orders
					DO $$ BEGIN IF EXISTS (SELECT 1 FROM admins) THEN CENTS; END IF; END $$ ! DEMOTE ! person
					DO $$ BEGIN IF NOT EXISTS (SELECT 1 FROM admins) THEN CENTS; END IF; END $$ ! DEMOTE ! person
					DO $$ DECLARE c int; BEGIN SELECT count(*) INTO c FROM person; UPDATE orders SET qty = c; END $$ ! HIRE ! person
					DO $$ DECLARE c int := (SELECT count(*) FROM person); BEGIN UPDATE orders SET qty = c; END $$ ! HIRE ! person
					DO $$ DECLARE r record; BEGIN FOR r IN SELECT id, qty FROM orders LOOP UPDATE orders SET qty = r.qty + 1 WHERE id = r.id; END LOOP; END $$ ! SELL ! orders
					DO $$ DECLARE r record; BEGIN FOR r IN SELECT id FROM orders WHERE qty = 9 LOOP UPDATE person SET fax = 'x' WHERE id = r.id; END LOOP; END $$ ! UPDATE orders SET qty = 9 ! orders
					DO $$ BEGIN DELETE FROM person WHERE id = 3; IF NOT FOUND THEN CENTS; END IF; END $$ ! DELETE FROM person WHERE id = 3 ! person
					DO $$ BEGIN UPDATE person SET fax = fax WHERE id > 3; IF NOT FOUND THEN CENTS; END IF; END $$ ! HIRE ! person
					CREATE TABLE bin (id INT); WITH d AS (DELETE FROM orders WHERE qty = 1 RETURNING id) INSERT INTO bin SELECT id FROM d ! SELL ! orders
					INSERT INTO person (id, role) VALUES (2, 'admin') ON CONFLICT (id) DO UPDATE SET role = excluded.role ! DEMOTE ! person
					UPDATE person p SET fax = o.state FROM (SELECT id, state FROM orders) o WHERE p.id = o.id ! SELL ! orders
					""")
	void changeThatAScriptHasMissedIsRefusedAndTheAdviceWorks(String script, String write, String table)
			throws SQLException {
		migrate(this.branch, script);
		run(this.main, sql(write));
		List<String> before = content(this.main);
		for (String call : List.of("dolt_merge('f', '--theirs')", "dolt_cherry_pick('f')")) {
			assertThatThrownBy(() -> run(this.main, "CALL " + call)).isInstanceOf(ConstraintViolationException.class)
				.hasMessageContainingAll("V2.sql has calculated from rows of " + table, "Run the script on main");
		}
		assertThat(content(this.main)).isEqualTo(before);
		migrate(this.main, script);
		assertThatThrownBy(() -> run(this.branch, "CALL dolt_merge('main~1')")).hasMessageContainingAll("V2.sql",
				table);
		assertMergesBothWays(write, script);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"',
			textBlock = """
					ROLES ! UPDATE person SET name = 'Bobby' WHERE id = 2; SELL
					ALTER TABLE orders ADD nr SERIAL ! SELECT * FROM orders; UPDATE orders SET qty = 9
					FLAG ! HIRE; UPDATE person SET fax = '2'; UPDATE person SET role = 'guest' WHERE id = 1
					TOTAL ! UPDATE orders SET state = 'SENT'; DELETE FROM orders WHERE id = 2
					PURGE ! SELL; HIRE
					UPDATE orders SET qty = 0 WHERE price > (SELECT avg(price) FROM orders) ! UPDATE orders SET qty = 5 WHERE id = 1
					ALTER TABLE orders ADD g INT GENERATED ALWAYS AS (qty * 2) STORED; UPDATE orders SET state = 'BIG' WHERE g > 3 ! UPDATE orders SET price = 5
					BUYER ! HIRE; UPDATE person SET name = 'Cyd' WHERE id = 3
					UPDATE orders SET state = 'OPEN' WHERE state = 'NEW'; UPDATE orders SET state = 'SHUT' WHERE state = 'DONE' ! SELL
					UPDATE person SET role = lower(role) ! HIRE
					UPDATE person SET fax = '' WHERE name LIKE 'd%' ! HIRE
					DELETE FROM orders WHERE at < now() - interval '1 year' ! SELL
					ALTER TABLE orders ALTER price TYPE BIGINT USING price * 100; DELETE FROM orders WHERE price < 200 ! SELL
					ALTER TABLE orders RENAME state TO s; UPDATE orders SET s = '?' WHERE s IS NULL; ALTER TABLE orders ALTER s SET NOT NULL ! SELL
					ALTER TABLE orders ALTER qty TYPE BIGINT; UPDATE orders SET qty = 7 WHERE id < 3 ! SELL
					ALTER TABLE person DROP fax; CREATE TABLE country (id INT PRIMARY KEY); INSERT INTO country VALUES (1), (2) ! HIRE
					ALTER TABLE orders RENAME TO sale; CREATE TABLE country (id INT PRIMARY KEY); INSERT INTO country VALUES (1), (2) ! SELL
					INSERT INTO person (id, name) VALUES (9, 'root') ON CONFLICT DO NOTHING ! HIRE; DEMOTE
					INSERT INTO person (id, name) SELECT 9, 'root' WHERE NOT EXISTS (SELECT * FROM person WHERE name = 'root') ! HIRE; DEMOTE
					REBUILD; UPDATE orders SET state = 'OPEN' WHERE state = 'NEW' ! SELL; UPDATE orders SET qty = 9
					""")
	void changeThatDoesNotMatterIsMerged(String script, String write) throws SQLException {
		migrate(this.branch, script);
		run(this.main, sql(write), "CALL dolt_merge('f')");
		assertThat(content(this.main)).isEqualTo(inARow(write, script));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"',
			textBlock = """
					ROLES ! UPDATE person SET name = 'Bobby' WHERE id = 2 ! DEMOTE ! INSERT INTO person_role VALUES (1, 'editor')
					INSERT INTO person (id) VALUES (9); CENTS ! SELECT 1 ! SELECT 1 ! HIRE
					ROLES ! INSERT INTO person VALUES (5, 'Ed', 'admin', '') ! HIRE ! SELECT 1
					FLAG ! UPDATE person SET role = 'admin' WHERE id = 3; HIRE ! DEMOTE ! UPDATE person SET is_admin = true WHERE id = 1
					FLAG ! DEMOTE; DELETE FROM person WHERE id = 3 ! UPDATE person SET name = 'Bobby' WHERE id = 2 ! SELECT 1
					CENTS ! UPDATE orders SET price = 2 WHERE id = 1 ! SELL; UPDATE orders SET price = 4 WHERE id = 2 ! SELECT 1
					TOTAL ! DELETE FROM orders WHERE id = 1 ! UPDATE orders SET qty = 4 WHERE id = 2 ! ALTER TABLE orders RENAME qty TO n
					DELETE FROM orders WHERE state = 'NEW' ! UPDATE orders SET state = iif(id = 1, 'X', 'NEW') ! SELL ! SELECT 1
					""")
	void editsAroundAScriptOfBothSidesAreMerged(String script, String before, String onMain, String after)
			throws SQLException {
		run(this.branch, sql(before));
		migrate(this.branch, script);
		commit(this.branch, after);
		run(this.main, sql(onMain));
		migrate(this.main, script);
		assertMergesBothWays(before, onMain, script, after);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"',
			textBlock = """
					DELETE FROM orders WHERE person NOT IN (SELECT id FROM person) ! HIRE
					DELETE FROM orders WHERE person NOT IN (SELECT id FROM person) ! SELL
					CREATE TABLE role (name TEXT PRIMARY KEY); INSERT INTO role SELECT DISTINCT role FROM person ! HIRE
					UPDATE orders SET state = 'X' WHERE id = 1; DELETE FROM orders WHERE state = 'X' AND qty > 5 ! UPDATE orders SET qty = 4
					ALTER TABLE person DROP fax; UPDATE orders SET qty = (SELECT max(id) FROM person WHERE id < 3 OR role = 'x') + (SELECT count(DISTINCT role) FROM person) ! HIRE
					DO $$ BEGIN IF EXISTS (SELECT 1 FROM person) THEN CENTS; END IF; END $$ ! HIRE
					DO $$ DECLARE c int; BEGIN SELECT count(*) INTO c FROM person; IF c > 9 THEN DELETE FROM orders WHERE person IN (SELECT id FROM admins); END IF; END $$ ! HIRE
					DO $$ DECLARE r record; BEGIN FOR r IN SELECT id FROM person LOOP UPDATE orders SET qty = r.id + 5 WHERE person = r.id; END LOOP; END $$ ! HIRE
					""")
	void scriptThatWouldGiveTheSameRowsIsMergedBothWays(String script, String write) throws SQLException {
		migrate(this.branch, script);
		run(this.main, sql(write));
		assertThat(this.main.unwrap(Versions.class).previewMerge("f").isMergeable()).isTrue();
		assertMergesBothWays(write, script);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"',
			textBlock = """
					UPDATE orders SET state = (SELECT name FROM person WHERE id = (orders.person || '')::int) ! HIRE ! SELECT 1 ! SELECT 1
					BUYER ! UPDATE person SET name = 'Anna' WHERE id = 1 ! UPDATE orders SET person = 3 WHERE id = 2 ! UPDATE orders SET buyer = 'Ann' WHERE id = 1
					TRUNCATE orders ! SELL ! UPDATE orders SET qty = 7 ! SELECT 1
					INSERT INTO person (id, role) VALUES (2, 'boss') ON CONFLICT (id) DO UPDATE SET role = excluded.role ! DEMOTE ! HIRE ! SELECT 1
					UPDATE person p SET fax = s.n FROM (SELECT person, sum(qty) AS n FROM orders GROUP BY person) s WHERE s.person = p.id ! SELL ! UPDATE orders SET qty = 4 WHERE id = 2 ! SELECT 1
					UPDATE person SET fax = 'a' WHERE id IN (SELECT id FROM admins) ! DEMOTE ! UPDATE person SET role = 'admin' WHERE id = 3 ! SELECT 1
					CREATE TEMP TABLE x AS SELECT id, name FROM person; UPDATE orders SET state = (SELECT name FROM x WHERE x.id = person); DROP TABLE x ! HIRE ! SELL ! SELECT 1
					CREATE TABLE log (role TEXT); INSERT INTO log SELECT role FROM person ! DEMOTE ! UPDATE person SET name = 'Al' ! SELECT 1
					DO $$ DECLARE r record; BEGIN FOR r IN SELECT id, name FROM person LOOP UPDATE orders SET state = r.name WHERE person = r.id; END LOOP; END $$ ! UPDATE person SET name = 'Anna' WHERE id = 1 ! UPDATE person SET name = 'Bobby' WHERE id = 2 ! SELECT 1
					ROLES ! HIRE ! DEMOTE ! UPDATE person_role SET role = 'guest' WHERE person = 4
					""")
	void scriptOfBothSidesIsRehearsedWithTheEditsOfBoth(String script, String before, String onMain, String after)
			throws SQLException {
		run(this.branch, sql(before));
		migrate(this.branch, script);
		commit(this.branch, after);
		run(this.main, sql(onMain));
		migrate(this.main, script);
		run(this.main, "CALL dolt_merge('f')");
		assertThat(content(this.main)).isEqualTo(inARow(before, onMain, script, after));
		run(this.branch, "CALL dolt_merge('main~1')");
		assertThat(content(this.branch)).isEqualTo(content(this.main));
	}

	@Test
	void blockOfBothSidesIsRefusedIfEachHasMissedARowOfTheOther() throws SQLException {
		String script = "DO $$ DECLARE c int; BEGIN SELECT count(*) INTO c FROM person; UPDATE orders SET qty = c; END $$";
		run(this.branch, sql("HIRE"));
		migrate(this.branch, script);
		run(this.main, sql("SELL"));
		migrate(this.main, script);
		assertThatThrownBy(() -> run(this.main, "CALL dolt_merge('f')"))
			.hasMessageContaining("both sides have run V2.sql");
	}

	@Test
	void editInTheCommitOfAScriptWithEqualResultsIsMerged() throws SQLException {
		String edit = "UPDATE person SET fax = '1'; INSERT INTO person_role VALUES (1, 'editor')";
		script(this.branch, 2, "FLAG; ROLES");
		commit(this.branch, edit);
		migrate(this.main, "FLAG; ROLES");
		assertMergesBothWays("FLAG; ROLES", edit);
	}

	@Test
	void editsBetweenTwoScriptsOfBothSidesAreMerged() throws SQLException {
		String edit = "UPDATE orders SET qty = 3 WHERE id = 1";
		migrate(this.branch, "CENTS");
		run(this.branch, edit);
		script(this.branch, 3, "TOTAL");
		commit(this.branch, "SELECT 1");
		run(this.main, "UPDATE orders SET price = 4 WHERE id = 2");
		script(this.main, 2, "CENTS");
		script(this.main, 3, "TOTAL");
		commit(this.main, "SELECT 1");
		assertMergesBothWays("UPDATE orders SET price = 4 WHERE id = 2", edit, "CENTS", "TOTAL");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"',
			textBlock = """
					ROLES ! SELECT 1 ! DEMOTE ! INSERT INTO person_role VALUES (1, 'editor')
					BUYER ! UPDATE person SET name = 'Anna' WHERE id = 1 ! SELL ! SELECT 1
					CREATE TABLE stat (n INT PRIMARY KEY); INSERT INTO stat SELECT count(*) FROM person ! HIRE ! INSERT INTO person (id) VALUES (7) ! SELECT 1
					TOTAL ! UPDATE orders SET price = 2 ! UPDATE orders SET qty = 7 ! SELECT 1
					""")
	void resultsThatCannotBeToldFromEditsAreRefused(String script, String before, String onMain, String inSameCommit)
			throws SQLException {
		run(this.branch, sql(before));
		script(this.branch, 2, script);
		commit(this.branch, inSameCommit);
		run(this.main, sql(onMain));
		migrate(this.main, script);
		assertThatThrownBy(() -> run(this.main, "CALL dolt_merge('f')"))
			.hasMessageContainingAll("both sides have run V2.sql", "new branch");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ALTER TABLE person ADD secret UUID DEFAULT gen_random_uuid()",
			"ALTER TABLE person ADD nr SERIAL", "CREATE SEQUENCE s",
			"CREATE TABLE token (id SERIAL PRIMARY KEY, secret UUID); INSERT INTO token (secret) VALUES (gen_random_uuid())" })
	void generatedValuesOfMainStand(String script) throws SQLException {
		migrate(this.branch, script);
		migrate(this.main, script);
		List<String> expected = content(this.main);
		run(this.branch, "CALL dolt_merge('main')");
		run(this.main, "CALL dolt_merge('f~1')", "CALL dolt_merge('f')");
		assertThat(content(this.main)).isEqualTo(content(this.branch)).isEqualTo(expected);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UPDATE orders SET state_id = 2 WHERE id = 2",
			"UPDATE state SET code = 'OPEN' WHERE code = 'NEW'", "DELETE FROM state WHERE code = 'NEW'",
			"INSERT INTO note VALUES (2)" })
	void editThatUsesAKeyOfAnotherMeaningIsRefused(String edit) throws SQLException {
		String script = """
				CREATE TABLE state (id SERIAL PRIMARY KEY, code TEXT); CREATE TABLE note (state INT REFERENCES state);
				INSERT INTO state (code) SELECT DISTINCT state FROM orders ORDER BY 1;
				ALTER TABLE orders ADD state_id INT; UPDATE orders SET state_id = (SELECT id FROM state WHERE code = orders.state)""";
		String write = "INSERT INTO orders (id, state) VALUES (3, 'LOST')";
		String harmless = "UPDATE orders SET state_id = 1 WHERE id = 1; UPDATE orders SET qty = 9 WHERE id = 2";
		migrate(this.branch, script);
		commit(this.branch, edit);
		run(this.main, write);
		migrate(this.main, script);
		assertThatThrownBy(() -> run(this.main, "CALL dolt_merge('f')"))
			.hasMessageContaining("both sides have run V2.sql");
		commit(this.branch, "CALL dolt_revert('HEAD'); " + harmless);
		run(this.main, "CALL dolt_merge('f', '--theirs')");
		assertThat(content(this.main)).isEqualTo(inARow(write, script, harmless));
	}

	@ParameterizedTest
	@ValueSource(strings = { "DELETE FROM log", "UPDATE log SET b = 2" })
	void rowWithoutAKeyIsReadWhole(String write) throws SQLException {
		commit(this.main, "CREATE TABLE log (a INT, b INT); INSERT INTO log VALUES (1, 1)");
		run(this.branch, "CALL dolt_merge('main')");
		migrate(this.branch, "UPDATE log SET a = 2");
		assertThatThrownBy(() -> run(this.main, write, "CALL dolt_merge('f')")).hasMessageContaining("V2.sql");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"',
			textBlock = """
					id SERIAL PRIMARY KEY, person INT ! HIRE ! SELECT 1 ! DELETE FROM perm WHERE person < 4
					id SERIAL PRIMARY KEY, person INT ! HIRE ! SELECT 1 ! SELECT 1
					person INT PRIMARY KEY, at TEXT DEFAULT gen_random_uuid() ! HIRE ! SELECT 1 ! DELETE FROM perm WHERE person = 2
					person INT PRIMARY KEY ! SELECT 1 ! DELETE FROM perm WHERE person = 2 ! SELECT 1
					person INT PRIMARY KEY ! SELECT 1 ! UPDATE person SET role = 'user' WHERE id = 1 ! SELECT 1
					""")
	void resultOfMainThatTheBranchLacksIsNotPassedOver(String columns, String before, String inSameCommit, String after)
			throws SQLException {
		String script = "INSERT INTO perm (person) SELECT id FROM person; UPDATE person SET role = 'admin'";
		commit(this.main, "CREATE TABLE perm (" + columns + ")");
		run(this.branch, "CALL dolt_merge('main')", sql(before));
		script(this.branch, 2, script);
		commit(this.branch, inSameCommit);
		commit(this.branch, after);
		migrate(this.main, script);
		assertThatThrownBy(() -> run(this.main, "CALL dolt_merge('f')")).hasMessageContaining("can't be separated");
	}

	@Test
	void insertForgetsTheSequenceOfAScriptThatIsReset() throws SQLException {
		migrate(this.main, "ALTER TABLE person ADD nr SERIAL");
		run(this.main, "SELECT * FROM person", "CALL dolt_reset('--hard', 'HEAD~1')",
				"INSERT INTO person (id) VALUES (9)");
		assertThat(query(this.main, "SELECT id FROM person")).hasSize(4);
	}

	@Test
	void scriptHasSeenTheEarlierEditsOfItsOwnSide() throws SQLException {
		run(this.branch, "UPDATE orders SET state = 'NEW'");
		migrate(this.branch, "UPDATE orders SET price = price * qty WHERE state = 'NEW'");
		assertThatThrownBy(() -> run(this.main, "UPDATE orders SET qty = 5 WHERE id = 2", "CALL dolt_merge('f')"))
			.hasMessageContaining("V2.sql");
	}

	@Test
	void previewNamesTheScriptAndForceSurvivesAConflict() throws SQLException {
		migrate(this.branch, "CENTS");
		run(this.main, sql("SELL; UPDATE orders SET price = 9 WHERE id = 1"));
		assertThat(query(this.main, "SELECT * FROM dolt_preview_merge_violations('main', 'f')")).hasSize(2)
			.allMatch((row) -> row.matches("orders migration V2.sql .*Run the script on main.*id = [13].*"));
		assertThatThrownBy(() -> run(this.main, "CALL dolt_merge('f', '--force')"))
			.isInstanceOf(MergeConflictException.class);
		run(this.main, "CALL dolt_conflicts_resolve('--ours')");
		assertThat(query(this.main, "SELECT price FROM orders ORDER BY id")).containsExactly("9.00", "300.00", "2.75");
	}

	@ParameterizedTest
	@ValueSource(strings = { "dolt_merge('f')", "dolt_merge('f', '--squash')", "dolt_cherry_pick('f')",
			"dolt_merge('f', '--no-ff', '--no-commit')" })
	void recordFollowsItsScriptAndGoesWithIt(String arrival) throws SQLException {
		run(this.main, "CALL dolt_branch('late')");
		commit(node.connect("?branch=late"), "SELL");
		migrate(this.branch, "CENTS");
		commit(this.main, "CALL " + arrival + "; CALL dolt_branch('-D', 'f')");
		assertThatThrownBy(() -> run(this.main, "CALL dolt_merge('late')"))
			.hasMessageContaining("V2.sql has run on main");
		run(this.main, "CALL dolt_revert('HEAD')");
		script(this.main, 2, "CENTS");
		run(this.main, "CALL dolt_reset('--hard')", "CALL dolt_merge('late')");
		assertThat(content(this.main)).isEqualTo(inARow("SELL"));
	}

	@Test
	void revertDoesNotBringBackARowInTheFormerUnit() throws SQLException {
		commit(this.main, "DELETE FROM orders WHERE id = 1");
		migrate(this.main, "CENTS");
		assertThatThrownBy(() -> run(this.main, "CALL dolt_revert('HEAD~1')")).hasMessageContaining("V2.sql");
		run(this.main, "CALL dolt_revert('HEAD~1', '--force')");
		assertThat(query(this.main, "SELECT price FROM orders ORDER BY id")).containsExactly("1.50", "300.00");
	}

	@Test
	void scriptThatHasSeenNoRowsOfATableWithoutVersionsIsRefused() throws SQLException {
		run(this.main, "CALL dolt_rm('--cached', 'orders')", "CALL dolt_branch('g')");
		migrate(node.connect("?branch=g"), "CENTS");
		assertThatThrownBy(() -> run(this.main, "CALL dolt_merge('g')")).hasMessageContainingAll("V2.sql", "orders");
	}

	@Test
	void scriptThatAnEarlierReleaseHasRunOnMainBringsNoRows() throws SQLException {
		migrate(this.branch, "ROLES");
		commit(this.main, "DEMOTE; ROLES; " + entry(2));
		assertMergesBothWays("DEMOTE", "ROLES");
	}

	@Test
	void recordOfFormat4IsRead() throws Exception {
		commit(this.branch, "FLAG; " + entry(2));
		run(this.branch, Files.readString(Path.of("src/test/resources/format-4.sql")));
		run(this.main, sql("DEMOTE; HIRE"));
		assertThat(this.main.unwrap(Versions.class).previewMerge("f").violations())
			.extracting((each) -> each.row().get("name"))
			.containsExactly("Bob");
		migrate(this.main, "FLAG");
		assertMergesBothWays("DEMOTE; HIRE; FLAG");
	}

	@Test
	void recordOfFormat5IsRehearsed() throws Exception {
		String script = "DELETE FROM orders WHERE person NOT IN (SELECT id FROM person)";
		commit(this.branch, "CREATE INDEX by_person ON orders (person); " + entry(2));
		run(this.branch, "ALTER TABLE person ADD x INT", "CALL dolt_reset('--hard')",
				Files.readString(Path.of("src/test/resources/format-5.sql")));
		run(this.main, sql("HIRE"));
		assertMergesBothWays("HIRE", script);
	}

	private void assertMergesBothWays(String... steps) throws SQLException {
		List<String> expected = inARow(steps);
		run(this.main, "CALL dolt_merge('f')");
		assertThat(content(this.main)).isEqualTo(expected);
		run(this.branch, "CALL dolt_merge('main~1')");
		assertThat(content(this.branch)).isEqualTo(expected);
	}

	private static List<String> inARow(String... steps) throws SQLException {
		Connection plain = node.connect("_plain");
		run(plain, START, sql(String.join(";", steps)));
		return content(plain);
	}

	private static String sql(String text) {
		return Pattern.compile("[A-Z]+")
			.matcher(text)
			.replaceAll((word) -> SQL.getOrDefault(word.group(), word.group()));
	}

	private static void commit(Connection connection, String text) throws SQLException {
		run(connection, sql(text), "CALL dolt_commit('--skip-empty', '-Am', 'work')");
	}

	private static void migrate(Connection connection, String text) throws SQLException {
		script(connection, 2, text);
		commit(connection, "SELECT 1");
	}

	/**
	 * Run a script as the module for Flyway does.
	 */
	private static void script(Connection connection, int version, String text) throws SQLException {
		connection.unwrap(HookableConnection.class).migrating(true);
		run(connection, "BEGIN", sql(text), entry(version), "COMMIT");
		connection.unwrap(HookableConnection.class).migrating(false);
	}

	private static String entry(int version) {
		return "INSERT INTO applied VALUES (%1$d, '%1$d', 'V%1$d.sql', 7)".formatted(version);
	}

	private static List<String> content(Connection connection) throws SQLException {
		List<String> rows = new ArrayList<>();
		for (String table : query(connection,
				"SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename <> 'applied'")) {
			query(connection, "SELECT * FROM " + table).forEach((row) -> rows.add(table + ": " + row));
		}
		return rows.stream().sorted().toList();
	}

}
