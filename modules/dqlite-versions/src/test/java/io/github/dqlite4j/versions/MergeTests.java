package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for merges of two branches with changes. Both start with a table of three people.
 */
@Tag("slow")
class MergeTests {

	private static final Author AUTHOR = new Author("Ada", "ada@example.com");

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection main;

	private Connection branch;

	@BeforeEach
	void createBranch() throws SQLException {
		this.main = node.connectWithPeople();
		begin();
	}

	private void begin(String... more) throws SQLException {
		run(this.main, more);
		String name = "branch" + more.length;
		run(this.main, "CALL dolt_commit('-Am', 'begin')", "CALL dolt_branch('" + name + "')");
		this.branch = node.connect("?branch=" + name);
	}

	private MergeResult merge(MergeOptions options) throws SQLException {
		for (Connection side : new Connection[] { this.main, this.branch }) {
			side.unwrap(Versions.class).commit(AUTHOR, "changes");
		}
		return this.main.unwrap(Versions.class)
			.merge(this.branch.unwrap(Versions.class).branch(), options.withAuthor(AUTHOR));
	}

	private void merge() throws SQLException {
		merge(MergeOptions.DEFAULT);
	}

	private static void assertRejected(ThrowingCallable merge, String... reasons) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(merge)
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("23000"))
			.satisfies((ex) -> assertThat(ex.getMessage()).contains(reasons)
				.startsWith("Nothing was changed")
				.containsOnlyOnce("Nothing was changed"));
	}

	@Test
	void conflictContainsTheRowsOfBothSides() throws SQLException {
		run(this.main, "UPDATE person SET name = 'Adam' WHERE id = 1", "UPDATE person SET name = 'Cyd' WHERE id = 3");
		run(this.branch, "UPDATE person SET name = 'Adele' WHERE id = 1", "DELETE FROM person WHERE id = 2");
		assertThatExceptionOfType(MergeConflictException.class).isThrownBy(this::merge)
			.satisfies((ex) -> assertThat(ex.conflicts()).singleElement()
				.satisfies((conflict) -> assertThat(conflict.base()).containsEntry("name", "Ada"))
				.satisfies((conflict) -> assertThat(conflict.ours()).containsEntry("name", "Adam"))
				.satisfies((conflict) -> assertThat(conflict.theirs()).containsEntry("name", "Adele")));
		assertThat(query(this.main, """
				SELECT base_name, our_name, their_name, their_diff_type
				FROM dolt_preview_merge_conflicts('main', 'branch0', 'person')"""))
			.containsExactly("Ada Adam Adele modified");
		assertThat(query(this.main, "SELECT to_name FROM dolt_diff('main', 'main', 'person')")).isEmpty();
		assertThat(query(this.main, "SELECT name FROM person ORDER BY id")).containsExactly("Adam", "Bob", "Cyd");
		assertThat(query(this.main, "SELECT * FROM dolt_status")).isEmpty();
	}

	@Test
	void conflictsAreResolvedByAResolver() throws SQLException {
		run(this.main, "UPDATE person SET name = 'Adam' WHERE id = 1");
		run(this.branch, "UPDATE person SET name = 'Adele' WHERE id = 1", "DELETE FROM person WHERE id = 2");
		merge(MergeOptions.DEFAULT.withResolver((conflict) -> {
			Map<String, Object> row = new HashMap<>(conflict.ours());
			row.put("name", conflict.ours().get("name") + " or " + conflict.theirs().get("name"));
			return row;
		}));
		assertThat(query(this.main, "SELECT name FROM person ORDER BY id")).containsExactly("Adam or Adele", "Cy");
		run(this.main, "UPDATE person SET name = 'x' WHERE id = 3");
		run(this.branch, "DELETE FROM person WHERE id = 3");
		merge(MergeOptions.DEFAULT.withResolver(ConflictResolver.THEIRS));
		assertThat(query(this.main, "SELECT name FROM person ORDER BY id")).containsExactly("Adam or Adele");
	}

	@Test
	void resolverOnlyDecidesAboutContestedColumns() throws SQLException {
		run(this.main, "ALTER TABLE person ADD COLUMN city TEXT",
				"UPDATE person SET mail = 'x', city = 'Oslo' WHERE id = 1");
		run(this.branch, "UPDATE person SET mail = 'y', name = 'Bea' WHERE id = 1");
		merge(MergeOptions.DEFAULT.withResolver(ConflictResolver.THEIRS));
		assertThat(query(this.main, "SELECT mail, name, city FROM person WHERE id = 1")).containsExactly("y Bea Oslo");
	}

	@Test
	void resolverCanDecideAboutSomeColumnsOnly() throws SQLException {
		run(this.main, "UPDATE person SET mail = 'Monday', name = 'Adam' WHERE id = 1",
				"UPDATE person SET name = 'Bea' WHERE id = 2");
		run(this.branch, "UPDATE person SET mail = 'Tuesday' WHERE id = 1",
				"UPDATE person SET name = 'Ben' WHERE id = 2");
		MergeOptions options = MergeOptions.DEFAULT.withResolver(ConflictResolver.latest("mail"));
		assertThatExceptionOfType(MergeConflictException.class).isThrownBy(() -> merge(options))
			.satisfies((ex) -> assertThat(ex.conflicts()).singleElement()
				.satisfies((conflict) -> assertThat(conflict.base()).containsEntry("name", "Bob")));
		run(this.main, "UPDATE person SET name = 'Ben' WHERE id = 2");
		merge(options);
		assertThat(query(this.main, "SELECT mail, name FROM person WHERE id < 3")).containsExactly("Tuesday Adam",
				"b Ben");
	}

	@Test
	void columnsThatAResolverOmitsKeepTheirValues() throws SQLException {
		run(this.main, "UPDATE person SET mail = 'x' WHERE id = 1");
		run(this.branch, "UPDATE person SET mail = 'y' WHERE id = 1");
		assertRejected(() -> merge(MergeOptions.DEFAULT.withResolver((conflict) -> Map.of("Mail", "z"))),
				"has the columns [Mail], but the table has [id, mail, name]");
		merge(MergeOptions.DEFAULT.withResolver((conflict) -> Map.of("id", 1L, "mail", "z")));
		assertThat(query(this.main, "SELECT mail, name FROM person WHERE id = 1")).containsExactly("z Ada");
	}

	@Test
	void columnCanBeAddedOnBothSides() throws SQLException {
		String add = "ALTER TABLE person ADD COLUMN age INTEGER DEFAULT 18";
		run(this.main, add, "UPDATE person SET age = 36 WHERE id = 1");
		run(this.branch, add, "UPDATE person SET age = 40, name = 'Bea' WHERE id = 2");
		merge();
		assertThat(query(this.main, "SELECT name, age FROM person")).containsExactly("Ada 36", "Bea 40", "Cy 18");
	}

	@Test
	void renamedColumnKeepsTheChangesOfTheOtherSide() throws SQLException {
		run(this.main, "UPDATE person SET name = 'Adam' WHERE id = 1", "INSERT INTO person VALUES (4, 'd', 'Dee')");
		run(this.branch, "ALTER TABLE person RENAME NAME TO first_name",
				"UPDATE person SET first_name = 'Bea' WHERE id = 2");
		merge();
		assertThat(query(this.main, "SELECT first_name FROM person ORDER BY id")).containsExactly("Adam", "Bea", "Cy",
				"Dee");
		run(this.main, "ALTER TABLE person RENAME COLUMN id TO number");
		run(this.branch, "INSERT INTO person VALUES (5, 'e', 'Eve')");
		merge();
		assertThat(query(this.main, "SELECT first_name FROM person WHERE number > 3")).containsExactly("Dee", "Eve");
	}

	@Test
	void changesOfADroppedColumnAreNoConflict() throws SQLException {
		run(this.main, "ALTER TABLE person DROP COLUMN name", "DELETE FROM person WHERE id = 1");
		run(this.branch, "UPDATE person SET name = 'x' WHERE id < 3");
		merge();
		assertThat(query(this.main, "SELECT * FROM person")).containsExactly("2 b", "3 c");
	}

	@Test
	void mergeTakesPlaceWhenAllStoredConflictsAreResolved() throws SQLException {
		begin("/* verbatim */ CREATE TABLE pet (id INTEGER PRIMARY KEY, name TEXT)",
				"INSERT INTO pet VALUES (1, 'Rex')");
		for (Connection side : new Connection[] { this.main, this.branch }) {
			String version = (side == this.main) ? "our" : "their";
			run(side, "UPDATE person SET name = name || '" + version + "' WHERE id < 3",
					"UPDATE pet SET name = '" + version + "'", "CALL dolt_commit('-am', 'changes')");
		}
		String merge = "CALL dolt_merge('" + this.branch.unwrap(Versions.class).branch() + "')";
		assertRejected(() -> run(this.main, merge), "dolt_conflicts_");
		Connection anybody = node.connect("");
		assertThat(query(anybody, "SELECT * FROM dolt_conflicts")).containsExactly("person 2", "pet 1");
		assertThat(query(this.main, "SELECT source, target, unmerged_tables FROM dolt_merge_status"))
			.containsExactly("branch2 main person, pet");
		try (PreparedStatement statement = this.main
			.prepareStatement("UPDATE dolt_conflicts_person SET our_name = ? || their_name WHERE our_id = 1")) {
			statement.setString(1, "Ada, ");
			statement.addBatch();
			statement.executeBatch();
		}
		run(anybody, "UPDATE person SET mail = 'new' WHERE id = 1",
				"DELETE FROM dolt_conflicts_person WHERE our_id = 2");
		run(this.main, "CALL dolt_conflicts_resolve('--theirs', 'pet')");
		assertThat(query(anybody, "SELECT name FROM pet")).containsExactly("our");
		run(this.main, "CALL dolt_conflicts_resolve('--ours', 'person')");
		assertThat(query(anybody, "SELECT name FROM pet")).containsExactly("their");
		assertThat(query(anybody, "SELECT name, mail FROM person")).containsExactly("Ada, Adatheir new", "Bobour b",
				"Cy c");
		assertThat(query(anybody, "SELECT name FROM sqlite_schema WHERE name GLOB 'dolt_conflicts_*'")).isEmpty();
		assertThat(query(anybody, "SELECT * FROM dolt_status")).isEmpty();
	}

	@Test
	void resolvedConflictIsStoredAgainIfTheRowHasChanged() throws SQLException {
		run(this.main, "UPDATE person SET name = 'Adam' WHERE id = 1", "CALL dolt_commit('-am', 'changes')");
		run(this.branch, "UPDATE person SET name = 'Adele' WHERE id = 1", "CALL dolt_commit('-am', 'changes')");
		assertRejected(() -> run(this.main, "CALL dolt_merge('branch0')"), "differs in [name]");
		run(this.branch, "UPDATE person SET name = 'Ann' WHERE id = 1", "CALL dolt_commit('-am', 'more')");
		assertRejected(() -> run(this.main, "CALL dolt_conflicts_resolve('--theirs')"), "differs in [name]");
		assertThat(query(this.main, "SELECT their_name FROM dolt_conflicts_person")).containsExactly("Ann");
		run(this.main, "CALL dolt_merge('--abort')");
		assertThat(query(this.main, "SELECT * FROM dolt_conflicts")).isEmpty();
	}

	@Test
	void storedConflictsOfChangedTablesCanBeResolved() throws SQLException {
		run(this.branch, "ALTER TABLE person RENAME COLUMN id TO number", "DELETE FROM person WHERE number = 3",
				"UPDATE person SET name = 'theirs'", "CALL dolt_commit('-am', 'changes')",
				"CREATE TABLE pet (id INTEGER)", "CALL dolt_commit('-Am', 'changes')");
		run(this.main, "UPDATE person SET name = 'ours'", "CALL dolt_commit('-am', 'changes')");
		assertRejected(() -> run(this.main, "CALL dolt_merge('branch0')"), "3 row(s)");
		run(this.main, "UPDATE dolt_conflicts_person SET our_name = 'decided' WHERE our_mail = 'a'",
				"CALL dolt_conflicts_resolve('--ours')");
		assertThat(query(this.main, "SELECT number, name FROM person")).containsExactly("1 decided", "2 ours",
				"3 ours");
	}

	@Test
	void editedConflictsAreKeptUntilTheyAreMerged() throws SQLException {
		run(this.main, "CALL dolt_branch('other')", "UPDATE person SET name = 'ours'",
				"CALL dolt_commit('-am', 'ours')");
		for (Connection side : List.of(this.branch, node.connect("?branch=other"))) {
			run(side, "UPDATE person SET name = 'theirs'", "CALL dolt_commit('-am', 'theirs')");
		}
		assertRejected(() -> run(this.main, "CALL dolt_merge('branch0')"), "both sides have changed 3 row(s)");
		run(this.main, "UPDATE dolt_conflicts_person SET our_name = 'decided'",
				"UPDATE person SET name = 'later' WHERE id = 2");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(this.main, "CALL dolt_merge('other')"))
			.withMessageContaining("those with 'branch0' are not resolved yet");
		assertRejected(() -> run(this.main, "CALL dolt_conflicts_resolve('--ours', 'person')"), "3 row(s)");
		assertThat(query(this.main, "SELECT our_name FROM dolt_conflicts_person ORDER BY our_id"))
			.containsExactly("decided", "later", "decided");
		run(this.main, "CALL dolt_conflicts_resolve('--ours', 'person')");
		assertThat(query(this.main, "SELECT name FROM person")).containsExactly("decided", "later", "decided");
	}

	@Test
	void resultMustBeValid() throws SQLException {
		begin("CREATE VIEW names AS SELECT name FROM person");
		run(this.branch, "DROP VIEW names", "ALTER TABLE person RENAME COLUMN name TO label",
				"CREATE VIEW labels AS SELECT label FROM person");
		run(this.main, """
				CREATE TRIGGER defaults AFTER INSERT ON person BEGIN UPDATE person SET name = 'new' WHERE id = new.id;
				END""");
		assertThatExceptionOfType(SQLException.class).isThrownBy(this::merge)
			.withMessageContaining("Nothing was changed, because the result would be invalid: no such column: name");
		run(this.main, "DROP TRIGGER defaults", "CALL dolt_commit('-Am', 'no trigger')",
				"CREATE VIEW labels AS SELECT 1");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(this.main, "CALL dolt_merge('branch1')"))
			.withMessageContaining("would create 'labels', which exists without having been committed");
	}

	@Test
	void violationsOfForeignKeysThatExistedBeforeAreAccepted() throws SQLException {
		begin("INSERT INTO dolt_ignore VALUES ('session', 1)", "CREATE TABLE session (id INTEGER PRIMARY KEY)",
				"CREATE TABLE visit (id INTEGER PRIMARY KEY, session INTEGER REFERENCES session)",
				"INSERT INTO session VALUES (1)", "INSERT INTO visit VALUES (1, 1)");
		run(this.main, "UPDATE person SET name = 'Zoe' WHERE id = 1", "CALL dolt_commit('-am', 'Zoe')");
		run(this.branch, "CALL dolt_merge('main')");
		assertThat(query(this.branch, "SELECT name FROM person WHERE id = 1")).containsExactly("Zoe");
	}

	@Test
	void valuesCanMoveUnderAUniqueIndexWithACondition() throws SQLException {
		begin("ALTER TABLE person ADD COLUMN deleted INTEGER DEFAULT 0",
				"CREATE UNIQUE INDEX present ON person (lower(name)) WHERE deleted = 0");
		run(this.branch, "UPDATE person SET deleted = 1 WHERE id = 2", "UPDATE person SET name = 'Bob' WHERE id = 1");
		merge();
		assertThat(query(this.main, "SELECT name, deleted FROM person")).containsExactly("Bob 0", "Bob 1", "Cy 0");
	}

	@Test
	void changesBeforeARenamingAreMerged() throws SQLException {
		run(this.branch, "UPDATE person SET name = 'Zoe' WHERE id = 1", "CALL dolt_commit('-am', 'name')",
				"ALTER TABLE person RENAME COLUMN name TO label", "ALTER TABLE person RENAME COLUMN id TO number");
		merge();
		assertThat(query(this.main, "SELECT number, label FROM person")).containsExactly("1 Zoe", "2 Bob", "3 Cy");
		run(this.branch, "DELETE FROM person WHERE number = 1");
		run(this.main, "INSERT INTO person (number, label) VALUES (4, 'Di')");
		merge();
		assertThat(query(this.main, "SELECT label FROM person")).containsExactly("Bob", "Cy", "Di");
	}

	@Test
	void uncommittedDefinitionsOfOtherTablesAreKept() throws SQLException {
		begin("CREATE TABLE pet (name TEXT)", "INSERT INTO pet VALUES ('Rex')",
				"CREATE TRIGGER changed AFTER UPDATE ON person BEGIN SELECT 1; END");
		run(this.branch, "UPDATE person SET name = 'Zoe' WHERE id = 1", "CALL dolt_commit('-am', 'name')");
		run(this.main, "ALTER TABLE pet ADD COLUMN age INTEGER", "UPDATE pet SET age = 3",
				"CALL dolt_merge('branch3')");
		assertThat(query(this.main, "SELECT * FROM pet")).containsExactly("Rex 3");
	}

	@Test
	void mergeKeepsOtherTablesStaged() throws SQLException {
		begin("CREATE TABLE pet (name TEXT)");
		run(this.branch, "UPDATE person SET name = 'Zoe' WHERE id = 1", "CALL dolt_commit('-am', 'name')");
		run(this.main, "INSERT INTO pet VALUES ('Rex')", "CALL dolt_add('pet', 'person')",
				"UPDATE person SET name = 'Bo' WHERE id = 2", "CALL dolt_merge('branch1')");
		assertThat(query(this.main, "SELECT * FROM dolt_status")).containsExactly("pet t modified");
		run(this.main, "UPDATE person SET name = 'Di' WHERE id = 3", "CALL dolt_commit('-m', 'pet')");
		assertThat(query(this.main, "SELECT * FROM dolt_status")).containsExactly("person f modified");
	}

	@ParameterizedTest
	@CsvSource({ "TEXT COLLATE NOCASE, Ada, ada", "CITEXT, Äda, äda" })
	void keysAreComparedWithTheirCollation(String type, String ours, String theirs) throws SQLException {
		begin("CREATE TABLE login (name " + type + " PRIMARY KEY, mail TEXT)", "INSERT INTO login VALUES ('Bob', 'b')");
		run(this.main, "INSERT INTO login VALUES ('" + ours + "', 'ours')",
				"UPDATE login SET name = 'bob' WHERE name = 'Bob'");
		run(this.branch, "INSERT INTO login VALUES ('" + theirs + "', 'theirs')",
				"DELETE FROM login WHERE name = 'Bob'");
		assertRejected(this::merge, "both sides have changed 2 row(s)");
		assertThat(query(this.main, "SELECT name FROM login")).containsExactlyInAnyOrder(ours, "bob");
		merge(MergeOptions.DEFAULT.withResolver(ConflictResolver.THEIRS));
		assertThat(query(this.main, "SELECT name FROM login")).containsExactly(theirs);
		// a plain SQLite could not read such a table
		assertThat(query(this.main, "SELECT name FROM sqlite_schema WHERE sql GLOB '*dqlite_citext*WITHOUT ROWID'"))
			.isEmpty();
	}

	@Test
	void columnsThatAreNewOnBothSidesAreMerged() throws SQLException {
		for (Connection side : List.of(this.main, this.branch)) {
			run(side, "CREATE TABLE next (id INTEGER PRIMARY KEY, mail TEXT, name REAL, pet TEXT DEFAULT 'cat')",
					"INSERT INTO next (id, name) SELECT id, id FROM person", "DROP TABLE person",
					"ALTER TABLE next RENAME TO person", "CALL dolt_commit('-Am', 'next')");
		}
		run(this.branch, "UPDATE person SET name = 7, pet = 'dog' WHERE id = 1");
		merge(MergeOptions.DEFAULT.withResolver(ConflictResolver.THEIRS));
		assertThat(query(this.main, "SELECT name, typeof(name), pet FROM person WHERE id = 1"))
			.containsExactly("7 real dog");
	}

	@Test
	void constraintsDoNotReplaceRows() throws SQLException {
		begin("/* verbatim */ CREATE TABLE pet (id INTEGER PRIMARY KEY, name TEXT UNIQUE ON CONFLICT REPLACE)");
		run(this.main, "INSERT INTO pet VALUES (1, 'Rex')");
		run(this.branch, "INSERT INTO pet VALUES (2, 'Rex')");
		assertThatExceptionOfType(SQLException.class).isThrownBy(this::merge)
			.withMessageContaining("UNIQUE constraint failed");
		assertThat(query(this.main, "SELECT id FROM pet")).containsExactly("1");
	}

	@Test
	void columnsCanHaveTheNamesOfOthersWithAPrefix() throws SQLException {
		begin("CREATE TABLE follower (from_id INTEGER, to_id INTEGER, id INTEGER, PRIMARY KEY (from_id, to_id))");
		run(this.branch, "INSERT INTO follower VALUES (1, 2, 7)");
		merge();
		assertThat(query(this.main, "SELECT * FROM follower")).containsExactly("1 2 7");
	}

	@Test
	void rowsWithoutAKeyThatBothSidesHaveDeletedStayDeleted() throws SQLException {
		begin("CREATE TABLE line (text TEXT)", "INSERT INTO line VALUES ('one'), ('two')");
		for (Connection side : List.of(this.main, this.branch)) {
			run(side, "DELETE FROM line WHERE text = 'one'", "CALL dolt_commit('-am', 'deleted')");
		}
		run(this.branch, "CALL dolt_branch('former')", "CALL dolt_merge('main')");
		run(this.main, "CALL dolt_merge('former')", "CALL dolt_merge('branch2')");
		assertThat(query(this.main, "SELECT text FROM line")).containsExactly("two");
	}

	@Test
	void tableCanBeReplacedByOneWithAnotherKey() throws SQLException {
		run(this.branch, "ALTER TABLE person RENAME TO former", "CREATE TABLE person (id TEXT PRIMARY KEY, name TEXT)",
				"INSERT INTO person VALUES ('x', 'Xi')");
		run(this.main, "CREATE TABLE other (id INTEGER PRIMARY KEY)");
		merge();
		assertThat(query(this.main, "SELECT name FROM person")).containsExactly("Xi");
		assertThat(query(this.main, "SELECT name FROM former")).containsExactly("Ada", "Bob", "Cy");
		run(this.main, "CALL dolt_reset('--hard', 'HEAD~1')", "UPDATE person SET name = 'Zoe' WHERE id = 1");
		assertRejected(this::merge, "no key identifies", "'Zoe'");
	}

	@Test
	void letterCaseOfAColumnCanChange() throws SQLException {
		run(node.connect(""), "ALTER TABLE person RENAME COLUMN name TO Name");
		run(this.branch, "UPDATE person SET name = 'Zoe' WHERE id = 1");
		merge();
		assertThat(query(this.main, "SELECT Name FROM person WHERE id = 1")).containsExactly("Zoe");
	}

	@Test
	void rowsAddedOnBothSidesHaveDifferentIds() throws SQLException {
		begin("CREATE TABLE pet (id bigint generated by default as identity primary key, name TEXT)",
				"INSERT INTO pet (name) VALUES ('Rex')");
		for (int i = 0; i < 3; i++) {
			run(this.main, "INSERT INTO pet (name) VALUES ('ours')");
			run(this.branch, "INSERT INTO pet (name) VALUES ('theirs')");
			merge();
		}
		assertThat(query(this.main, "SELECT name, count(*) FROM pet GROUP BY name")).containsExactly("ours 3", "Rex 1",
				"theirs 3");
		assertThat(query(this.main, "SELECT id FROM pet WHERE id < 10")).containsExactly("1", "2");
	}

	@Test
	void mergeBaseCanBeOlderThanTheRecentCommits() throws SQLException {
		run(this.branch, "UPDATE person SET name = 'Bea' WHERE id = 2");
		this.main.setAutoCommit(false);
		for (int i = 0; i < 600; i++) {
			run(this.main, "CALL dolt_commit('--allow-empty', '-m', '" + i + "')");
		}
		this.main.commit();
		this.main.setAutoCommit(true);
		merge();
		assertThat(query(this.main, "SELECT name FROM person ORDER BY id")).containsExactly("Ada", "Bea", "Cy");
		assertThat(query(this.main, "SELECT count(*) FROM dolt_log")).containsExactly("604");
	}

	@Test
	void eachCommitOfAFastForwardCanBeUndone() throws SQLException {
		for (String name : List.of("one", "two", "three")) {
			run(this.branch, "UPDATE person SET name = '" + name + "' WHERE id = 1",
					"CALL dolt_commit('-am', '" + name + "')");
		}
		merge();
		run(this.main, "CALL dolt_branch('-d', 'branch0')", "CALL dolt_reset('--hard', 'HEAD~1')");
		assertThat(query(this.main, "SELECT name FROM person WHERE id = 1")).containsExactly("two");
		run(this.main, "CALL dolt_revert('HEAD')");
		assertThat(query(this.main, "SELECT name FROM person WHERE id = 1")).containsExactly("one");
	}

	@Test
	void migrationsOfBothSidesAreKept() throws SQLException {
		begin("CREATE TABLE flyway_schema_history (installed_rank INT PRIMARY KEY, script TEXT, installed_on TEXT)",
				"INSERT INTO flyway_schema_history VALUES (1, 'V1', 'May')");
		run(this.main, "INSERT INTO flyway_schema_history VALUES (2, 'V2', 'June'), (3, 'V4', 'June')");
		run(this.branch, "INSERT INTO flyway_schema_history VALUES (2, 'V3', 'July'), (3, 'V4', 'July')");
		merge();
		String migrations = "SELECT * FROM flyway_schema_history ORDER BY installed_rank";
		assertThat(query(this.main, migrations)).containsExactly("1 V1 May", "2 V2 June", "3 V4 June", "4 V3 July");
		run(this.branch, "CALL dolt_merge('main')");
		assertThat(query(this.branch, migrations)).isEqualTo(query(this.main, migrations));
	}

	@Test
	void dryRunChangesNothing() throws SQLException {
		run(this.branch, "UPDATE person SET name = 'Adele' WHERE id = 1");
		String head = this.main.unwrap(Versions.class).resolve("HEAD").hash();
		assertThat(merge(MergeOptions.DEFAULT.asDryRun()).kind()).isEqualTo(MergeResult.Kind.FAST_FORWARD);
		assertThat(this.main.unwrap(Versions.class).resolve("HEAD").hash()).isEqualTo(head);
		assertThat(query(this.main, "SELECT name FROM person WHERE id = 1")).containsExactly("Ada");
		run(this.main, "UPDATE person SET name = 'Adam' WHERE id = 1");
		assertThatExceptionOfType(MergeConflictException.class)
			.isThrownBy(() -> merge(MergeOptions.DEFAULT.asDryRun()));
	}

	@Test
	void uncommittedChangesAreCommittedBeforeAMerge() throws SQLException {
		begin("CREATE TABLE sale (id INTEGER PRIMARY KEY)");
		run(this.branch, "UPDATE person SET name = upper(name)", "CALL dolt_commit('-am', 'upper case')");
		run(this.main, "UPDATE person SET mail = 'x' WHERE id = 1", "INSERT INTO sale VALUES (1)",
				"CALL dolt_merge('branch1')");
		assertThat(query(this.main, "SELECT mail, name FROM person WHERE id = 1")).containsExactly("x ADA");
		assertThat(query(this.main, "SELECT message FROM dolt_log LIMIT 2"))
			.containsExactly("Merge branch 'branch1' into main", "Changes before \"Merge branch 'branch1' into main\"");
		assertThat(query(this.main, "SELECT table_name FROM dolt_status")).containsExactly("sale");
	}

	@Test
	void uniqueValuesCanBeSwapped() throws SQLException {
		run(this.branch, "UPDATE person SET mail = 'x' WHERE id = 1", "UPDATE person SET mail = 'a' WHERE id = 2",
				"UPDATE person SET mail = 'b' WHERE id = 1");
		run(this.main, "UPDATE person SET name = 'Adam' WHERE id = 1");
		merge();
		assertThat(query(this.main, "SELECT mail, name FROM person ORDER BY id")).containsExactly("b Adam", "a Bob",
				"c Cy");
	}

	@Test
	void referenceToADeletedRowIsRejected() throws SQLException {
		begin("CREATE TABLE pet (id INTEGER PRIMARY KEY, owner INTEGER REFERENCES person ON DELETE CASCADE)");
		run(this.branch, "DELETE FROM person WHERE id = 3");
		run(this.main, "INSERT INTO pet VALUES (1, 3)");
		assertRejected(this::merge, "pet", "person");
		assertThat(query(this.main, "SELECT owner FROM pet")).containsExactly("3");
		run(this.main, "DELETE FROM pet");
		merge();
		assertThat(query(this.main, "SELECT id FROM person")).containsExactly("1", "2");
	}

	@Test
	void definitionsOfBothSidesAreMerged() throws SQLException {
		run(this.branch, "ALTER TABLE person ADD COLUMN age INTEGER DEFAULT 18",
				"ALTER TABLE person RENAME COLUMN mail TO email", "UPDATE person SET age = 36 WHERE id = 1",
				"/* verbatim */ CREATE TABLE pet (id INTEGER PRIMARY KEY, name TEXT)",
				"INSERT INTO pet VALUES (1, 'Rex')", "CREATE VIEW names AS SELECT name FROM person");
		run(this.main, "ALTER TABLE person ADD COLUMN city TEXT", "UPDATE person SET city = 'Oslo' WHERE id = 1",
				"INSERT INTO person (id, mail, name) VALUES (4, 'd', 'Di')", "CREATE INDEX by_name ON person (name)");
		merge();
		assertThat(query(this.main, "SELECT email, name, city, age FROM person ORDER BY id"))
			.containsExactly("a Ada Oslo 36", "b Bob null 18", "c Cy null 18", "d Di null 18");
		assertThat(query(this.main, "SELECT * FROM pet")).containsExactly("1 Rex");
		assertThat(query(this.main, "SELECT count(*) FROM names")).containsExactly("4");
		assertThat(query(this.main, "SELECT count(*) FROM sqlite_schema WHERE name = 'by_name'")).containsExactly("1");
	}

	@Test
	void differentDefinitionsAreRejected() throws SQLException {
		run(this.branch, "ALTER TABLE person RENAME COLUMN name TO first_name", "CALL dolt_commit('-am', 'rename')");
		run(this.main, "ALTER TABLE person RENAME COLUMN name TO last_name", "CALL dolt_commit('-am', 'rename')");
		assertRejected(this::merge, "table person");
		run(this.main, "CALL dolt_reset('--hard', 'HEAD~1')");
		run(this.branch, "CALL dolt_reset('--hard', 'HEAD~1')");
		run(this.branch, "CREATE INDEX by_name ON person (name)");
		run(this.main, "CREATE INDEX by_name ON person (name, mail)");
		assertRejected(this::merge, "index by_name");
	}

	@Test
	void tableIsOnlyDroppedIfTheOtherSideHasNotChangedIt() throws SQLException {
		run(this.branch, "DROP TABLE person");
		run(this.main, "UPDATE person SET name = 'Adam' WHERE id = 1");
		assertRejected(this::merge, "person");
		run(this.main, "UPDATE person SET name = 'Ada' WHERE id = 1");
		merge();
		assertThat(query(this.main, "SELECT name FROM sqlite_schema WHERE name = 'person'")).isEmpty();
	}

	@Test
	void equalRowsWithoutAPrimaryKeyAreCounted() throws SQLException {
		begin("CREATE TABLE tag (rowid TEXT COLLATE NOCASE)", "INSERT INTO tag VALUES ('x'), ('x'), ('Y'), ('y')");
		run(this.branch, "INSERT INTO tag VALUES ('x'), ('z')", "DELETE FROM tag WHERE rowid = 'y' COLLATE BINARY");
		run(this.main, "INSERT INTO tag VALUES ('w')");
		merge();
		assertThat(query(this.main, "SELECT rowid FROM tag ORDER BY 1")).containsExactly("w", "x", "x", "x", "Y", "z");
	}

	@Test
	void triggersDoNotFireDuringAMerge() throws SQLException {
		begin("CREATE TABLE audit (what TEXT)",
				"CREATE TRIGGER log AFTER UPDATE ON person BEGIN INSERT INTO audit VALUES (new.name); END");
		run(this.branch, "UPDATE person SET name = 'Adele' WHERE id = 1");
		run(this.main, "UPDATE person SET name = 'Bo' WHERE id = 2");
		merge();
		assertThat(query(this.main, "SELECT what FROM audit ORDER BY 1")).containsExactly("Adele", "Bo");
		run(this.main, "UPDATE person SET name = 'Cyd' WHERE id = 3");
		assertThat(query(this.main, "SELECT count(*) FROM audit")).containsExactly("3");
	}

}
