package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Branches and merges keep what a key has declared, and still write their IDs.
 */
@Tag("slow")
class DeclaredKeyTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection main;

	private Connection branchAfter(String definition) throws SQLException {
		this.main = node.connect();
		run(this.main, definition, "CALL dolt_commit('-Am', 'begin')", "CALL dolt_branch('f')");
		return node.connect("?branch=f");
	}

	@Test
	void aMergeWritesTheIdsOfAlways() throws SQLException {
		Connection branch = branchAfter("CREATE TABLE t (id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, a TEXT)");
		run(branch, "INSERT INTO t (a) VALUES ('theirs')", "CALL dolt_commit('-am', 'theirs')");
		run(this.main, "INSERT INTO t (a) VALUES ('ours')", "CALL dolt_commit('-am', 'ours')", "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT id FROM t WHERE a = 'theirs'"))
			.isEqualTo(query(branch, "SELECT id FROM t"));
		run(this.main, "DROP TABLE t", "CALL dolt_reset('--hard')");
		assertThat(query(this.main, "SELECT count(*) FROM t")).containsExactly("2");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(this.main, "INSERT INTO t VALUES (7, 'x')"))
			.withMessageContaining("GENERATED ALWAYS");
	}

	@Test
	void aSmallKeyGetsNoRangeBeyondItsEnd() throws SQLException {
		Connection branch = branchAfter("CREATE TABLE t (id SMALLSERIAL PRIMARY KEY, a TEXT)");
		run(branch, "INSERT INTO t (a) VALUES ('theirs')", "CALL dolt_commit('-am', 'theirs')");
		run(this.main, "CALL dolt_merge('f')", "INSERT INTO t (a) VALUES ('ours')");
		assertThat(query(this.main, "SELECT a FROM t ORDER BY id")).containsExactly("theirs", "ours");
	}

	@Test
	void aKeyFromASequenceGetsNoCounterAndKeepsItsWidth() throws SQLException {
		Connection branch = branchAfter(
				"CREATE SEQUENCE s START 5000000000; CREATE TABLE t (id BIGINT PRIMARY KEY DEFAULT nextval('s'), a TEXT)");
		run(branch, "INSERT INTO t (a) VALUES ('theirs')", "CALL dolt_commit('-am', 'theirs')");
		run(this.main, "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT id + 1 FROM dolt_history_t")).containsExactly("5000000001");
		assertThat(query(this.main, "SELECT name FROM sqlite_schema WHERE name = 't' AND sql LIKE '%AUTOINCREMENT%'"))
			.isEmpty();
	}

	@Test
	void aMergeWidensTheKey() throws SQLException {
		Connection branch = branchAfter("CREATE TABLE t (id SERIAL PRIMARY KEY, a TEXT)");
		run(branch, "ALTER TABLE t ALTER id TYPE BIGINT", "INSERT INTO t VALUES (5000000000, 'theirs')",
				"CALL dolt_commit('-am', 'theirs')");
		run(this.main, "INSERT INTO t VALUES (1, 'ours')", "CALL dolt_commit('-am', 'ours')", "CALL dolt_merge('f')",
				"INSERT INTO t (a) VALUES ('next')");
		assertThat(query(this.main, "SELECT a FROM t ORDER BY id")).containsExactly("ours", "theirs", "next");
	}

}
