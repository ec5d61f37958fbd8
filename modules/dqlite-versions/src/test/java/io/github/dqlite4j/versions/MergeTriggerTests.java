package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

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
 * Tests that a merge, revert or cherry-pick makes no change that a trigger forbids.
 */
@Tag("slow")
class MergeTriggerTests {

	private static final String COMMIT = "CALL dolt_commit('-Am', 'work')";

	private static final String MERGE = "CALL dolt_merge('f')";

	private static final String PAY = "UPDATE bill SET paid = true WHERE id = 1";

	private static final String BILLS = """
			CREATE TABLE bill (id INT PRIMARY KEY, code INT UNIQUE, total NUMERIC(10, 2), paid BOOLEAN);
			INSERT INTO bill VALUES (1, 1, 10, false), (2, 2, 20, false);
			CREATE TABLE line (id INT PRIMARY KEY, bill INT REFERENCES bill, n INT);
			INSERT INTO line VALUES (1, 1, 1), (2, 1, 2);
			""" + guard("keep_paid", "UPDATE OR DELETE", "bill", "OLD.paid") + guard("keep_lines",
			"INSERT OR UPDATE OR DELETE", "line", "(SELECT paid FROM bill WHERE id = coalesce(NEW.bill, OLD.bill))");

	private static final String STAYS = """
			CREATE TABLE stay (id INT PRIMARY KEY, room INT, day INT);
			INSERT INTO stay VALUES (1, 1, 1), (2, 1, 2), (3, 1, 3);
			"""
			+ guard("keep_apart", "INSERT OR UPDATE", "stay", """
					EXISTS (SELECT 1 FROM stay s WHERE s.room = NEW.room AND s.day = NEW.day AND s.id <> NEW.id)""")
				.replace("BEGIN IF", "BEGIN PERFORM pg_advisory_xact_lock(NEW.room); IF")
			+ guard("few", "INSERT", "stay", "(SELECT count(*) FROM stay) >= 6");

	@RegisterExtension
	static final TestNode node = new TestNode();

	private static String guard(String name, String events, String table, String condition) {
		return """
				CREATE FUNCTION %1$s() RETURNS trigger AS $$ BEGIN IF %4$s THEN RAISE EXCEPTION '%1$s'; END IF;
				RETURN COALESCE(NEW, OLD); END $$ LANGUAGE plpgsql;
				CREATE TRIGGER %1$s BEFORE %2$s ON %3$s FOR EACH ROW EXECUTE FUNCTION %1$s();
				""".formatted(name, events, table, condition);
	}

	private Connection diverge(String start, String onBranch, String onMain) throws SQLException {
		Connection main = node.connect();
		run(main, start, COMMIT, "CALL dolt_branch('f')", onMain);
		run(node.connect("?branch=f"), onBranch, COMMIT);
		return main;
	}

	private static void assertForbidden(Connection main, String call, String message) throws SQLException {
		String state = "SELECT commit_hash FROM dolt_log UNION ALL SELECT table_name FROM dolt_status";
		List<String> before = query(main, state);
		assertThatExceptionOfType(ConstraintViolationException.class).isThrownBy(() -> run(main, call))
			.withMessageContainingAll("Nothing was changed, because a trigger forbids", message);
		assertThat(query(main, state)).isEqualTo(before);
	}

	@ParameterizedTest
	@ValueSource(strings = { MERGE, "CALL dolt_merge('f', '--force')", "CALL dolt_merge('f', '--squash')",
			"CALL dolt_merge('f', '--no-commit')", "CALL dolt_cherry_pick('f')" })
	void paidBillKeepsItsTotal(String call) throws SQLException {
		Connection main = diverge(BILLS, "UPDATE bill SET total = total + 1", PAY);
		assertForbidden(main, call, "keep_paid");
		assertThat(query(main, "SELECT total FROM bill ORDER BY id")).containsExactly("10.00", "20.00");
		assertThat(query(main, "SELECT violation_type, id FROM dolt_constraint_violations_bill"))
			.containsExactly("trigger 1");
	}

	@Test
	void errorHasTheStateOfTheTriggerAndThePreviewHasTheRow() throws SQLException {
		Versions versions = diverge(BILLS, "UPDATE bill SET total = total + 1", PAY).unwrap(Versions.class);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> versions.merge("f", MergeOptions.DEFAULT))
			.returns("P0001", SQLException::getSQLState);
		assertThat(versions.previewMerge("f").violations()).singleElement()
			.satisfies((violation) -> assertThat(violation.row()).containsEntry("id", 1L));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			UPDATE bill SET code = 3 WHERE id = 1                                  | keep_paid
			ALTER TABLE bill ADD note TEXT; UPDATE bill SET total = 0              | keep_paid
			ALTER TABLE bill RENAME total TO due; UPDATE bill SET due = 0          | keep_paid
			ALTER TABLE bill ALTER code TYPE TEXT; UPDATE bill SET total = 0       | keep_paid
			UPDATE line SET n = 5                                                  | keep_lines
			INSERT INTO line VALUES (3, 1, 3)                                      | keep_lines
			DELETE FROM line WHERE id = 2                                          | keep_lines
			""")
	void eachKindOfChangeIsChecked(String onBranch, String trigger) throws SQLException {
		assertForbidden(diverge(BILLS, onBranch, PAY), MERGE, trigger);
	}

	@Test
	void resolvedConflictIsChecked() throws SQLException {
		Connection main = diverge(BILLS, "DELETE FROM bill WHERE id = 2", "UPDATE bill SET paid = true WHERE id = 2");
		assertForbidden(main, "CALL dolt_merge('f', '--theirs')", "keep_paid");
		assertThatExceptionOfType(MergeConflictException.class).isThrownBy(() -> run(main, MERGE));
		assertThatExceptionOfType(ConstraintViolationException.class)
			.isThrownBy(() -> run(main, "CALL dolt_conflicts_resolve('--theirs', 'bill')"))
			.withMessageContaining("keep_paid");
		run(main, "CALL dolt_merge('--abort')", "CALL dolt_merge('f', '--ours')");
		assertThat(query(main, "SELECT id FROM bill WHERE paid")).containsExactly("2");
	}

	@Test
	void revertIsCheckedButNotAReset() throws SQLException {
		Connection main = diverge(BILLS, "UPDATE bill SET total = 0", PAY);
		run(main, COMMIT);
		assertForbidden(main, "CALL dolt_revert('HEAD')", "keep_paid");
		run(main, "CALL dolt_reset('--hard', 'f')");
		assertThat(query(main, "SELECT id FROM bill WHERE total = 0 AND NOT paid")).hasSize(2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UPDATE bill SET total = 0 WHERE id = 2",
			"ALTER TABLE bill ALTER total TYPE NUMERIC(20, 4)", "ALTER TABLE bill ALTER code TYPE INT USING code + 10",
			"ALTER TABLE bill ADD made TEXT DEFAULT 'x', ALTER code TYPE TEXT",
			"DROP TRIGGER keep_paid ON bill; UPDATE bill SET total = 0",
			"INSERT INTO line VALUES (3, 2, 3); UPDATE bill SET paid = true WHERE id = 2",
			"INSERT INTO bill VALUES (3, 3, 0, false); INSERT INTO line VALUES (3, 3, 3); UPDATE bill SET paid = true WHERE id = 3" })
	void changesThatTheTriggersAllowAreMerged(String onBranch) throws SQLException {
		Connection main = diverge(BILLS, onBranch, PAY);
		run(main, MERGE);
		assertThat(query(main, "SELECT count(*) FROM dolt_log('main..f')")).containsExactly("0");
		assertThat(query(main, "SELECT name FROM sqlite_schema WHERE name GLOB 'vc_guarded*'")).isEmpty();
	}

	@Test
	void rowsMayExchangeUniqueValues() throws SQLException {
		Connection main = diverge(BILLS, """
				UPDATE bill SET code = code + 2; UPDATE bill SET code = 5 - code; UPDATE line SET n = 0""",
				"UPDATE bill SET total = 0");
		run(main, MERGE);
		assertThat(query(main, "SELECT code FROM bill ORDER BY id")).containsExactly("2", "1");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			INSERT INTO stay VALUES (4, 2, 1)            | keep_apart
			UPDATE stay SET room = 2 WHERE id = 1        | keep_apart
			INSERT INTO stay VALUES (4, 3, 1), (5, 3, 2), (6, 3, 3) | few
			""")
	void triggerSeesTheRowsOfBothSides(String onBranch, String trigger) throws SQLException {
		assertForbidden(diverge(STAYS, onBranch, "INSERT INTO stay VALUES (9, 2, 1)"), MERGE, trigger);
	}

	@Test
	void changesAreTriedInAnotherOrder() throws SQLException {
		Connection main = diverge(STAYS, """
				UPDATE stay SET day = 4 WHERE id = 3; UPDATE stay SET day = 3 WHERE id = 2;
				UPDATE stay SET day = 2 WHERE id = 1; INSERT INTO stay VALUES (4, 1, 1), (5, 1, 5)""",
				"INSERT INTO stay VALUES (9, 2, 1)");
		run(main, MERGE);
		assertThat(query(main, "SELECT day FROM stay WHERE room = 1 ORDER BY id")).containsExactly("2", "3", "4", "1",
				"5");
	}

	@Test
	void stepsThatTheBranchHasTakenOneByOneAreMerged() throws SQLException {
		String start = "CREATE TABLE doc (id INT PRIMARY KEY, stage INT); INSERT INTO doc VALUES (1, 1), (2, 1);"
				+ guard("in_steps", "UPDATE", "doc", "NEW.stage > OLD.stage + 1");
		Connection main = diverge(start, "UPDATE doc SET stage = 2 WHERE id = 1; UPDATE doc SET stage = 3 WHERE id = 1",
				"UPDATE doc SET stage = 2 WHERE id = 2");
		run(main, MERGE);
		assertThat(query(main, "SELECT stage FROM doc ORDER BY id")).containsExactly("3", "2");
	}

	@Test
	void triggerThatTheBranchLacksChecksAllItsChanges() throws SQLException {
		Connection main = diverge("CREATE TABLE doc (id INT PRIMARY KEY, stage INT)", "INSERT INTO doc VALUES (1, 3)",
				guard("begin_low", "INSERT", "doc", "NEW.stage > 1"));
		assertForbidden(main, MERGE, "begin_low");
	}

	@Test
	void rowWithoutAKeyCountsAsUpdated() throws SQLException {
		Connection main = node.connect();
		run(main, "CREATE TABLE bill (id INT, paid BOOLEAN); INSERT INTO bill VALUES (1, false), (2, false);"
				+ guard("keep_paid", "UPDATE", "bill", "OLD.paid") + guard("keep_all", "DELETE", "bill", "true"),
				COMMIT, PAY, COMMIT);
		assertForbidden(main, "CALL dolt_revert('HEAD')", "keep_paid");
		run(main, "UPDATE bill SET id = 3 WHERE id = 2", COMMIT, "CALL dolt_revert('HEAD')");
		assertThat(query(main, "SELECT id FROM bill ORDER BY id")).containsExactly("1", "2");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					BEFORE UPDATE ON t WHEN old.state = 'SHUT' BEGIN SELECT RAISE(ROLLBACK, 'shut'); END                        | true
					UPDATE OF n ON t FOR EACH ROW BEGIN SELECT RAISE(FAIL, 'shut') WHERE old.state = 'shut'; END                 | true
					UPDATE OF state ON t BEGIN SELECT RAISE(ABORT, 'shut') WHERE old.state = 'shut'; END                         | false
					AFTER UPDATE ON t BEGIN INSERT INTO audit VALUES (1); SELECT RAISE(ABORT, 'shut') WHERE new.twice = 4 AND old.state = 'shut'; END | true
					AFTER UPDATE ON t BEGIN SELECT RAISE(ABORT, 'shut') FROM shut WHERE shut.id = new.rowid AND shut.n = 2; END  | true
					AFTER UPDATE ON t BEGIN INSERT INTO audit VALUES (1); SELECT RAISE(ABORT, 'shut') WHERE new.n > 5; END       | false
					""")
	void triggersOfSqliteOnlyRaiseTheirErrors(String trigger, boolean forbids) throws SQLException {
		Connection main = diverge(
				"""
						INSERT INTO dolt_ignore VALUES ('audit', 1); CREATE TABLE audit (n INT);
						/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, n INT, state TEXT COLLATE NOCASE, twice AS (2 * n));
						CREATE VIEW shut AS SELECT id, n FROM t WHERE state = 'shut'; INSERT INTO t VALUES (1, 1, 'open');
						CREATE TRIGGER guard\s"""
						+ trigger,
				"UPDATE t SET n = 2", "UPDATE t SET state = 'shut'; DELETE FROM audit");
		if (forbids) {
			assertForbidden(main, MERGE, "shut");
		}
		else {
			run(main, MERGE);
		}
		assertThat(query(main, "SELECT n FROM t UNION ALL SELECT n FROM audit")).containsExactly(forbids ? "1" : "2");
	}

}
