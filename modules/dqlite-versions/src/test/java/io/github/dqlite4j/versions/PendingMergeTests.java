package io.github.dqlite4j.versions;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Iterator;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for open conflicts and merges that have no commit yet.
 */
@Tag("slow")
class PendingMergeTests {

	private static final Author MAX = new Author("Max", "");

	@RegisterExtension
	static final TestNode node = new TestNode();

	private static Shop withConflict(String ours, String theirs) throws SQLException {
		Shop shop = Shop.create(node);
		shop.commit(ours);
		shop.commitOnBranch(theirs);
		shop.assertRefused("CALL dolt_merge('f')", "both sides have changed 1 row");
		return shop;
	}

	@Test
	void conflictIsResolvedAsInDolt() throws SQLException {
		Shop shop = withConflict("UPDATE t SET a = 5 WHERE id = 1", "UPDATE t SET a = 6, b = 'f'");
		assertThat(query(node.connect(""), "SELECT * FROM dolt_status")).containsExactly("t f conflict");
		shop.run("UPDATE t SET a = 7 WHERE id = 1");
		shop.assertRefused("CALL dolt_commit('-am', 'x')", "has open conflicts in t");
		shop.assertRefused("UPDATE dolt_conflicts_t SET their_a = 0", "only the columns our_");
		shop.assertRefused("UPDATE dolt_conflicts_t SET base_a = 0", "only the columns our_");
		shop.assertRefused("INSERT INTO dolt_conflicts_t (our_id) VALUES (2)", "only the columns our_");
		shop.run("DELETE FROM dolt_conflicts_t");
		assertThat(shop.query("SELECT * FROM dolt_conflicts")).isEmpty();
		assertThat(shop.query("SELECT is_merging, unmerged_tables FROM dolt_merge_status")).containsExactly("t null");
		shop.run("CALL dolt_commit('-am', 'x')");
		assertThat(shop.rows()).containsExactly("1 7 f", "2 6 f");
		assertThat(shop.versions().resolve("HEAD").message()).isEqualTo("x");
		assertThat(shop.versions().resolve("HEAD^2")).isEqualTo(shop.versions().resolve("f"));
		assertThat(shop.query("SELECT is_merging FROM dolt_merge_status")).containsExactly("f");
		assertThat(shop.query("SELECT status FROM dolt_status")).isEmpty();
	}

	@Test
	void rowOfTheTableIsTheResolutionWhateverItIs() throws SQLException {
		String change = "UPDATE t SET a = 5 WHERE id = 1";
		String other = "UPDATE t SET a = 6 WHERE id = 1";
		String delete = "DELETE FROM t WHERE id = 1";
		String restore = "INSERT OR REPLACE INTO t VALUES (1, 1, 'one')";
		List<List<String>> cases = List.of(List.of(change, other, restore), List.of(change, other, delete),
				List.of(change, other, other), List.of(change, delete, restore), List.of(delete, other, restore),
				List.of("INSERT INTO t VALUES (3, 3, 'x')", "INSERT INTO t VALUES (3, 4, 'x')",
						"DELETE FROM t WHERE id = 3"));
		Iterator<List<String>> each = cases.iterator();
		node.repeat(cases.size(), (random) -> {
			List<String> steps = each.hasNext() ? each.next() : cases.get(0);
			Shop shop = withConflict(steps.get(0), steps.get(1));
			shop.run(steps.get(2), "DELETE FROM dolt_conflicts_t");
			List<String> rows = shop.rows();
			shop.run("CALL dolt_commit('-am', 'x')");
			assertThat(shop.rows()).as(steps.toString()).isEqualTo(rows);
			assertThat(shop.versions().resolve("HEAD").parents()).hasSize(2);
		});
	}

	@Test
	void resolutionDoesNotCoverLaterChangesOfTheOtherBranch() throws SQLException {
		Shop shop = withConflict("UPDATE t SET a = 5 WHERE id = 1", "UPDATE t SET a = 6 WHERE id = 1");
		shop.main().setAutoCommit(false);
		shop.run("UPDATE t SET a = 1 WHERE id = 1", "DELETE FROM dolt_conflicts_t");
		Savepoint resolved = shop.main().setSavepoint();
		shop.assertRefused("CALL dolt_commit('-am', 'x')", "Commit the transaction");
		shop.main().rollback(resolved);
		shop.main().setAutoCommit(true);
		shop.commitOnBranch("UPDATE t SET a = 8 WHERE id = 1");
		shop.assertRefused("CALL dolt_commit('-am', 'x')", "a row of t differs in [a]");
		assertThat(shop.query("SELECT our_a, their_a FROM dolt_conflicts_t")).containsExactly("1 8");
		assertThat(shop.versions().commit(MAX, "by the application")).isPresent();
		shop.run("CALL dolt_conflicts_resolve('--theirs', '.')", "CALL dolt_commit('-am', 'resolved')");
		assertThat(shop.rows()).containsExactly("1 8 one", "2 2 two");
		shop.assertRefused("CALL dolt_commit('-am', 'again')", "Nothing to commit");
	}

	@Test
	void conflictsOfTheLastReleaseAreCompletedByACommit() throws SQLException {
		Shop shop = withConflict("UPDATE t SET a = 5 WHERE id = 1", "UPDATE t SET a = 6");
		run(node.connect(""),
				SqlParser.asStored("DROP TABLE vc_merge; DROP TABLE vc_contested; DROP TRIGGER dolt_resolved_t"));
		shop.assertRefused("CALL dolt_commit('--allow-empty', '-m', 'x')", "has open conflicts in t");
		shop.run("DELETE FROM dolt_conflicts_t", "CALL dolt_commit('-am', 'x')");
		assertThat(shop.rows()).containsExactly("1 5 one", "2 6 two");
		assertThat(shop.query("SELECT * FROM dolt_status")).isEmpty();
	}

	@Test
	void optionsOfAMergeOutlastItsConflicts() throws SQLException {
		Shop shop = withConflict("UPDATE t SET a = 5 WHERE id = 1", "UPDATE t SET a = 6 WHERE id = 1");
		shop.run("CALL dolt_reset('--hard')");
		assertThat(shop.query("SELECT * FROM dolt_status")).isEmpty();
		shop.assertRefused("CALL dolt_merge('--squash', '-m', 'squashed', 'f')", "1 row");
		shop.run("CALL dolt_conflicts_resolve('--theirs', 't')");
		assertThat(shop.versions().resolve("HEAD").message()).isEqualTo("squashed");
		assertThat(shop.versions().resolve("HEAD").parents()).hasSize(1);
	}

	@Test
	void revertWithConflictsIsContinuedOrAborted() throws SQLException {
		Shop shop = Shop.create(node);
		shop.commit("UPDATE t SET a = a + 10");
		shop.commit("UPDATE t SET a = 20 WHERE id = 1");
		shop.commit("INSERT INTO t VALUES (3, 3, 'three')");
		List<String> rows = shop.rows();
		shop.assertRefused("CALL dolt_revert('HEAD', 'HEAD~2')", "Nothing was changed", "one commit at a time");
		assertThat(shop.rows()).isEqualTo(rows);
		assertThatExceptionOfType(MergeConflictException.class).isThrownBy(() -> shop.versions().revert(MAX, "HEAD~2"))
			.withMessageContaining("a row of t differs in [a]")
			.satisfies((ex) -> assertThat(ex.getMessage()).doesNotContainPattern("\\b20\\b"));
		assertThat(shop.query("SELECT * FROM dolt_status")).isEmpty();
		shop.assertRefused("CALL dolt_revert('HEAD~2')", "dolt_conflicts_");
		assertThat(shop.query("SELECT base_a, our_a, their_a FROM dolt_conflicts_t")).containsExactly("11 20 1");
		shop.assertRefused("CALL dolt_revert('--continue')", "open conflicts");
		shop.assertRefused("CALL dolt_cherry_pick('--abort')", "A revert is pending");
		shop.run("CALL dolt_revert('--abort')");
		assertThat(shop.query("SELECT * FROM dolt_status")).isEmpty();
		shop.assertRefused("CALL dolt_revert('HEAD~2')", "dolt_conflicts_");
		shop.run("UPDATE t SET a = 10 WHERE id = 1", "DELETE FROM dolt_conflicts_t", "CALL dolt_add('t')",
				"CALL dolt_revert('--continue')");
		assertThat(shop.query("SELECT a FROM t")).containsExactly("10", "2", "3");
		assertThat(shop.versions().resolve("HEAD").message()).isEqualTo("Revert \"UPDATE t SET a = a + 10\"");
	}

	@Test
	void failedRevertHoldsNothingUpUntilItIsBeingResolved() throws SQLException {
		Shop shop = Shop.create(node);
		shop.commit("UPDATE t SET a = a + 10");
		shop.commit("UPDATE t SET a = a + 10");
		shop.commitOnBranch("UPDATE t SET a = 6");
		shop.assertRefused("CALL dolt_revert('HEAD~1')", "dolt_conflicts_");
		shop.commit("INSERT INTO t VALUES (3, 3, 'three')");
		assertThat(shop.query("SELECT a FROM t AS OF 'HEAD' ORDER BY id")).containsExactly("21", "22", "3");
		shop.assertRefused("CALL dolt_cherry_pick('f')", "dolt_conflicts_");
		shop.commit("DELETE FROM t WHERE id = 3");
		assertThat(shop.query("SELECT their_a FROM dolt_conflicts_t")).containsExactly("6", "6");
		shop.run("DELETE FROM dolt_conflicts_t WHERE our_id = 1");
		shop.assertRefused("CALL dolt_commit('-am', 'x')", "has open conflicts in t");
		shop.assertRefused("CALL dolt_merge('f')", "are not resolved yet");
	}

	@Test
	void cherryPickWithConflictsKeepsItsAuthor() throws SQLException {
		Shop shop = Shop.create(node);
		shop.commit("UPDATE t SET a = 5 WHERE id = 1");
		shop.commitOnBranch("UPDATE t SET a = 6");
		shop.assertRefused("CALL dolt_cherry_pick('f')", "the cherry-pick of");
		assertThat(shop.query("SELECT table_name, status FROM dolt_status")).containsExactly("t conflict");
		shop.run("CALL dolt_conflicts_resolve('--theirs', 't')", "CALL dolt_cherry_pick('--continue')");
		assertThat(shop.query("SELECT committer, message FROM dolt_log LIMIT 1"))
			.containsExactly("Ann UPDATE t SET a = 6");
		assertThat(shop.query("SELECT a FROM t")).containsExactly("6", "6");
		shop.versions().revert(MAX, "HEAD~1", ConflictResolver.THEIRS);
		assertThat(shop.query("SELECT a FROM t")).containsExactly("1", "6");
	}

	@Test
	void mergeWithoutACommitIsCommittedOrAborted() throws SQLException {
		Shop shop = Shop.create(node);
		run(shop.f(), "CREATE TABLE u (id INTEGER PRIMARY KEY)", "INSERT INTO u VALUES (1)",
				"ALTER TABLE t ADD COLUMN c TEXT");
		shop.commitOnBranch("UPDATE t SET a = 6");
		String merge = "CALL dolt_merge('f', '--no-ff', '--no-commit')";
		shop.run(merge);
		assertThat(shop.query("SELECT * FROM dolt_status")).containsExactly("t t modified", "u t new table");
		shop.assertRefused(merge, "not committed yet");
		shop.run("CALL dolt_merge('--abort')");
		assertThat(shop.rows()).containsExactly("1 1 one", "2 2 two");
		assertThat(shop.query("SELECT * FROM dolt_status")).isEmpty();
		shop.run(merge, "INSERT INTO t VALUES (3, 3, 'customer', NULL)");
		shop.assertRefused("CALL dolt_merge('--abort')", "have been changed");
		shop.run("CALL dolt_commit('-m', 'merged')");
		assertThat(shop.query("SELECT a FROM t AS OF 'HEAD' ORDER BY id")).containsExactly("6", "6", "3");
		assertThat(shop.versions().resolve("HEAD^2")).isEqualTo(shop.versions().resolve("f"));
		assertThat(shop.query("SELECT * FROM dolt_status")).isEmpty();
	}

}
