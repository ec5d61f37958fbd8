package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a connection without {@code versions=true} can't destroy or falsify a
 * history.
 */
class ClientWithoutVersionsTests {

	private static final String SCHEMA = "SELECT name, sql FROM sqlite_schema ORDER BY name";

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection versioned;

	private Connection plain;

	@BeforeEach
	void tagTwoItems() throws SQLException {
		this.versioned = node.connect();
		this.plain = node.connect("");
		run(this.versioned, "INSERT INTO dolt_ignore VALUES ('shelf', 1)", "CREATE SCHEMA shop",
				"CREATE TYPE shop.mood AS ENUM ('sad', 'glad')", "CREATE TABLE shelf (id INT PRIMARY KEY)",
				"INSERT INTO shelf VALUES (1)", """
						CREATE TABLE shop.item (id INT PRIMARY KEY, name TEXT, code INT UNIQUE, feeling shop.mood,
						place INT REFERENCES shelf ON DELETE CASCADE)""",
				"INSERT INTO item VALUES (1, 'pen', 1, 'sad', 1), (2, 'ink', 2, 'glad', 1)",
				"CALL dolt_commit('-Am', 'items')", "CALL dolt_tag('v1')");
	}

	@ParameterizedTest
	@ValueSource(strings = { "DROP TABLE item", "DROP TABLE IF EXISTS shop.item CASCADE", "DROP TABLE shelf, item",
			"DROP SCHEMA shop CASCADE", "DROP TYPE mood CASCADE", "ALTER TYPE mood RENAME VALUE 'sad' TO 'low'",
			"DO $$ BEGIN DROP TABLE item CASCADE; END $$", "ALTER TABLE item DROP COLUMN name CASCADE",
			"ALTER TABLE IF EXISTS ONLY item ADD extra INT, DROP name", "ALTER TABLE item ALTER name TYPE INT USING 0",
			"ALTER TABLE item DROP CONSTRAINT item_pkey", "ALTER TABLE item ADD UNIQUE (name)",
			"ALTER TABLE item ADD extra INT UNIQUE", "CREATE UNIQUE INDEX ON item (name)",
			"CREATE TRIGGER stamp AFTER INSERT ON item BEGIN UPDATE item SET name = 'x' WHERE id = new.id; END",
			"DROP VIEW dolt_history_item", "DROP TABLE vc_commit CASCADE", "ALTER TABLE vc_point RENAME TO points",
			"/* verbatim */ DROP TABLE item", "/* verbatim */ DROP TABLE main.[ITEM]",
			"/* verbatim */ DROP TABLE 'item'", "/* verbatim */ CREATE TABLE copy (id); DROP TABLE item" })
	void changeThatTheHistoryWouldMissIsRefused(String sql) throws SQLException {
		List<String> before = query(this.plain, SCHEMA);
		assertRefused(() -> run(this.plain, sql));
		assertThat(query(this.plain, SCHEMA)).isEqualTo(before);
		assertTagHasItsRows();
	}

	@Test
	void batchesTransactionsAndVerbatimConnectionsAreRefusedToo() throws SQLException {
		Connection verbatim = node.connect("?verbatim=true");
		assertRefused(() -> run(verbatim, "DROP TABLE item"));
		try (Statement batch = verbatim.createStatement();
				PreparedStatement prepared = verbatim.prepareStatement("DROP TABLE item")) {
			batch.addBatch("DROP TABLE item");
			assertRefused(batch::executeBatch);
			prepared.addBatch();
			assertRefused(prepared::executeBatch);
		}
		verbatim.setAutoCommit(false);
		assertRefused(() -> run(verbatim, "DELETE FROM item WHERE id = 1", "CREATE TABLE copy (id); DROP TABLE item"));
		verbatim.rollback();
		assertTagHasItsRows();
	}

	@ParameterizedTest
	@ValueSource(strings = { "TRUNCATE item", "TRUNCATE shelf CASCADE", "/* verbatim */ DROP TABLE shelf",
			"DROP TABLE shelf CASCADE", "REPLACE INTO item VALUES (3, 'cap', 1, 'sad', 1)",
			"UPDATE OR REPLACE item SET code = 2 WHERE id = 1", "CREATE INDEX ON item (name)", "VACUUM",
			"ALTER TABLE item ADD price NUMERIC(9, 2) DEFAULT 1, ADD CHECK (id > 0); UPDATE item SET name = 'x'",
			"ALTER TABLE item RENAME name TO title; UPDATE item SET title = 'x'",
			"ALTER TABLE item RENAME TO product; DELETE FROM product", "ALTER TABLE shelf ADD item INT UNIQUE",
			"ALTER TABLE item OWNER TO shop", "ALTER TABLE item ADD IF NOT EXISTS code INT UNIQUE",
			"CREATE TEMP TABLE item (id INT); DROP TABLE item CASCADE", "ALTER TYPE mood ADD VALUE 'mad'",
			"ALTER TYPE mood RENAME TO humour", "CREATE TABLE draft (id INT); DROP TABLE draft" })
	void otherChangesKeepTheHistory(String sql) throws SQLException {
		run(this.plain, sql);
		run(this.versioned, "CALL dolt_commit('-Am', 'changed', '--allow-empty')");
		assertTagHasItsRows();
	}

	@Test
	void noConnectionDropsATriggerOfTheHistory() throws SQLException {
		String trigger = query(this.plain,
				"SELECT name FROM sqlite_schema WHERE name GLOB 'vc_*_u' AND tbl_name = 'item'")
			.get(0);
		for (Connection connection : List.of(this.plain, this.versioned, node.connect("?verbatim=true"))) {
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(connection, "DROP TRIGGER " + trigger))
				.withMessageContaining("dolt_rm('--cached', 'item')");
		}
		run(this.plain, "UPDATE item SET name = 'x'");
		assertTagHasItsRows();
	}

	@Test
	void vacuumDoesNotRenumberRowsWithoutAKey() throws SQLException {
		run(this.versioned, "CREATE TABLE note (line TEXT)", "CALL dolt_commit('-Am', 'notes')");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(this.plain, "VACUUM"))
			.withMessageContaining("VACUUM would mix up the history of [note]");
	}

	private static void assertRefused(ThrowingCallable work) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(work)
			.withMessageContaining("versions=true")
			.returns("55000", SQLException::getSQLState);
	}

	private void assertTagHasItsRows() throws SQLException {
		assertThat(query(this.versioned, "SELECT id, name, feeling FROM item AS OF 'v1' ORDER BY id"))
			.containsExactly("1 pen sad", "2 ink glad");
	}

}
