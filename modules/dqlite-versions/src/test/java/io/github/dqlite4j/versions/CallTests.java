package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;

import io.github.dqlite4j.versions.history.BranchVersions;
import io.github.dqlite4j.versions.internal.storage.Staging;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a call is evaluated as SQL, or refused before it changes anything.
 */
class CallTests {

	private static final String STATE = """
			SELECT active_branch() UNION ALL SELECT name || hash FROM dolt_branches UNION ALL SELECT tag_name FROM dolt_tags
			UNION ALL SELECT table_name || staged || status FROM dolt_status UNION ALL SELECT id::text || a || b FROM t""";

	/**
	 * Statements, each with a part of its error.
	 */
	private static final String REFUSED = """
			SELECT CASE WHEN 0 THEN dolt_reset('--hard') END | can't be a part
			EXPLAIN SELECT dolt_reset('--hard') | can't be a part
			EXPLAIN CALL dolt_reset('--hard') | can't be a part
			SELECT dolt_reset('--hard') LIMIT 0 | can't be a part
			SELECT dolt_reset('--hard') WHERE 1 LIMIT 0 | can't be a part
			SELECT dolt_reset('--hard') FROM t | can't be a part
			SELECT dolt_merge('f') FROM nowhere | can't be a part
			SELECT dolt_checkout('f'), absent | no such column
			SELECT dolt_reset('--hard') WHERE absent | no such column
			SELECT 1 FROM t WHERE 0 AND dolt_reset('--hard') | can't be a part
			UPDATE t SET a = dolt_reset('--hard') WHERE 0 | can't be a part
			CREATE VIEW v AS SELECT dolt_reset('--hard') | can't be a part
			CREATE VIEW v AS SELECT active_branch() | can't contain active_branch
			CREATE VIEW v AS SELECT * FROM dolt_branches | can't contain dolt_branches
			CALL dolt_reset('--hard') WHERE 0 | a CALL ends after its arguments
			CALL dolt_branch('x', dolt_reset('--hard')) | can't be a part
			CALL dolt_branch(NULL) | Argument 1 of dolt_branch is NULL
			CALL dolt_commit('-am', NULL) | Argument 2 of dolt_commit is NULL
			INSERT INTO nowhere VALUES (dolt_reset('--hard')) | no such table
			INSERT INTO t (a) SELECT dolt_reset('--hard') FROM t | can't be a part
			INSERT INTO t (a) VALUES (coalesce(1, dolt_reset('--hard'))) | can't be a part
			INSERT INTO t (a) VALUES (dolt_reset('--hard')) RETURNING dolt_clean() | can't be a part
			SELECT dolt_reset('--hard') + 1, dolt_tag('x', dolt_clean()) | can't be a part
			CALL dolt_branch(absent || 'x') | no such column
			CALL dolt_branch('x' 'y') | Argument 1
			CALL dolt_branch('x', ) | incomplete
			CALL dolt_branch(?) | has no value
			CALL dolt_branch('x', 'HEAD', 'y') | no use for the argument 'y'
			CALL dolt_branch('-D', 'job' || 7) | There is no branch 'job7'
			CALL dolt_branch('-D', 'job', 'nothing') | There is no branch 'nothing'
			CALL dolt_branch('-D', 'job', 'main') | can't be deleted
			CALL dolt_branch('-d', '-m', 'job', 'x') | exclude each other
			CALL dolt_tag('-d', 'v1', 'nothing') | There is no tag 'nothing'
			CALL dolt_add('t', 'nothing') | There is no table 'nothing'
			CALL dolt_commit('-am', 'x', 't') | no use for the argument 't'
			CALL dolt_commit('-a', '-m', 'x', '-m', 'y') | has two values
			CALL dolt_checkout('f', 't') | can't take tables from the branch 'f'
			CALL dolt_checkout('t', 'nothing') | no table 'nothing'
			CALL dolt_merge('f', 'job') | no use for the argument 'job'
			CALL dolt_merge('f', '--ours', '--theirs') | exclude each other
			CALL dolt_merge('f', '--abort') | no use for the argument 'f'
			CALL dolt_reset('--hard', 'HEAD', 't') | no use for the argument 't'
			CALL dolt_reset('--hard', '--soft') | exclude each other
			CALL dolt_reset('--force') | needs --hard
			CALL dolt_reset('--soft', '--force', 'HEAD~1') | needs --hard
			SELECT dolt_hashof(b) FROM t | one value for the whole statement
			SELECT dolt_hashof('HEAD^2') | has 1 parent
			SELECT * FROM t AS OF 'v1' || 'x' | There is no commit 'v1x'
			UPDATE dolt_branches SET name = 'x' | can't be changed
			DELETE FROM dolt_tags | can't be changed
			DELETE FROM dolt_branches WHERE name <> 'main' | not merged
			INSERT INTO dolt_branches (name) VALUES ('x'), ('f') | 'f' already exists
			INSERT INTO dolt_branches (name) VALUES ('x'), ('a:b') | is invalid
			INSERT INTO dolt_branches (name, remote) VALUES ('x', 'origin') | set only name and hash
			""";

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void refusedStatementChangesNothing() throws SQLException {
		Shop shop = Shop.create(node);
		shop.commitOnBranch("UPDATE t SET b = 'f' WHERE id = 2");
		shop.run("CALL dolt_branch('job')", "CALL dolt_tag('v1')", "UPDATE t SET a = 7 WHERE id = 1");
		List<String> state = shop.query(STATE);
		for (String line : REFUSED.lines().toList()) {
			String[] parts = line.split(" \\| ");
			shop.assertRefused(parts[0], parts[1]);
			assertThat(shop.query(STATE)).as(parts[0]).isEqualTo(state);
		}
		assertThat(shop.query("SELECT dolt_reset('--hard') WHERE 0")).isEmpty();
		assertThat(shop.query(STATE)).isEqualTo(state);
	}

	@Test
	void argumentsAreEvaluated() throws SQLException {
		Shop shop = Shop.create(node);
		shop.run("UPDATE t SET a = 7", "CALL dolt_commit('-am', concat('a', 'b'))", "CALL dolt_branch('job' || 7)",
				"CALL dolt_branch('y', dolt_hashof('HEAD' || '~1'))",
				"CALL dolt_tag((SELECT b FROM t WHERE id = 2), '--message=' || active_branch())");
		try (PreparedStatement call = shop.main().prepareStatement("CALL dolt_branch(upper(?) || ?, ?)")) {
			call.setString(1, "z");
			call.setInt(2, -1);
			call.setString(3, "two^0");
			call.execute();
		}
		assertThat(shop.query("SELECT name, latest_commit_message FROM dolt_branches")).containsExactly("main ab",
				"Z-1 ab", "f first", "job7 ab", "y first");
		assertThat(shop.query("SELECT tag_name, message FROM dolt_tags")).containsExactly("two main");
		assertThat(shop.query("SELECT dolt_hashof('HEAD^0') = dolt_hashof('HEAD'), dolt_hashof(NULL)"))
			.containsExactly("t null");
		assertThat(shop.query("SELECT a FROM t AS OF dolt_hashof('y') WHERE id = 1")).containsExactly("1");
		assertThat(shop.query("SELECT a FROM t AS OF '2100-03-01' WHERE id = 1")).containsExactly("7");
	}

	@Test
	void proceduresRunInASelect() throws SQLException {
		Shop shop = Shop.create(node);
		shop.commitOnBranch("UPDATE t SET b = 'f'");
		assertThat(shop.query("SELECT dolt_merge(\"f\") AS hash FROM DUAL"))
			.isEqualTo(shop.query("SELECT hashof('f') FROM dual"));
		shop.run("UPDATE t SET a = 7",
				"SELECT dolt_add('t'), dolt_commit('-m', 'seven') WHERE EXISTS (SELECT 1 FROM dolt_status)");
		assertThat(shop.query("SELECT message FROM dolt_log LIMIT 1")).containsExactly("seven");
		shop.run("UPDATE t SET a = 8", "CALL dolt_checkout('HEAD', '--', 't')");
		assertThat(shop.rows()).containsExactly("1 7 f", "2 7 f");
		assertThat(shop.query("SELECT 1 + 1 FROM dual")).containsExactly("2");
		shop.run("CREATE SEQUENCE s");
		assertThat(shop.query("SELECT nextval('s') FROM dual")).containsExactly("1");
		shop.run("CREATE TABLE dual (x)");
		assertThat(shop.query("SELECT 1 FROM dual")).isEmpty();
	}

	@Test
	void nameWithoutQuotesIsAText() throws SQLException {
		Shop shop = Shop.create(node);
		shop.commit("UPDATE t SET a = 7 WHERE id = 1");
		shop.run("CALL dolt_branch(Feature)", "SELECT dolt_tag(`v1`, Feature)");
		assertThat(shop.query("SELECT dolt_hashof(Feature) = dolt_hashof(v1)")).containsExactly("t");
		assertThat(shop.query("SELECT from_a, to_a FROM dolt_diff('HEAD~1', HEAD, t)")).containsExactly("1 7");
	}

	@Test
	void procedureRunsAmongValues() throws SQLException {
		Shop shop = Shop.create(node, "CREATE TABLE release (id INTEGER PRIMARY KEY, hash TEXT)");
		shop.run("UPDATE t SET a = 7");
		try (PreparedStatement insert = shop.main()
			.prepareStatement(
					"INSERT OR IGNORE INTO release VALUES ((SELECT ? FROM t LIMIT 1), dolt_commit('-Am', ?))")) {
			insert.setInt(1, 5);
			insert.setString(2, "r");
			assertThat(insert.executeUpdate()).isOne();
		}
		assertThat(shop.query("SELECT id, message FROM release JOIN dolt_log ON hash = commit_hash"))
			.containsExactly("5 r");
		assertThat(shop.query("SELECT dolt_commit('-Am', 's') IS NOT NULL, 2")).containsExactly("t 2");
		assertThat(shop.query("SELECT message FROM dolt_log LIMIT 2")).containsExactly("s", "r");
		shop.assertRefused("INSERT INTO release SELECT 5, dolt_tag('v1')", "[dolt_tag] were executed", "UNIQUE");
		assertThat(shop.query("SELECT 1 + dolt_checkout('f')")).containsExactly("1");
		shop.run("INSERT INTO t (a) VALUES (dolt_tag('v2'))");
		assertThat(shop.query("SELECT count(*), active_branch() FROM t")).containsExactly("3 f");
	}

	@Test
	void branchesAreSavedAsARepositoryDoes() throws SQLException {
		Shop shop = Shop.create(node);
		shop.main().setAutoCommit(false);
		try (PreparedStatement insert = shop.main()
			.prepareStatement("insert into dolt_branches (hash, latest_committer, name) values (?, ?, ?)")) {
			for (String name : List.of("x", "y")) {
				insert.setString(1, name.equals("x") ? null : "HEAD~1");
				insert.setNull(2, Types.VARCHAR);
				insert.setString(3, name);
				insert.addBatch();
			}
			assertThat(insert.executeBatch()).containsExactly(1, 1);
		}
		try (PreparedStatement delete = shop.main().prepareStatement("delete from dolt_branches b where b.name = ?")) {
			delete.setString(1, "f");
			assertThat(delete.executeUpdate()).isOne();
		}
		shop.main().commit();
		assertThat(shop.query("SELECT name, latest_commit_message FROM dolt_branches")).containsExactly("main first",
				"x first", "y Initialize data repository");
	}

	@Test
	void releasedMethodsForUncommittedTablesKeepWorking() throws SQLException {
		Connection main = node.connect("?versions=true");
		TestNode.run(main, "CREATE TABLE t (a INT)", "CALL dolt_commit('-Am', 't')", "INSERT INTO t VALUES (1)",
				"CREATE TABLE u (a INT)");
		BranchVersions versions = main.unwrap(BranchVersions.class);
		versions.add(Staging.ALL);
		versions.unstage("t");
		assertThat(versions.status()).filteredOn(TableStatus::staged)
			.extracting(TableStatus::table)
			.containsExactly("u");
		versions.unstage();
		versions.add("t");
		assertThat(versions.status()).filteredOn(TableStatus::staged)
			.extracting(TableStatus::table)
			.containsExactly("t");
		assertThat(versions.restore(List.of("t", "u"))).isFalse();
		versions.restoreTables(List.of("t"));
		assertThat(versions.status()).extracting(TableStatus::table).containsExactly("u");
		TestNode.run(main, "INSERT INTO t VALUES (2)");
		assertThat(versions.restore(List.of("t"))).isTrue();
		versions.dropNew(List.of());
		assertThat(versions.status()).isEmpty();
	}

}
