package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a transaction that steps aside in a database with versions.
 */
class NestedTransactionTests {

	private static final String CHANGES = "SELECT from_name, to_name FROM dolt_diff('HEAD~1', 'HEAD', 'person') "
			+ "ORDER BY to_name";

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection outer;

	private Connection inner;

	@BeforeEach
	void connect() throws SQLException {
		this.inner = node.connectWithPeople();
		run(this.inner, "CREATE TABLE log (text)", "INSERT INTO dolt_ignore VALUES ('log', 1)",
				"CALL dolt_commit('-Am', 'first')");
		this.outer = node.connect();
		this.outer.setAutoCommit(false);
	}

	/**
	 * With row locks, an inner transaction that needs a row of its outer one fails.
	 */
	private void useTheWholeLock() throws SQLException {
		this.inner = node.connect("?versions=true&rowLocks=false");
		this.outer = node.connect("?versions=true&rowLocks=false");
		this.outer.setAutoCommit(false);
	}

	@Test
	void versionThatTheInnerCommitsLacksTheChangesOfTheOuter() throws SQLException {
		useTheWholeLock();
		run(this.inner, "UPDATE person SET name = 'Ann' WHERE id = 1");
		run(this.outer, "UPDATE person SET name = 'Amy' WHERE id = 1",
				"INSERT INTO person (id, name) VALUES (4, 'Dan')");
		run(this.inner, "INSERT INTO person (id, name) VALUES (5, 'Eve')", "CALL dolt_commit('-am', 'inner')");
		assertThat(query(this.inner, CHANGES)).containsExactly("Ada Ann", "null Eve");
		this.outer.commit();
		run(this.inner, "CALL dolt_commit('-am', 'outer')");
		assertThat(query(this.inner, CHANGES)).containsExactly("Ann Amy", "null Dan");
	}

	@Test
	void versionThatTheOuterCommitsIsRepeated() throws SQLException {
		run(this.outer, "UPDATE person SET name = 'Amy' WHERE id = 1");
		String hash = query(this.outer, "CALL dolt_commit('-am', 'outer')").get(0);
		run(this.inner, "INSERT INTO log VALUES ('inner')");
		this.outer.commit();
		assertThat(query(this.inner, "SELECT dolt_hashof('HEAD')")).containsExactly(hash);
		assertThat(query(this.inner, CHANGES)).containsExactly("Ada Amy");
	}

	@Test
	void versionsThatBothCommitFailTheOuter() throws SQLException {
		useTheWholeLock();
		run(this.outer, "UPDATE person SET name = 'Amy' WHERE id = 1", "CALL dolt_commit('-am', 'outer')");
		run(this.inner, "UPDATE person SET name = 'Ben' WHERE id = 2", "CALL dolt_commit('-am', 'inner')");
		assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(this.outer::commit);
		assertThat(query(this.inner, CHANGES)).containsExactly("Bob Ben");
		assertThat(query(this.inner, "SELECT * FROM dolt_status")).isEmpty();
	}

}
