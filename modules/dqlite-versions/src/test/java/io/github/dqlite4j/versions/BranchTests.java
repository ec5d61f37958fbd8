package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for branches that are merged several times, deleted or changed by single commits.
 */
@Tag("slow")
class BranchTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection main;

	private Connection branch;

	@BeforeEach
	void createBranch() throws SQLException {
		this.main = node.connectWithPeople();
		run(this.main, "CREATE TABLE line (text TEXT)", "CALL dolt_commit('-Am', 'begin')",
				"CALL dolt_branch('branch0')");
		this.branch = node.connect("?branch=branch0");
	}

	@Test
	void branchesAreReadWithoutTheirWriteLockInEveryTransactionMode() throws SQLException {
		this.branch.setAutoCommit(false);
		run(this.branch, "INSERT INTO line VALUES ('open')");
		Connection immediate = node.connect("?versions=true&transactionMode=immediate&busyTimeout=0");
		assertThat(query(immediate, "SELECT name FROM dolt_branches")).containsExactlyInAnyOrder("main", "branch0");
	}

	@Test
	void branchesCanMergeEachOtherAgainAndAgain() throws SQLException {
		for (int i = 0; i < 3; i++) {
			run(this.main, "UPDATE person SET name = 'name" + i + "'", "INSERT INTO line VALUES ('main" + i + "')",
					"CALL dolt_commit('-am', 'name')", "CALL dolt_branch('main" + i + "')");
			run(this.branch, "UPDATE person SET mail = id || 'mail" + i + "'",
					"INSERT INTO line VALUES ('branch" + i + "')", "CALL dolt_commit('-am', 'mail')",
					"CALL dolt_branch('other" + i + "', 'branch0')", "CALL dolt_merge('main" + i + "')");
			run(this.main, "CALL dolt_merge('other" + i + "')",
					"CALL dolt_branch('-D', 'main" + i + "', 'other" + i + "')",
					"CALL dolt_gc('2100-01-01T00:00:00Z')");
			run(this.branch, "CALL dolt_gc('2100-01-01T00:00:00Z')");
		}
		run(this.main, "CALL dolt_merge('branch0')");
		assertThat(query(this.main, "SELECT mail, name FROM person WHERE id = 1")).containsExactly("1mail2 name2");
		assertThat(query(this.main, "SELECT text FROM line ORDER BY text")).containsExactly("branch0", "branch1",
				"branch2", "main0", "main1", "main2");
	}

	@Test
	void featuresCanBeMergedIntoTwoBranchesAndDeleted() throws SQLException {
		for (String name : List.of("develop", "feature1", "feature2")) {
			run(this.main, "CALL dolt_branch('" + name + "')");
		}
		Connection develop = node.connect("?branch=develop");
		for (String name : List.of("feature1", "feature2")) {
			run(node.connect("?branch=" + name), "INSERT INTO line VALUES ('" + name + "')",
					"CREATE TABLE " + name + " (id INTEGER PRIMARY KEY)",
					"INSERT INTO person (id, name) VALUES (" + name.substring(7) + "0, 'new')",
					"CALL dolt_commit('-Am', '" + name + "')");
			run(this.main, "CALL dolt_merge('" + name + "', '--no-ff')");
			run(develop, "CALL dolt_merge('" + name + "', '--no-ff')", "CALL dolt_branch('-d', '" + name + "')");
		}
		run(develop, "UPDATE person SET name = 'changed' WHERE id = 10", "DELETE FROM person WHERE id = 20",
				"DROP TABLE feature1", "CALL dolt_commit('-Am', 'changed')");
		run(this.main, "CALL dolt_merge('develop')");
		assertThat(query(this.main, "SELECT text FROM line ORDER BY text")).containsExactly("feature1", "feature2");
		assertThat(query(this.main, "SELECT name FROM person WHERE id >= 10")).containsExactly("changed");
		assertThat(query(this.main, "SELECT name FROM sqlite_schema WHERE name GLOB 'feature*'"))
			.containsExactly("feature2");
	}

	@Test
	void squashedMergeIsOneCommit() throws SQLException {
		run(this.branch, "UPDATE person SET name = 'Zoe' WHERE id = 1", "CALL dolt_commit('-am', 'first')",
				"UPDATE person SET name = 'Bo' WHERE id = 2", "CALL dolt_commit('-am', 'second')");
		run(this.main, "CALL dolt_merge('branch0', '--squash', '-m', 'both')");
		assertThat(query(this.main, "SELECT message FROM dolt_log")).containsExactly("both", "begin",
				"Initialize data repository");
		assertThat(query(this.main, "SELECT name FROM person")).containsExactly("Zoe", "Bo", "Cy");
	}

	@Test
	void mergeCanHaveThreeMergeBases() throws SQLException {
		run(this.main, "CALL dolt_branch('develop')");
		List<String> features = List.of("feature1", "feature2", "feature3");
		for (String name : features) {
			run(this.main, "CALL dolt_branch('" + name + "')", "INSERT INTO line VALUES ('after " + name + "')",
					"CALL dolt_commit('-am', 'line')");
			run(node.connect("?branch=" + name), "INSERT INTO line VALUES ('" + name + "')",
					"CALL dolt_commit('-am', 'line')");
		}
		Connection develop = node.connect("?branch=develop");
		for (String name : features) {
			run(this.main, "CALL dolt_merge('" + name + "', '--no-ff')");
			run(develop, "CALL dolt_merge('" + name + "', '--no-ff')");
		}
		run(this.main, "CALL dolt_merge('develop')");
		assertThat(query(this.main, "SELECT text FROM line ORDER BY text")).containsExactly("after feature1",
				"after feature2", "after feature3", "feature1", "feature2", "feature3");
	}

	@Test
	void mergeWorksAfterAnIntermediateBranchWasDeleted() throws SQLException {
		run(this.branch, "UPDATE person SET name = 'Adele' WHERE id = 1", "CALL dolt_commit('-am', 'first')",
				"CALL dolt_branch('second')");
		Connection second = node.connect("?branch=second");
		run(second, "UPDATE person SET name = 'Bo' WHERE id = 2", "CALL dolt_commit('-am', 'second')");
		this.branch.close();
		run(this.main, "UPDATE person SET name = 'Cyd' WHERE id = 3", "CALL dolt_commit('-am', 'third')",
				"CALL dolt_branch('-D', 'branch0')", "CALL dolt_merge('second')");
		assertThat(query(this.main, "SELECT name FROM person ORDER BY id")).containsExactly("Adele", "Bo", "Cyd");
	}

	@Test
	void branchWithChangesIsOnlyDeletedByForce() throws SQLException {
		String delete = "CALL dolt_branch('-d', 'branch0')";
		for (String change : new String[] { "UPDATE person SET name = 'x'", "CALL dolt_commit('-am', 'x')" }) {
			run(this.branch, change);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(this.main, delete))
				.withMessageContaining("The branch 'branch0' has changes that are not committed or not merged");
		}
		run(this.main, "CALL dolt_merge('branch0')", delete);
		assertThat(query(this.main, "SELECT name FROM dolt_branches")).containsExactly("main");
	}

	@Test
	void commitIsCherryPickedAndReverted() throws SQLException {
		run(this.branch, "UPDATE person SET name = 'Adele' WHERE id = 1", "CALL dolt_commit('-am', 'first')",
				"UPDATE person SET name = 'Bo' WHERE id = 2", "CALL dolt_commit('-am', 'second')");
		run(this.main, "CALL dolt_cherry_pick('branch0')");
		assertThat(query(this.main, "SELECT name FROM person ORDER BY id")).containsExactly("Ada", "Bo", "Cy");
		run(this.branch, "CALL dolt_revert('HEAD~1')");
		assertThat(query(this.branch, "SELECT name FROM person ORDER BY id")).containsExactly("Ada", "Bo", "Cy");
		assertThat(query(this.branch, "SELECT message FROM dolt_log LIMIT 1")).containsExactly("Revert \"first\"");
		run(this.branch, "UPDATE person SET name = 'Bea' WHERE id = 2");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(this.branch, "CALL dolt_revert('HEAD~1')"))
			.withMessageContainingAll("1 row(s) have other values now", "differs in [name]",
					"Correct the rows yourself");
		assertThat(query(this.branch, "SELECT status FROM dolt_status")).containsExactlyInAnyOrder("conflict",
				"modified");
	}

	@Test
	void instantMeansWhatTheBranchContainedThen() throws SQLException {
		run(this.main, "CALL dolt_commit('--allow-empty', '-m', 'x', '--date', '2020-01-01T00:00:00Z')");
		run(this.branch, "UPDATE person SET name = 'Zoe' WHERE id = 1",
				"CALL dolt_commit('-am', 'name', '--date', '2021-01-01T00:00:00Z')",
				"CALL dolt_commit('--allow-empty', '-m', 'x', '--date', '2021-01-01T00:00:00Z')");
		run(this.main, "CALL dolt_merge('branch0')", "CALL dolt_branch('-D', 'branch0')");
		String past = "SELECT name FROM person AS OF '2022-01-01T00:00:00Z' WHERE id = 1";
		assertThat(query(this.main, past)).containsExactly("Ada");
		run(this.main, "CALL dolt_gc('2022-01-01T00:00:00Z')");
		assertThat(query(this.main, past)).containsExactly("Ada");
	}

	@Test
	void changesOfAFastForwardWereNotThereBefore() throws SQLException {
		run(this.branch, "UPDATE person SET name = 'Zoe' WHERE id = 1", "CALL dolt_commit('-am', 'name')");
		Instant before = Instant.now();
		run(this.main, "CALL dolt_merge('branch0')");
		String query = "SELECT name FROM person AS OF '%s' WHERE id = 1";
		assertThat(query(this.main, query.formatted(before))).containsExactly("Ada");
		assertThat(query(this.main, query.formatted(Instant.now()))).containsExactly("Zoe");
	}

}
