package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for what branches share and must not share: databases, IDs, memory and virtual
 * tables.
 */
@Tag("slow")
class BranchResourceTests {

	private static final String MANY = """
			WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT %d) INSERT INTO t (a) SELECT i FROM n""";

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection main;

	private Connection begin(String... statements) throws SQLException {
		this.main = node.connect();
		run(this.main, statements);
		run(this.main, "CALL dolt_commit('-Am', 'begin')", "CALL dolt_branch('f')");
		return node.connect("?branch=f");
	}

	private void merge(Connection branch) throws SQLException {
		run(branch, "CALL dolt_commit('-Am', 'theirs', '--allow-empty')");
		run(this.main, "CALL dolt_merge('f')");
	}

	@ParameterizedTest
	@ValueSource(strings = { "id INTEGER PRIMARY KEY, a", "a, id INTEGER, PRIMARY KEY (id)",
			"id INTEGER PRIMARY KEY AUTOINCREMENT, a" })
	void equalNewRowsStayApart(String columns) throws SQLException {
		Connection branch = begin("/* verbatim */ CREATE TABLE t (" + columns + ")", "INSERT INTO t (a) VALUES (0)");
		Connection plain = node.connect("");
		for (int round = 1; round <= 2; round++) {
			run(plain, "INSERT INTO t (a) VALUES (1)");
			try (PreparedStatement insert = branch.prepareStatement("INSERT INTO t (a, id) VALUES (1, ?)",
					Statement.RETURN_GENERATED_KEYS)) {
				insert.setObject(1, null);
				insert.executeUpdate();
				ResultSet keys = insert.getGeneratedKeys();
				assertThat(keys.next()).isTrue();
				assertThat(query(branch, "SELECT max(id) FROM t")).containsExactly(keys.getString("id"));
			}
			run(plain, "INSERT INTO t (a) VALUES (1)");
			merge(branch);
			assertThat(query(this.main, "SELECT count(*) FROM t WHERE a = 1"))
				.containsExactly(Integer.toString(3 * round));
		}
		assertThat(query(this.main, "SELECT count(*) FROM dolt_diff WHERE schema_change")).containsExactly("1");
		assertThat(query(plain, "PRAGMA integrity_check")).containsExactly("ok");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void takingIdsKeepsTheLastInsertedOne(boolean autoCommit) throws SQLException {
		Connection branch = begin("/* verbatim */ CREATE TABLE parent (id INTEGER PRIMARY KEY)",
				"/* verbatim */ CREATE TABLE child (id INTEGER PRIMARY KEY, parent)");
		branch.setAutoCommit(autoCommit);
		run(branch, "INSERT INTO parent DEFAULT VALUES", "INSERT INTO child (parent) VALUES (last_insert_rowid())");
		assertThat(query(branch, "SELECT parent FROM child")).isEqualTo(query(branch, "SELECT id FROM parent"));
		assertThat(query(branch, "SELECT last_insert_rowid()")).isEqualTo(query(branch, "SELECT id FROM child"));
		assertThat(query(branch, "SELECT name FROM sqlite_sequence")).contains("parent", "child").doesNotContain("");
	}

	@Test
	void noNumberOfRowsReachesTheIdsOfAnotherBranch() throws SQLException {
		Connection branch = begin("CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, a)");
		run(branch, "INSERT INTO t (a) VALUES (0)");
		run(node.connect(""), MANY.formatted(100_001));
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(branch, MANY.formatted(100_001)))
			.withMessageContaining("repeat the statement");
		run(branch, MANY.formatted(100_001), MANY.formatted(100_001));
		run(this.main, "INSERT INTO t (a) VALUES (0)");
		assertThat(query(branch, "SELECT count(*) FROM t")).containsExactly("200003");
		Set<String> ids = new HashSet<>(query(branch, "SELECT id FROM t"));
		assertThat(query(this.main, "SELECT id FROM t").stream().filter(ids::contains).limit(3)).isEmpty();
	}

	/**
	 * The trigger stands for an insert that has found its range, and then waits for the
	 * write lock of the merge.
	 */
	@Test
	void branchHasARangeAsSoonAsAMergeHasMovedItsIds() throws SQLException {
		Connection branch = begin("CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, a)",
				"CREATE TABLE u (k TEXT PRIMARY KEY)",
				"CREATE TRIGGER copy AFTER INSERT ON u BEGIN INSERT INTO t (a) VALUES ('waited'); END");
		run(branch, "INSERT INTO t (a) VALUES ('first')", "CALL dolt_commit('-am', 'theirs')");
		run(this.main, "INSERT INTO t (a) VALUES ('main')", "CALL dolt_commit('-am', 'ours')");
		run(branch, "CALL dolt_merge('main')", "INSERT INTO u VALUES ('k')");
		run(this.main, MANY.formatted(100_001));
		String id = query(branch, "SELECT id FROM t WHERE a = 'waited'").get(0);
		assertThat(query(this.main, "SELECT a FROM t WHERE id = " + id)).isEmpty();
	}

	@Test
	void databaseOfADeletedBranchIsEmptiedAndReused() throws SQLException {
		String file = "SELECT file FROM pragma_database_list WHERE name = 'main'";
		Connection old = begin("CREATE TABLE t (a)");
		List<String> first = query(old, file);
		run(this.main, "CALL dolt_branch('-D', 'f')", "CALL dolt_branch('g')");
		assertThat(query(node.connect("?branch=g"), file)).as("while a session is open").isNotEqualTo(first);
		// ends its session, as a new leader would
		old.unwrap(HookableConnection.class).moveTo(old);
		List<String> next = List.of();
		for (int i = 0; i < 100 && !next.equals(first); i++) {
			run(this.main, "CALL dolt_branch('h" + i + "')");
			next = query(node.connect("?branch=h" + i), file);
		}
		assertThat(next).isEqualTo(first);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(old, "DELETE FROM t"))
			.withMessageContaining("The branch 'f' of this connection was deleted");
	}

	@Test
	void limitIsASettingAndATableCanLeave() throws SQLException {
		Connection branch = begin("/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, a, b)",
				"CREATE TABLE small (a, b)", "INSERT INTO t VALUES (1, zeroblob(1200000), 1)");
		run(this.main, "INSERT INTO dolt_settings VALUES ('size_limit', '2MB')", "ALTER TABLE t RENAME COLUMN b TO c",
				"CREATE UNIQUE INDEX c ON t (c)", "ALTER TABLE small DROP COLUMN b",
				"CALL dolt_commit('-Am', 'names')");
		for (String sql : List.of("CALL dolt_branch('g')", "ALTER TABLE t DROP COLUMN a")) {
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(this.main, sql))
				.withMessageContainingAll("limited to 2 MiB", "dolt_settings", "dolt_rm");
		}
		run(this.main, "CALL dolt_rm('--cached', 't')", "ALTER TABLE t DROP COLUMN a",
				"CALL dolt_reset('--hard', 'HEAD~1')");
		run(branch, "DELETE FROM t", "INSERT INTO small VALUES (1, 2)");
		merge(branch);
		assertThat(query(this.main, "SELECT * FROM t, small")).containsExactly("1 1 1 2");
		assertThat(query(this.main, "SELECT * FROM dolt_status")).isEmpty();
	}

	@Test
	void rowsOfAVirtualTableAreNotLeftBehind() throws SQLException {
		Connection branch = begin("CREATE TABLE t (a)", "CREATE VIRTUAL TABLE note USING fts5(body)");
		run(this.main, "INSERT INTO note VALUES ('ours')");
		merge(branch);
		run(branch, "INSERT INTO note VALUES ('theirs')");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(this.main, "CALL dolt_branch('-d', 'f')"))
			.withMessageContaining("not committed or not merged");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> merge(branch))
			.withMessageContaining("has changed the tables [note]");
		run(this.main, "INSERT INTO dolt_ignore VALUES ('note', 1)", "CALL dolt_merge('f')");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", ", content='t', content_rowid='id'", ", content=''" })
	void searchIndexFollowsItsTable(String options) throws SQLException {
		String delete = options.isEmpty() ? "DELETE FROM word WHERE rowid = old.id;"
				: "INSERT INTO word (word, rowid, a) VALUES ('delete', old.id, old.a);";
		String insert = "INSERT INTO word (rowid, a) VALUES (new.id, new.a);";
		Connection branch = begin("/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, a, b)",
				"CREATE VIRTUAL TABLE word USING fts5(a" + options + ")",
				"CREATE TRIGGER i AFTER INSERT ON t BEGIN " + insert + " END",
				"CREATE TRIGGER d AFTER DELETE ON t BEGIN " + delete + " END",
				"CREATE TRIGGER u AFTER UPDATE ON t BEGIN " + delete + insert + " END",
				"INSERT INTO t VALUES (1, 'tea', 0), (2, 'rice', 0)");
		String tea = "SELECT rowid FROM word WHERE word MATCH 'tea'";
		run(branch, "UPDATE t SET a = 'salt' WHERE id = 1", "INSERT INTO t VALUES (3, 'tea', 0)");
		merge(branch);
		assertThat(query(this.main, tea)).containsExactly("3");
		run(branch, "ALTER TABLE t DROP COLUMN b", "INSERT INTO t VALUES (4, 'tea')");
		merge(branch);
		assertThat(query(this.main, tea)).containsExactly("3", "4");
		run(this.main, "CALL dolt_reset('--hard', 'HEAD~2')", "INSERT INTO t VALUES (5, 'tea', 0)",
				"CALL dolt_reset('--hard')");
		assertThat(query(this.main, tea)).containsExactly("1");
	}

	@Test
	void newSearchIndexIsMergedWithItsTable() throws SQLException {
		Connection branch = begin("/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, a)",
				"INSERT INTO t VALUES (1, 'tea')");
		run(branch, "CREATE VIRTUAL TABLE word USING fts5(a, content=t, content_rowid=id)");
		merge(branch);
		assertThat(query(this.main, "SELECT rowid FROM word WHERE word MATCH 'tea'")).containsExactly("1");
	}

	@Test
	void nameWithAnotherMeaningIsRefused() throws SQLException {
		Shop shop = Shop.create(node);
		shop.commitOnBranch("UPDATE t SET a = 6");
		for (String name : List.of("HEAD", "WORKING", "a^", shop.versions().resolve("f").hash())) {
			shop.assertRefused("CALL dolt_branch('" + name + "')", "'" + name + "' is invalid");
			shop.assertRefused("CALL dolt_tag('" + name + "')", "'" + name + "' is invalid");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "head", "staged", "STAGED", "working", "a..b", "-x", "0123456789abcdef0123456789abcdef" })
	void nameMeansItsBranchAndThenItsTag(String name) throws SQLException {
		Shop shop = Shop.create(node);
		shop.commit("UPDATE t SET a = 5");
		shop.versions().createBranch(name, "HEAD");
		shop.run("CALL dolt_tag('--', '" + name + "', 'f')", "CALL dolt_tag('v1')", "CALL dolt_branch('v1')");
		shop.commit("UPDATE t SET a = 6");
		String query = "SELECT from_a FROM dolt_diff('" + name + "', 'WORKING', 't') WHERE to_id = 1";
		assertThat(shop.query(query)).containsExactly("5");
		shop.run("CALL dolt_branch('-D', '--', '" + name + "')");
		assertThat(shop.query(query)).containsExactly("1");
	}

}
