package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for versions together with other features of the driver.
 */
@Tag("slow")
class FeatureTests {

	private static final String COMMIT = "CALL dolt_commit('-Am', 'work')";

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection main;

	@BeforeEach
	void connect() throws SQLException {
		this.main = node.connect("?versions=true");
	}

	private Connection branchAfter(String... statements) throws SQLException {
		run(this.main, statements);
		run(this.main, COMMIT, "CALL dolt_branch('f')");
		return node.connect("?branch=f");
	}

	@ParameterizedTest
	@ValueSource(strings = { "SERIAL", "INTEGER" })
	void insertsInsideWithUseTheIdsOfTheBranch(String key) throws SQLException {
		String create = key.equals("INTEGER") ? "/* verbatim */ CREATE TABLE" : "CREATE TABLE";
		Connection branch = branchAfter(create + " sale (id " + key + " PRIMARY KEY, name TEXT)",
				create + " line (id " + key + " PRIMARY KEY, sale INT REFERENCES sale, n INT NOT NULL)");
		String both = "WITH s AS (INSERT INTO sale (name) VALUES (?) RETURNING id) INSERT INTO line (sale, n) SELECT id, ? FROM s RETURNING n";
		for (Connection connection : List.of(branch, this.main)) {
			try (PreparedStatement insert = connection.prepareStatement(both)) {
				insert.setString(1, connection.unwrap(Versions.class).branch());
				insert.setObject(2, null);
				assertThatThrownBy(insert::executeQuery).hasMessageContaining("NOT NULL");
				insert.setInt(2, 7);
				assertThat(insert.executeQuery().next()).isTrue();
			}
			run(connection, COMMIT);
		}
		run(this.main, "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT name, n FROM sale LEFT JOIN line ON sale = sale.id ORDER BY 1"))
			.containsExactly("f 7", "main 7");
		assertThatThrownBy(() -> run(branch,
				"WITH s AS (INSERT INTO sale SELECT * FROM sale AS OF 'main' RETURNING id) SELECT * FROM s"))
			.hasMessageContaining("separate statements");
	}

	@ParameterizedTest
	@ValueSource(strings = { "INSERT INTO t (a) VALUES (1)", "INSERT INTO t (a) SELECT 1",
			"WITH n AS (INSERT INTO t (a) VALUES (1) RETURNING id) SELECT * FROM n" })
	void firstIdOfABranchStepsAsideForAnInnerTransaction(String insert) throws SQLException {
		Connection outer = branchAfter("CREATE TABLE t (id SERIAL PRIMARY KEY, a INT)",
				"CREATE TABLE audit (id SERIAL PRIMARY KEY, a INT)");
		Connection inner = node.connect("?branch=f");
		outer.setAutoCommit(false);
		run(outer, insert);
		run(inner, "INSERT INTO audit (a) VALUES (2)");
		outer.commit();
		run(inner, COMMIT);
		run(this.main, insert, COMMIT, "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT a FROM t UNION ALL SELECT a FROM audit")).containsExactly("1", "1", "2");
	}

	@Test
	void idsThatWereRolledBackStayOutOfOtherRanges() throws SQLException {
		Connection branch = branchAfter("CREATE TABLE t (id SERIAL PRIMARY KEY)");
		this.main.setAutoCommit(false);
		run(this.main, "INSERT INTO t VALUES (500000)");
		long lost = nextId(this.main);
		this.main.rollback();
		this.main.setAutoCommit(true);
		long first = nextId(branch);
		assertThat(first).isGreaterThan(lost);

		branch.setAutoCommit(false);
		run(branch, "/* verbatim */ UPDATE sqlite_sequence SET seq = seq + 99999 WHERE name = 't'");
		branch.rollback();
		assertThat(nextId(this.main)).isEqualTo(first + 100_000);
		assertThat(nextId(branch)).isGreaterThan(first + 100_000);
	}

	private static long nextId(Connection connection) throws SQLException {
		return Long.parseLong(query(connection, "INSERT INTO t DEFAULT VALUES RETURNING id").get(0));
	}

	@Test
	void enumsAndArraysOfABranchAreMergedAndUndone() throws SQLException {
		Connection branch = branchAfter("CREATE TABLE t (id INT PRIMARY KEY, tags TEXT[])",
				"INSERT INTO t VALUES (1, '{a}')");
		run(branch, "CREATE TYPE mood AS ENUM ('sad', 'ok')", "ALTER TABLE t ADD m mood DEFAULT 'sad'",
				"UPDATE t SET m = 'ok'", COMMIT);
		run(this.main, "CREATE TYPE size AS ENUM ('s', 'l')", "UPDATE t SET tags = array_append(tags, 'b')",
				"INSERT INTO t VALUES (2, '{}')", COMMIT, "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT * FROM t ORDER BY m")).containsExactly("2 {} sad", "1 {a,b} ok");
		run(this.main, "CREATE TABLE u (m mood, s size)", "ALTER TYPE mood ADD VALUE 'happy'",
				"UPDATE t SET m = 'happy'", COMMIT, "CALL dolt_reset('--hard', 'HEAD~2')",
				"CREATE TYPE mood AS ENUM ('new')");
		assertThat(query(this.main, "SELECT * FROM t ORDER BY id")).containsExactly("1 {a,b}", "2 {}");
	}

	@Test
	void sequencesNeverRepeatAValue() throws SQLException {
		String insert = "INSERT INTO t (a) VALUES (nextval('later'))";
		Connection branch = branchAfter("CREATE SEQUENCE s",
				"CREATE TABLE t (id BIGINT PRIMARY KEY DEFAULT nextval('s'), a INT UNIQUE)");
		run(branch, "CREATE SEQUENCE later START 50", insert, COMMIT);
		run(this.main, "INSERT INTO t (a) VALUES (0)", COMMIT, "CALL dolt_merge('f')", insert,
				"CALL dolt_reset('--hard')", insert);
		assertThat(query(this.main, "SELECT count(*) FROM t WHERE id > 3 AND a > 51")).containsExactly("1");
		assertThat(query(this.main, "SELECT * FROM t ORDER BY id")).hasSize(3).startsWith("1 50", "2 0");
	}

	@Test
	void migrationWithASequenceCanBeRehearsedAndRepeated() throws SQLException {
		String[] migration = { "CREATE SEQUENCE s", "CREATE TABLE u (id BIGINT PRIMARY KEY DEFAULT nextval('s'))",
				COMMIT };
		Connection branch = branchAfter("CREATE TABLE t (id INT PRIMARY KEY)", "CREATE SEQUENCE old");
		run(branch, "DROP SEQUENCE old");
		run(this.main, "SELECT nextval('old')");
		run(branch, migration);
		run(this.main, migration);
		run(this.main, "CALL dolt_revert('HEAD')");
		run(this.main, migration);
	}

	@Test
	void tablesKeepTheirSchemas() throws SQLException {
		Connection branch = branchAfter("CREATE SCHEMA stock",
				"CREATE TABLE stock.item (id SERIAL PRIMARY KEY, name TEXT)",
				"INSERT INTO stock.item (name) VALUES ('tea')");
		run(branch, "CREATE SCHEMA sales", "CREATE TABLE sales.line (id INT PRIMARY KEY)",
				"INSERT INTO stock.item (name) VALUES ('rum')", COMMIT);
		run(this.main, "CALL dolt_tag('v1')", "CALL dolt_merge('f')", "INSERT INTO sales.line VALUES (1)");
		assertThatThrownBy(() -> run(this.main, "SELECT * FROM stock.line")).hasMessageContaining("sales");
		assertThat(query(this.main, "SELECT name FROM stock.item AS OF 'v1'")).containsExactly("tea");
		assertThat(query(node.connect("?at=v1"), "SELECT name FROM stock.item")).containsExactly("tea");
		run(this.main, "SET search_path = stock");
		assertThat(query(this.main, "SELECT name FROM item AS OF 'v1'")).containsExactly("tea");
		assertThat(query(this.main, "SELECT to_name FROM dolt_diff('v1', 'HEAD', 'item')")).containsExactly("rum");
		assertThat(query(this.main, "SELECT DISTINCT name FROM dolt_history_item JOIN dolt_log USING (commit_hash)"))
			.hasSize(2);
		run(this.main, "CREATE TABLE shelf (id INT PRIMARY KEY)", COMMIT, "RESET search_path",
				"DROP SCHEMA sales CASCADE", COMMIT);
		assertThat(query(this.main, "SELECT * FROM dolt_status")).isEmpty();
		assertThat(query(this.main, "SELECT id FROM line AS OF 'HEAD~1'")).containsExactly("1");
		run(this.main, "CALL dolt_revert('HEAD')");
		assertThat(query(this.main, "SELECT id FROM sales.line")).containsExactly("1");
	}

}
