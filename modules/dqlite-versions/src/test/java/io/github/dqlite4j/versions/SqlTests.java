package io.github.dqlite4j.versions;

import java.io.StringReader;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the SQL of versions, and for clients without support for versions.
 */
@Tag("slow")
class SqlTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection connection;

	@BeforeEach
	void createTable() throws SQLException {
		this.connection = node.connect();
		run(this.connection, "CREATE TABLE person (id INTEGER PRIMARY KEY, name TEXT)",
				"INSERT INTO person VALUES (1, 'Ada')", "CALL dolt_commit('-Am', 'first', '--author', 'Ada <a@b.c>')");
	}

	@Test
	void proceduresCanBeCalledByAllTypesOfStatements() throws SQLException {
		run(this.connection, "UPDATE person SET name = 'Bob'");
		try (PreparedStatement statement = this.connection.prepareStatement("CALL dolt_commit('-am', ?)")) {
			statement.setString(1, "it's Bob");
			try (ResultSet rows = statement.executeQuery()) {
				assertThat(rows.next()).isTrue();
				assertThat(rows.getString("hash"))
					.isEqualTo(query(this.connection, "SELECT dolt_hashof('HEAD')").get(0));
			}
		}
		run(this.connection, "UPDATE person SET name = 'Cy'");
		try (CallableStatement statement = this.connection.prepareCall("{call dolt_commit(?, ?)}")) {
			statement.setString(1, "-am");
			statement.setString(2, "Cy");
			assertThat(statement.executeUpdate()).isZero();
		}
		assertThat(query(this.connection, "SELECT message, committer, email FROM dolt_log"))
			.containsExactly("Cy dqlite ", "it's Bob dqlite ", "first Ada a@b.c", "Initialize data repository dqlite ");
	}

	@Test
	void identityKeepsItsStartWhenItsTableIsRestored() throws SQLException {
		run(this.connection, "CREATE TABLE t (id BIGINT GENERATED ALWAYS AS IDENTITY (START WITH 1000) PRIMARY KEY)",
				"CALL dolt_commit('-Am', 'second')", "INSERT INTO t DEFAULT VALUES");
		assertThat(query(this.connection, "SELECT id FROM t")).containsExactly("1000");
		run(this.connection, "DROP TABLE t", "CALL dolt_reset('--hard')", "INSERT INTO t DEFAULT VALUES",
				"ALTER SEQUENCE t_id_seq RESTART WITH 2000", "INSERT INTO t DEFAULT VALUES");
		assertThat(query(this.connection, "SELECT id FROM t")).containsExactly("1000", "2000");
	}

	@Test
	void parametersCanBeRepeated() throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(
				"SELECT name, message FROM person AS OF ? p, dolt_log WHERE committer = :who OR email = :who")) {
			Set<Statement> known = new HashSet<>(Set.of(statement));
			statement.setString(1, "HEAD");
			statement.setCharacterStream(2, new StringReader("a@b.c"));
			try (ResultSet rows = statement.executeQuery()) {
				assertThat(rows.next()).isTrue();
				assertThat(rows.getString("message")).isEqualTo("first");
				assertThat(rows.next()).isFalse();
			}
			assertThat(known).contains(statement);
			statement.setString(2, "nobody");
			assertThat(statement.executeQuery().next()).isFalse();
			statement.close();
			assertThatExceptionOfType(SQLException.class).isThrownBy(statement::executeQuery)
				.withMessage("The statement is closed");
		}
	}

	@Test
	void invalidCallsAreRejected() {
		assertRejected("CALL dolt_commit('-am, 'x')", "");
		assertRejected("CALL dolt_commit('-a'", "The statement is incomplete");
		assertRejected("CALL dolt_commit('-a')", "The commit has no message");
		assertRejected("CALL dolt_commit('-am', 'x')", "Nothing to commit");
		assertRejected("CALL dolt_commit('-x', 'x')", "The option -x is unknown: the options are");
		assertRejected("CALL dolt_explode()", "There is no procedure dolt_explode");
		assertRejected("CALL dolt_checkout('x')", "There is no branch 'x': the branches are [main]");
		assertRejected("CALL dolt_merge('main~7')", "There is no commit 'main~7'");
		assertRejected("CALL dolt_reset('--hard', 'x')", "There is no commit 'x'");
		assertRejected("CALL dolt_branch('-D', 'main')", "can't be deleted");
		assertRejected("CALL dolt_branch('-m', 'main', 'x')", "The main branch can't be renamed");
		assertRejected("CALL dolt_branch('-m', 'x', 'main')", "The branch 'main' already exists");
		assertRejected("CALL dolt_branch('')", "The name '' is invalid");
		assertRejected("CREATE VIEW old AS SELECT * FROM person AS OF 'HEAD'", "can't contain AS OF");
		assertRejected("CALL dolt_tag('v1~1')", "The name 'v1~1' is invalid");
		assertRejected("SELECT * FROM nowhere AS OF 'HEAD'", "There was no table 'nowhere' at HEAD");
		assertRejected("SELECT * FROM dolt_diff('HEAD', 'HEAD', 'nowhere')", "There is no table 'nowhere'");
	}

	private void assertRejected(String sql, String message) {
		assertThatExceptionOfType(SQLException.class).as(sql)
			.isThrownBy(() -> run(this.connection, sql))
			.withMessageContaining(message);
	}

	@Test
	void statementCanBeUsedAfterACheckout() throws SQLException {
		try (Statement statement = this.connection.createStatement();
				PreparedStatement call = this.connection.prepareStatement("CALL dolt_checkout(?)")) {
			statement.execute("CALL Dolt_Branch('other')");
			assertThatExceptionOfType(SQLException.class).isThrownBy(call::execute)
				.withMessageContaining("The parameter 1 of 1 has no value");
			call.setString(1, "other");
			call.execute();
			statement.execute("DROP /* old */ TABLE \"main\".\"person\"");
			statement.execute("CALL dolt_reset('--hard')");
		}
		assertThat(query(this.connection, "SELECT active_branch(), name FROM person")).containsExactly("other Ada");
		assertThat(query(this.connection, "SELECT name AS of FROM person")).containsExactly("Ada");
		assertThat(query(this.connection, "SELECT p.name AS call FROM dolt_log l, person p LIMIT 1"))
			.containsExactly("Ada");
		run(this.connection, "CALL dolt_branch('-m', 'other', 'renamed')", "CALL dolt_merge('main')");
		assertThat(query(this.connection, "SELECT name, active_branch() FROM DOLT_BRANCHES"))
			.containsExactly("main renamed", "renamed renamed");
		assertThat(query(this.connection, "SELECT b.name FROM \"dolt_branches\" b")).containsExactly("main", "renamed");
	}

	@Test
	void commitIsPartOfTheTransaction() throws SQLException {
		this.connection.setAutoCommit(false);
		run(this.connection, "UPDATE person SET name = 'Bob'", "CALL dolt_commit('-am', 'second')");
		this.connection.rollback();
		assertThat(query(this.connection, "SELECT message FROM dolt_log")).startsWith("first");
		assertThat(query(this.connection, "SELECT name FROM person")).containsExactly("Ada");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> run(this.connection, "INSERT INTO person VALUES (2, 'x')", "CALL dolt_reset('--hard')"))
			.withMessageContaining("Can't begin a second write transaction");
		this.connection.rollback();
	}

	@Test
	void earlierStateIsReadByCommitTagOrInstant() throws SQLException {
		run(this.connection, "CALL dolt_tag('v1')", "UPDATE person SET name = 'Bob'",
				"CALL dolt_commit('-am', 'second')");
		assertThat(query(this.connection,
				"SELECT old.name, new.name FROM person AS OF 'v1' old JOIN person new USING (id)"))
			.containsExactly("Ada Bob");
		assertThat(query(this.connection, "SELECT name FROM person AS OF '" + Instant.now() + "'"))
			.containsExactly("Bob");
		try (PreparedStatement statement = this.connection
			.prepareStatement("SELECT name FROM person AS OF ? WHERE id = ?")) {
			statement.setInt(2, 1);
			for (Map.Entry<?, String> ref : Map
				.of("HEAD~1", "Ada", LocalDateTime.of(2100, 1, 1, 0, 0), "Bob", "2100-01-01T00:00:00+02:00", "Bob")
				.entrySet()) {
				statement.setObject(1, ref.getKey());
				try (ResultSet rows = statement.executeQuery()) {
					assertThat(rows.next()).isTrue();
					assertThat(rows.getString(1)).isEqualTo(ref.getValue());
				}
			}
		}
		assertThat(query(this.connection, "SELECT tag_name FROM dolt_tags")).containsExactly("v1");
	}

	@Test
	void connectionToAnEarlierStateReadsAllTablesAsTheyWere() throws SQLException {
		run(this.connection, "CREATE TABLE pet (owner INTEGER, name TEXT)", "INSERT INTO pet VALUES (1, 'Rex')",
				"CREATE VIEW people (who) AS SELECT name FROM Person", "CALL dolt_commit('-Am', 'second')",
				"UPDATE person SET name = 'Bob'", "DELETE FROM pet", "CALL dolt_commit('-am', 'third')");
		Connection past = node.connect("?at=HEAD~1");
		assertThat(query(past, "SELECT p.name, t.name FROM person p JOIN pet t ON t.owner = p.id"))
			.containsExactly("Ada Rex");
		assertThat(query(past, "WITH x AS (SELECT name FROM PERSON) SELECT * FROM x")).containsExactly("Ada");
		assertThat(query(past, "SELECT who FROM people")).containsExactly("Ada");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> query(node.connect("?at=HEAD~2"), "SELECT * FROM pet"))
			.withMessageContaining("no such table: pet at HEAD~2");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(past, "DELETE FROM person"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25006"));
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> node.connect("?at=never"))
			.withMessageContaining("There is no commit 'never'");
	}

	@Test
	void earlierStateHasTheColumnsOfToday() throws SQLException {
		run(this.connection, "ALTER TABLE person RENAME COLUMN id TO number",
				"ALTER TABLE person RENAME COLUMN name TO label", "ALTER TABLE person ADD COLUMN age INTEGER DEFAULT 7",
				"CALL dolt_commit('-am', 'second')", "UPDATE person SET label = 'Bob'",
				"CALL dolt_commit('-am', 'third')");
		assertThat(query(node.connect("?at=HEAD~2"), "SELECT number, label, age FROM person"))
			.containsExactly("1 Ada 7");
		assertThat(query(this.connection, "SELECT * FROM person AS OF 'HEAD~2'")).containsExactly("1 Ada");
		assertThat(query(this.connection, "SELECT from_label, to_label FROM dolt_diff_person WHERE from_number = 1"))
			.containsExactly("Ada Bob");
		run(this.connection, "CALL dolt_revert('HEAD~1')");
		assertThat(query(this.connection, "SELECT id, name FROM person")).containsExactly("1 Bob");
	}

	@Test
	void changesOfOtherClientsAreRecorded() throws SQLException {
		Connection plain = node.connect("");
		run(plain, "UPDATE person SET name = 'Bob'", "ALTER TABLE person RENAME COLUMN name TO first_name");
		assertThat(query(plain, "SELECT table_name, status FROM dolt_status")).containsExactly("person modified");
		run(this.connection, "CALL dolt_commit('-am', 'second')");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'HEAD~1'")).containsExactly("Ada");
		assertThat(query(plain, "SELECT first_name FROM dolt_history_person")).contains("Bob");
	}

	@Test
	void historyIsLostIfAClientOfAnEarlierReleaseDropsTheTable() throws SQLException {
		run(node.connect(""), SqlParser.asStored("DROP TABLE person"));
		assertThat(query(this.connection, "SELECT table_name, status FROM dolt_status"))
			.containsExactly("person deleted");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> run(this.connection, "CALL dolt_reset('--hard')"))
			.withMessageContaining("The history of table person is lost");
		run(this.connection, "CREATE TABLE person (id INTEGER PRIMARY KEY, name TEXT)",
				"CALL dolt_commit('-Am', 'second')", "INSERT INTO person VALUES (1, 'Bob')",
				"CALL dolt_commit('-Am', 'third')");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'HEAD'")).containsExactly("Bob");
	}

	@Test
	void queriesForEarlierStatesUseIndexes() throws SQLException {
		run(this.connection,
				"""
						CREATE TABLE pet (id INTEGER PRIMARY KEY, owner INTEGER, weight DECIMAL(5, 1), born TIMESTAMP, tame BOOLEAN,
							photo BLOB, notes)""",
				"INSERT INTO pet (id, owner) VALUES (1, 1)", "CALL dolt_commit('-Am', 'pets')",
				"UPDATE pet SET weight = 2.5", "CALL dolt_commit('-Am', 'weights')");
		assertThat(query(this.connection, """
				EXPLAIN QUERY PLAN SELECT pet.*, person.name FROM pet AS OF 'HEAD~1'
				JOIN person AS OF 'HEAD~1' ON person.id = owner WHERE pet.id = 1""")).isNotEmpty()
			.noneMatch((step) -> step.contains("MATERIALIZE"));
		assertThat(query(this.connection, "EXPLAIN QUERY PLAN SELECT * FROM pet AS OF 'HEAD~1' ORDER BY id LIMIT 1"))
			.isNotEmpty()
			.noneMatch((step) -> step.contains("TEMP B-TREE"));
	}

	@Test
	void tableThatWasReplacedByAnIgnoredOneIsDeleted() throws SQLException {
		run(this.connection, "DROP TABLE person", "INSERT INTO dolt_ignore VALUES ('person', 1)",
				"CREATE TABLE person (id INTEGER PRIMARY KEY)");
		assertThat(query(this.connection, "SELECT table_name, status FROM dolt_status"))
			.containsExactly("person deleted");
	}

	@Test
	void changesOfARowAreFoundByItsKey() throws SQLException {
		run(this.connection, "UPDATE person SET name = 'Bob'", "CALL dolt_commit('-am', 'second')",
				"DELETE FROM person");
		String changes = "SELECT diff_type, from_name, to_name FROM dolt_diff_person WHERE id = 1";
		assertThat(query(this.connection, changes)).containsExactly("removed Bob null", "modified Ada Bob",
				"added null Ada");
		assertThat(query(this.connection, "EXPLAIN QUERY PLAN " + changes)).isNotEmpty()
			.noneMatch((step) -> step.contains("SCAN h"));
		run(this.connection, "ALTER TABLE person ADD COLUMN pet TEXT DEFAULT 'cat'", "CALL dolt_commit('-am', 'pets')",
				"INSERT INTO person VALUES (2, 'Cy', 'dog')");
		assertThat(query(this.connection, "SELECT from_pet, to_pet FROM dolt_diff_person WHERE id = 2"))
			.containsExactly("null dog");
	}

	@Test
	void oldAndNewValuesHaveTheSameType() throws SQLException {
		run(this.connection, "CREATE TABLE price (id UUID PRIMARY KEY, price DECIMAL(9, 2), active BOOLEAN)",
				"INSERT INTO price VALUES (x'00112233445566778899aabbccddeeff', 1.5, 1)",
				"CALL dolt_commit('-Am', 'second')", "UPDATE price SET price = 2.5", "CALL dolt_commit('-Am', 'third')",
				"UPDATE price SET price = 3.5");
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery("SELECT * FROM dolt_diff_price WHERE diff_type = 'modified'")) {
			while (rows.next()) {
				for (String column : List.of("id", "price", "active")) {
					assertThat(rows.getObject("from_" + column)).as(column)
						.hasSameClassAs(rows.getObject("to_" + column));
				}
			}
			assertThat(rows.getMetaData().getColumnTypeName(2)).isEqualTo("numeric");
		}
	}

	@Test
	void valuesAreUnchangedIfTheTypeOfAColumnHasChanged() throws SQLException {
		for (String type : List.of("INTEGER", "VARCHAR(3)")) {
			run(this.connection, "DROP TABLE person", "CREATE TABLE person (id INTEGER PRIMARY KEY, name " + type + ")",
					"INSERT INTO person VALUES (1, '007')", "CALL dolt_commit('-Am', 'next')");
		}
		run(this.connection, "UPDATE person SET name = '008'", "CALL dolt_commit('-Am', 'last')");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'HEAD~1'")).containsExactly("007");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'HEAD~2'")).containsExactly("7");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'HEAD~3'")).containsExactly("Ada");
	}

	@Test
	void failedTableChangeChangesNothing() throws SQLException {
		Connection goingOn = node.connect("?versions=true&abortOnError=false");
		goingOn.setAutoCommit(false);
		for (Connection each : List.of(this.connection, goingOn)) {
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> run(each, "ALTER TABLE person DROP COLUMN nothing"));
			assertThat(query(each, "SELECT * FROM dolt_status")).isEmpty();
			assertThat(query(each, "SELECT name FROM dolt_history_person")).containsExactly("Ada");
		}
		goingOn.commit();
	}

	@Test
	void tableChangeIsPartOfTheTransaction() throws SQLException {
		this.connection.setAutoCommit(false);
		run(this.connection, "DROP TABLE person");
		this.connection.rollback();
		assertThat(query(this.connection, "SELECT name FROM person")).containsExactly("Ada");
		this.connection.setAutoCommit(true);
		run(this.connection, "CREATE TABLE pet (owner INTEGER REFERENCES person ON DELETE CASCADE)",
				"INSERT INTO pet VALUES (1)", """
						PRAGMA foreign_keys=OFF; CREATE TABLE next (id INTEGER PRIMARY KEY, name TEXT NOT NULL);
						INSERT INTO next SELECT * FROM person; DROP TABLE person; ALTER TABLE next RENAME TO person;
						PRAGMA foreign_keys=ON""", "CALL dolt_commit('-Am', 'Alter table person')");
		assertThat(query(this.connection, "SELECT count(*) FROM pet")).containsExactly("1");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'HEAD~1'")).containsExactly("Ada");
	}

	@Test
	void checkoutIsRejectedInATransaction() throws SQLException {
		this.connection = node.connect("?versions=true&abortOnError=false");
		run(this.connection, "CALL dolt_branch('other')");
		this.connection.setAutoCommit(false);
		run(this.connection, "INSERT INTO person VALUES (2, 'Bob')");
		assertRejected("CALL dolt_checkout('other')", "in an open transaction");
		run(this.connection, "CALL dolt_commit('-am', 'second')");
		assertRejected("CALL dolt_tag('v1')", "is part of the open transaction");
		this.connection.commit();
		this.connection.setReadOnly(true);
		assertRejected("CALL dolt_tag('v1')", "The connection is read-only");
		run(this.connection, "CALL dolt_checkout('other')");
		assertThat(this.connection.isReadOnly()).isTrue();
	}

	@Test
	void logCanBeReadBeforeTheFirstCommit() throws SQLException {
		Connection reader = node.connect("-empty?versions=true");
		reader.setReadOnly(true);
		reader.setAutoCommit(false);
		assertThat(query(reader, "SELECT message FROM dolt_log")).containsExactly("Initialize data repository");
	}

	@Test
	void firstCommitsCanBeMadeAtTheSameTime() throws SQLException {
		List<CompletableFuture<Void>> clients = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			Connection client = node.connect("-new?versions=true");
			clients.add(CompletableFuture.runAsync(() -> {
				try {
					client.setAutoCommit(false);
					run(client, "CALL dolt_commit('--allow-empty', '-m', 'first')");
					client.commit();
				}
				catch (SQLException ex) {
					throw new IllegalStateException(ex);
				}
			}));
		}
		clients.forEach(CompletableFuture::join);
		assertThat(query(node.connect("-new"), "SELECT message FROM dolt_log")).hasSize(4);
	}

	@Test
	void namesCanContainAnyCharacters() throws SQLException {
		run(this.connection, "CREATE TABLE \"Odd \"\"Table\" (\"a@b\" INTEGER PRIMARY KEY, \"c#d\" TEXT)",
				"INSERT INTO \"Odd \"\"Table\" VALUES (1, 'x')", "CALL dolt_add('odd \"table')",
				"CALL dolt_commit('-m', 'odd')", "ALTER TABLE \"Odd \"\"Table\" RENAME COLUMN \"c#d\" TO e",
				"UPDATE \"Odd \"\"Table\" SET e = 'y'", "CALL dolt_commit('-am', 'renamed')");
		assertThat(query(this.connection, "SELECT \"c#d\" FROM \"Odd \"\"Table\" AS OF 'HEAD~1'")).containsExactly("x");
		assertRejected("CALL dolt_add('nothing')", "There is no table 'nothing' with versions");
		run(this.connection, "CREATE TABLE \"Ärger\" (text TEXT)", "INSERT INTO \"Ärger\" VALUES ('alt')",
				"CALL dolt_commit('-Am', 'old')", "DELETE FROM \"Ärger\"");
		assertThat(query(node.connect("?at=HEAD"), "SELECT * FROM \"Ärger\"")).containsExactly("alt");
	}

	@Test
	void letterCaseOfATableCanChange() throws SQLException {
		run(this.connection, "ALTER TABLE person RENAME TO other", "ALTER TABLE other RENAME TO Person");
		assertThat(query(this.connection, "SELECT * FROM dolt_status")).containsExactly("Person f modified");
		run(this.connection, "CALL dolt_commit('-am', 'second')", "UPDATE person SET name = 'Bob'");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'HEAD~1'")).containsExactly("Ada");
	}

	@Test
	void replacedRowsAreRestored() throws SQLException {
		run(this.connection, "CREATE TABLE pet (id INTEGER PRIMARY KEY, name TEXT, present INTEGER)",
				"CREATE UNIQUE INDEX present ON pet (name) WHERE present = 1",
				"CREATE UNIQUE INDEX name ON person (name)", "CALL dolt_commit('-Am', 'index')", "DROP INDEX name",
				"INSERT INTO pet VALUES (1, 'Rex', 1)", "INSERT INTO pet VALUES (2, 'Rex', 0)",
				"CALL dolt_commit('-Am', 'second')", "UPDATE OR REPLACE pet SET present = 1 WHERE id = 2",
				"CREATE UNIQUE INDEX name ON person (name)", "INSERT OR REPLACE INTO person VALUES (2, 'Ada')");
		assertThat(query(this.connection, "SELECT id FROM person UNION ALL SELECT id FROM pet")).containsExactly("2",
				"2");
		run(this.connection, "CALL dolt_reset('--hard')");
		assertThat(query(this.connection, "SELECT id FROM person UNION ALL SELECT id FROM pet")).containsExactly("1",
				"1", "2");
	}

	@Test
	void earlierRowsCanBeUsedInAllStatements() throws SQLException {
		run(this.connection, "UPDATE person SET name = 'Bob'", "CALL dolt_commit('-am', 'second')",
				"CREATE TABLE saved AS SELECT * FROM main.person AS OF 'HEAD~1'");
		assertThat(query(this.connection, "SELECT name FROM saved")).containsExactly("Ada");
		assertThat(query(this.connection, "EXPLAIN QUERY PLAN SELECT * FROM person AS OF 'HEAD'")).isNotEmpty();
		assertThat(query(this.connection, """
				SELECT from_name FROM dolt_diff('HEAD~1', 'HEAD', 'person')
				UNION ALL SELECT d.to_name FROM dolt_diff('HEAD~2', 'HEAD~1', 'person') d""")).containsExactly("Ada",
				"Ada");
		try (PreparedStatement statement = this.connection.prepareStatement("SELECT name FROM person AS OF ?")) {
			statement.setTimestamp(1, Timestamp.from(Instant.now()));
			assertThat(statement.executeQuery().next()).isTrue();
		}
		assertThat(query(node.connect("?at=HEAD~1"), "SELECT name FROM main.person")).containsExactly("Ada");
	}

	@Test
	void triggersThatUpdateNewRowsDoNotHideThatTheyAreNew() throws SQLException {
		run(this.connection, """
				CREATE TRIGGER upper_case AFTER INSERT ON person
				BEGIN UPDATE person SET name = upper(new.name) WHERE id = new.id; END""",
				"INSERT INTO person VALUES (2, 'Bob')");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'HEAD'")).containsExactly("Ada");
		run(this.connection, "CALL dolt_commit('-Am', 'trigger')", "CALL dolt_reset('--hard')",
				"INSERT INTO person VALUES (3, 'Cy')");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'HEAD'")).containsExactly("Ada", "BOB");
	}

	@Test
	void tablesBesideAVirtualTableHaveVersions() throws SQLException {
		run(this.connection, "CREATE VIRTUAL TABLE search USING fts5 (body)",
				"CREATE TABLE search_history (id INTEGER PRIMARY KEY)");
		assertThat(query(this.connection, "SELECT table_name FROM dolt_status")).containsExactly("search_history");
	}

	@Test
	void uncommittedChangesOfATableAreDiscarded() throws SQLException {
		run(this.connection, "CREATE TABLE pet (name TEXT)",
				"CREATE TRIGGER deleted AFTER DELETE ON person BEGIN INSERT INTO pet VALUES (old.name); END",
				"CALL dolt_commit('-Am', 'second')", "UPDATE person SET name = 'Bob'", "INSERT INTO pet VALUES ('Rex')",
				"CREATE TABLE new (id INTEGER)", "CALL dolt_add('.')", "CALL dolt_reset('pet')",
				"CALL dolt_checkout('Person')");
		assertThat(query(this.connection, "SELECT * FROM dolt_status")).containsExactly("new t new table",
				"pet f modified");
		run(this.connection, "DROP TABLE person", "CALL dolt_checkout('person')", "CALL dolt_clean('NEW')");
		assertThat(query(this.connection, "SELECT * FROM dolt_status")).containsExactly("pet f modified");
		assertThat(query(this.connection, "SELECT name FROM person UNION ALL SELECT name FROM pet"))
			.containsExactly("Ada", "Rex");
		assertRejected("CALL dolt_reset('HEAD~1')", "use the option --hard");
	}

	@Test
	void severalCommitsCanBeReverted() throws SQLException {
		run(this.connection, "INSERT INTO person VALUES (2, 'Bob')", "CALL dolt_commit('-am', 'second')",
				"INSERT INTO person VALUES (3, 'Cy')", "CALL dolt_commit('-am', 'third')",
				"CALL dolt_revert('HEAD', 'HEAD~1')");
		assertThat(query(this.connection, "SELECT name FROM person")).containsExactly("Ada");
	}

	@Test
	void ignoredTablesHaveNoVersions() throws SQLException {
		run(this.connection, "INSERT INTO dolt_ignore VALUES ('session%', 1)", "CREATE TABLE session_log (line TEXT)",
				"INSERT INTO session_log VALUES ('x')", "INSERT INTO dolt_ignore VALUES ('person', 1)");
		assertThat(query(this.connection, "SELECT * FROM dolt_status")).as("person has versions already").isEmpty();
		run(this.connection, "CALL dolt_checkout('-b', 'branch')");
		assertThat(query(this.connection, "SELECT count(*) FROM session_log")).containsExactly("0");
	}

	@Test
	void emptiedDatabaseIsInitializedAgain() throws SQLException {
		for (String type : List.of("view", "table")) {
			for (String name : query(this.connection, "SELECT name FROM sqlite_schema WHERE type = '" + type + "'")) {
				run(this.connection, "DROP " + type + " IF EXISTS \"" + name + "\" CASCADE");
			}
		}
		createTable();
		assertThat(query(this.connection, "SELECT message FROM dolt_log")).containsExactly("first",
				"Initialize data repository");
	}

	@Test
	void databaseOfAnEarlierSnapshotIsUpgraded() throws SQLException {
		run(node.connect(""), SqlParser.asStored("ALTER TABLE vc_point DROP COLUMN since; DROP TABLE vc_conflict"));
		run(this.connection, "UPDATE person SET name = 'Bob'", "CALL dolt_commit('-am', 'second')");
		assertThat(query(this.connection, "SELECT name FROM person AS OF '" + Instant.now() + "'"))
			.containsExactly("Bob");
		assertThat(
				query(this.connection, "SELECT count(*) FROM vc_point JOIN vc_commit USING (hash) WHERE since = date"))
			.containsExactly("3");
	}

	@Test
	void vacuumIsRejectedIfAVersionedTableHasNoPrimaryKey() throws SQLException {
		run(this.connection, "VACUUM", "CREATE TABLE word (word TEXT)", "CALL dolt_commit('-Am', 'second')");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(this.connection, "VACUUM"))
			.withMessageContaining("[word], which have no primary key");
	}

	@Test
	void oldStatesAreDeletedUnlessTheyHaveATag() throws SQLException {
		for (String name : List.of("Bob", "Cy", "Di", "Ed")) {
			run(this.connection, "UPDATE person SET name = '" + name + "'", "CALL dolt_commit('-am', '" + name + "')");
		}
		run(this.connection, "CALL dolt_tag('cy', 'HEAD~2')", "CALL dolt_gc('" + Instant.now() + "')");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'cy'")).containsExactly("Cy");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'HEAD~1'")).containsExactly("Di");
		assertThat(query(this.connection, "SELECT count(*) FROM dolt_log")).containsExactly("6");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> query(this.connection, "SELECT name FROM person AS OF 'HEAD~3'"))
			.withMessageContaining("is not available");
		run(this.connection, "CALL dolt_tag('-d', 'cy')", "CALL dolt_gc('" + Instant.now() + "')");
		assertThat(query(this.connection, "SELECT count(*) FROM vc_h_1")).containsExactly("0");
		assertThat(query(this.connection, "SELECT name FROM person AS OF 'HEAD'")).containsExactly("Ed");
	}

	@Test
	void blameOutlastsTheDeletedHistory() throws SQLException {
		run(this.connection, "INSERT INTO person VALUES (2, 'Bob')", "CALL dolt_commit('-am', 'second')",
				"CALL dolt_branch('other')");
		String blame = "SELECT id, message FROM dolt_blame_person ORDER BY id";
		assertThat(query(this.connection, blame)).containsExactly("1 first", "2 second");
		Connection other = node.connect("?branch=other");
		run(other, "UPDATE person SET name = 'Cy' WHERE id = 2", "CALL dolt_commit('-am', 'third')");
		assertThat(query(other, blame)).containsExactly("1 first", "2 third");
		run(this.connection, "CALL dolt_gc('" + Instant.now() + "')");
		assertThat(query(this.connection, blame)).containsExactly("1 first", "2 second");
	}

	@Test
	void concurrentCommitsOnlyContainTheirOwnChanges() throws SQLException {
		List<CompletableFuture<Void>> writers = new ArrayList<>();
		for (int i = 0; i < 10; i++) {
			Connection writer = node.connect();
			int number = i;
			writers.add(CompletableFuture.runAsync(() -> {
				try {
					for (int j = 0; j < 5; j++) {
						writer.setAutoCommit(false);
						run(writer, "LOCK TABLE person",
								"INSERT INTO person VALUES (" + (100 + number * 10 + j) + ", 'x')",
								"CALL dolt_commit('-am', 'one of many')");
						writer.commit();
					}
				}
				catch (SQLException ex) {
					throw new IllegalStateException(ex);
				}
			}));
		}
		writers.forEach(CompletableFuture::join);
		assertThat(query(this.connection, "SELECT count(*) FROM dolt_log WHERE message = 'one of many'"))
			.containsExactly("50");
		assertThat(query(this.connection, "SELECT DISTINCT n FROM (SELECT count(*) AS n FROM dolt_diff_person "
				+ "WHERE to_id >= 100 GROUP BY to_commit)"))
			.containsExactly("1");
	}

}
