package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the review of a branch before it is merged.
 */
@Tag("slow")
class ReviewTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void rangeShowsOnlyWhatTheBranchBrings() throws SQLException {
		Shop shop = Shop.create(node);
		shop.commitOnBranch("UPDATE t SET a = 6 WHERE id = 1");
		shop.commitOnBranch("CREATE TABLE u AS SELECT 1 AS x");
		shop.commit("UPDATE t SET b = 'main' WHERE id = 2");
		try (PreparedStatement diff = shop.main()
			.prepareStatement(
					"SELECT to_a, to_commit, from_commit FROM dolt_diff(? || '...' || ?, ?) WHERE to_id < ?")) {
			for (int i = 1; i <= 4; i++) {
				diff.setObject(i, List.of("main", "f", "t", 5).get(i - 1));
			}
			ResultSet rows = diff.executeQuery();
			assertThat(rows.next()).isTrue();
			assertThat(List.of(rows.getString(1), rows.getString(2), rows.getString(3))).containsExactly("6", "f",
					shop.versions().resolve("HEAD~1").hash());
			assertThat(rows.next()).isFalse();
		}
		assertThat(shop.query("SELECT to_id FROM dolt_diff('main..f', 't')")).containsExactlyInAnyOrder("1", "2");
		assertThat(shop.query("SELECT * FROM dolt_diff_summary('main...f')")).containsExactly("t t modified t f",
				" u added t t");
		assertThat(shop.query("SELECT * FROM dolt_diff_summary('f', 'main', 'U')")).containsExactly("u  dropped t t");
		assertThat(shop.query("SELECT message FROM dolt_log('main..f')"))
			.containsExactly("CREATE TABLE u AS SELECT 1 AS x", "UPDATE t SET a = 6 WHERE id = 1");
		assertThat(shop.query("SELECT count(*) FROM dolt_log('main...f') UNION ALL SELECT count(*) FROM dolt_log('f') "
				+ "UNION ALL SELECT count(*) FROM dolt_log('--not', 'f')"))
			.containsExactly("3", "4", "1");
		assertThat(shop.versions().diff("main...f")).extracting(RowChange::table).containsExactly("t", "u");
		assertThat(shop.versions().diffSummary("main...f")).contains(new TableDiff("u", "added", true, true));
		assertThat(shop.versions().log("f..")).containsExactly(shop.versions().resolve("HEAD"));
		shop.run("CALL dolt_commit('--allow-empty', '-m', 'x', '--date', '2020-01-01T09:00:00Z')");
		for (String log : List.of("dolt_log", "dolt_log('main')")) {
			assertThat(shop.query("SELECT message FROM " + log + " WHERE date < '2020-01-01 10:00:00'"))
				.containsExactly("x");
		}
		shop.assertRefused("SELECT * FROM dolt_diff('f', 't')", "is not a range");
	}

	@Test
	void uncommittedChangesAreCompared() throws SQLException {
		Shop shop = Shop.create(node);
		shop.run("CREATE TABLE u (id INTEGER PRIMARY KEY)", "INSERT INTO u VALUES (1)", "CALL dolt_add('u')",
				"UPDATE t SET a = 7 WHERE id = 1");
		Connection reader = node.connect();
		reader.setReadOnly(true);
		assertThat(query(reader, "SELECT to_id, to_commit, from_commit FROM dolt_diff('HEAD', 'WORKING', 'u')"))
			.containsExactly("1 WORKING HEAD");
		assertThat(shop.query("SELECT to_table_name FROM dolt_diff_summary('HEAD', 'STAGED')")).containsExactly("u");
		assertThat(shop.query("SELECT to_table_name FROM dolt_diff_summary('STAGED', 'WORKING')")).containsExactly("t");
		shop.main().setAutoCommit(false);
		shop.run("ALTER TABLE t DROP COLUMN b", "DELETE FROM t WHERE id = 2");
		assertThat(shop.query("SELECT from_a, to_a, to_b FROM dolt_diff('WORKING', 'f', 't') ORDER BY to_id"))
			.containsExactly("7 1 one", "null 2 two");
		shop.main().commit();
		assertThat(shop.query("SELECT * FROM dolt_status")).containsExactly("t f modified", "u t new table");
		assertThat(shop.query("SELECT count(*) FROM dolt_commits")).containsExactly("2");
	}

	@Test
	void viewOfAllChangesHasCreatedDroppedAndUncommittedTables() throws SQLException {
		Shop shop = Shop.create(node, "CREATE TABLE empty (id INTEGER PRIMARY KEY)", "CREATE TABLE x AS SELECT 1 AS y");
		shop.commitOnBranch("UPDATE x SET y = 2");
		shop.commit("UPDATE t SET a = 5");
		shop.run("CALL dolt_merge('f', '-m', 'merge')", "DROP TABLE t", "DROP TABLE empty");
		String diff = "SELECT coalesce(message, commit_hash), table_name, data_change, schema_change FROM dolt_diff";
		assertThat(shop.query(diff)).startsWith("WORKING empty f t", "WORKING t t t");
		shop.run("CALL dolt_commit('-am', 'drop')", "CREATE TABLE filled AS SELECT 1 AS y", "CREATE TABLE bare (y)",
				"CREATE VIEW v AS SELECT 1", "DELETE FROM x", "CALL dolt_add('x')");
		assertThat(shop.query(diff)).containsExactly("WORKING bare f t", "WORKING filled t t", "WORKING v f t",
				"STAGED x t f", "drop empty f t", "drop t t t", "merge x t f", "UPDATE t SET a = 5 t t f",
				"UPDATE x SET y = 2 x t f", "first empty f t", "first t t t", "first x t t");
	}

	@Test
	void tableHasItsDiffBeforeItsDefinitionIsCommitted() throws SQLException {
		Shop shop = Shop.create(node);
		shop.run("CREATE TABLE u (id INTEGER PRIMARY KEY)", "INSERT INTO u VALUES (7)", "ALTER TABLE t DROP COLUMN b",
				"ALTER TABLE t ADD COLUMN c DATE", "UPDATE t SET c = '2026-01-02' WHERE id = 1");
		assertThat(shop.query("SELECT to_id, to_commit, diff_type FROM dolt_diff_u"))
			.containsExactly("7 WORKING added");
		assertThat(shop.query("SELECT to_commit = 'WORKING', from_c, to_c FROM dolt_diff_t WHERE id = 1"))
			.containsExactlyInAnyOrder("t null 2026-01-02", "f null null");
		assertThat(shop.query("SELECT * FROM dolt_status")).containsExactly("t f modified", "u f new table");
	}

	@Test
	void previewChangesNothing() throws SQLException {
		Shop shop = Shop.create(node);
		shop.commitOnBranch("UPDATE t SET a = 6");
		assertThat(shop.versions().previewMerge("f").kind()).isEqualTo(MergeResult.Kind.FAST_FORWARD);
		shop.commit("UPDATE t SET a = 5, b = 'main' WHERE id = 1");
		shop.run("UPDATE t SET b = 'uncommitted' WHERE id = 2");
		MergePreview preview = shop.versions().previewMerge("f");
		assertThat(preview.isMergeable()).isFalse();
		assertThat(preview.conflicts()).extracting(Conflict::columns).containsExactly(List.of("a"));
		assertThat(preview.changes()).extracting(RowChange::to)
			.containsExactly(Map.of("id", 2L, "a", 6L, "b", "uncommitted"));
		assertThat(query(shop.f(), "SELECT * FROM dolt_preview_merge_conflicts_summary('main', 'f')"))
			.containsExactly("t 1 0 0");
		assertThat(shop.rows()).containsExactly("1 5 main", "2 2 uncommitted");
		assertThat(shop.query("SELECT * FROM dolt_status")).containsExactly("t f modified");
		shop.commitOnBranch("CREATE TABLE u (x INTEGER)");
		shop.commit("CREATE TABLE u (x TEXT)");
		assertThat(shop.query("SELECT * FROM dolt_preview_merge_conflicts_summary('HEAD', 'f')"))
			.containsExactly("u 0 1 0");
	}

	@Test
	void rowsThatViolateConstraintsAreNamed() throws SQLException {
		Shop shop = Shop.create(node, "CREATE UNIQUE INDEX name ON t (lower(b))",
				"CREATE TABLE child (id TEXT COLLATE \"C\" PRIMARY KEY, t INTEGER REFERENCES t) WITHOUT ROWID");
		shop.commit("INSERT INTO t VALUES (3, 3, 'Same')");
		shop.commitOnBranch("INSERT INTO t VALUES (4, 4, 'fine'), (5, 3, 'same'), (6, 6, 'good')");
		shop.assertRefused("CALL dolt_merge('f')", "UNIQUE", "(id = 3, a = 3, b = 'Same')",
				"(id = 5, a = 3, b = 'same')");
		assertThat(shop.query("SELECT * FROM dolt_constraint_violations")).containsExactly("t 2");
		assertThat(shop.query("SELECT violation_type, id FROM dolt_constraint_violations_t"))
			.containsExactly("unique index 3", "unique index 5");
		run(shop.f(), "DELETE FROM t WHERE id = 5");
		shop.commitOnBranch("CREATE UNIQUE INDEX number ON t (a DESC) WHERE a > 0");
		shop.commit("UPDATE t SET a = 2 WHERE id = 3");
		assertThat(shop.versions().previewMerge("f").violations()).extracting((violation) -> violation.row().get("id"))
			.containsExactly(2L, 3L);
		shop.commit("DELETE FROM t WHERE id = 2");
		shop.commitOnBranch("INSERT INTO child VALUES ('orphan', 2), ('fine', 1)");
		shop.assertRefused("CALL dolt_merge('f')", "child refers to t");
		assertThat(shop.query("SELECT violation_type, id FROM dolt_constraint_violations_child"))
			.containsExactly("foreign key orphan");
		shop.commitOnBranch("DELETE FROM child");
		shop.run("CALL dolt_merge('f')");
		assertThat(shop.query("SELECT * FROM dolt_constraint_violations")).isEmpty();
	}

	@Test
	void tagsAndCommitsAreMerged() throws SQLException {
		Shop shop = Shop.create(node);
		for (int value = 10; value <= 40; value += 10) {
			shop.commitOnBranch("UPDATE t SET a = " + value);
		}
		shop.run("CALL dolt_tag('2026-03-01', 'f~3')", "CALL dolt_merge('--ff-only', '2026-03-01')");
		assertThat(shop.versions().resolve("HEAD")).isEqualTo(shop.versions().resolve("f~3"));
		shop.commit("UPDATE t SET b = 'main'");
		shop.assertRefused("CALL dolt_merge('--ff-only', 'f')", "fast-forward to 'f' is not possible");
		shop.run("CALL dolt_merge('f~1')");
		assertThat(shop.rows()).containsExactly("1 30 main", "2 30 main");
		assertThat(shop.versions().resolve("HEAD").message()).isEqualTo("Merge 'f~1' into main");
		assertThat(shop.query("SELECT count(*) FROM dolt_log('main..f')")).containsExactly("1");
	}

	@Test
	void nameMeansTheSameInAReviewAndAMerge() throws SQLException {
		Shop shop = Shop.create(node);
		shop.commitOnBranch("UPDATE t SET a = 6 WHERE id = 1");
		// an earlier release has allowed such names
		try (Connection registry = node.connectToRegistry()) {
			run(registry, "UPDATE branch SET name = 'head'", "INSERT INTO tag SELECT 'head', '"
					+ shop.versions().resolve("HEAD").hash() + "', '', '', '2026-01-01 00:00:00', ''");
		}
		assertThat(shop.query("SELECT to_a FROM dolt_diff('main', 'head', 't')")).containsExactly("6");
		shop.run("CALL dolt_merge('head')");
		assertThat(shop.rows()).containsExactly("1 6 one", "2 2 two");
	}

	@Test
	void softResetKeepsTheRows() throws SQLException {
		Shop shop = Shop.create(node, "CREATE TABLE other (id INTEGER PRIMARY KEY)");
		shop.commit("UPDATE t SET a = 5 WHERE id = 1");
		shop.commit("CREATE TABLE u AS SELECT 1 AS x");
		shop.commit("ALTER TABLE t RENAME COLUMN b TO c");
		shop.run("DELETE FROM t WHERE id = 2", "INSERT INTO other VALUES (1)", "CALL dolt_reset('--soft', 'HEAD~3')");
		assertThat(shop.versions().resolve("HEAD").message()).isEqualTo("first");
		assertThat(shop.query("SELECT id, a, c, x FROM t, u JOIN (SELECT count(*) FROM other)"))
			.containsExactly("1 5 one 1");
		assertThat(shop.query("SELECT * FROM dolt_status")).containsExactly("other f modified", "t t modified",
				"u t new table");
		shop.run("CALL dolt_commit('-m', 'all in one')");
		assertThat(shop.query("SELECT * FROM t AS OF 'HEAD~1' ORDER BY id")).containsExactly("1 1 one", "2 2 two");
		assertThat(shop.query("SELECT * FROM t AS OF 'HEAD'")).containsExactly("1 5 one");
	}

}
