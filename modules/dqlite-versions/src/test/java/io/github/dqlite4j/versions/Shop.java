package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A committed table {@code t} of two rows, and a branch {@code f}.
 *
 * @param main a connection to the main branch
 * @param f a connection to the other one
 */
record Shop(Connection main, Connection f) {

	static Shop create(TestNode node, String... more) throws SQLException {
		Connection main = node.connect();
		TestNode.run(main, "CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, a INT, b TEXT)",
				"INSERT INTO t VALUES (1, 1, 'one'), (2, 2, 'two')");
		TestNode.run(main, more);
		TestNode.run(main, "CALL dolt_commit('-Am', 'first')", "CALL dolt_branch('f')");
		return new Shop(main, node.connect("?branch=f"));
	}

	Versions versions() throws SQLException {
		return this.main.unwrap(Versions.class);
	}

	void run(String... statements) throws SQLException {
		TestNode.run(this.main, statements);
	}

	List<String> query(String sql) throws SQLException {
		return TestNode.query(this.main, sql);
	}

	List<String> rows() throws SQLException {
		return query("SELECT * FROM t ORDER BY id");
	}

	/**
	 * Commit a statement on the main branch, with itself as the message.
	 */
	void commit(String sql) throws SQLException {
		run(sql, "CALL dolt_commit('-Am', '" + sql.replace("'", "''") + "')");
	}

	/**
	 * Commit a statement on the other branch as Ann.
	 */
	void commitOnBranch(String sql) throws SQLException {
		TestNode.run(this.f, sql, "CALL dolt_commit('-Am', '" + sql.replace("'", "''") + "', '--author', 'Ann')");
	}

	void assertRefused(String sql, String... messageParts) {
		assertThatExceptionOfType(SQLException.class).as(sql)
			.isThrownBy(() -> run(sql))
			.withMessageContainingAll(messageParts);
	}

}
