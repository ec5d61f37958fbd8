package io.github.dqlite4j.transaction;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Tests that a statement that changes nothing neither takes the whole lock, nor counts as
 * work that an error would lose.
 */
@Tag("slow")
class WritesWithoutEffectTests {

	/** The first run creates the objects. */
	private static final List<String> REPEATABLE = List.of("CREATE EXTENSION IF NOT EXISTS pgcrypto",
			"CREATE SCHEMA IF NOT EXISTS shop", "CREATE TABLE IF NOT EXISTS parent (id int PRIMARY KEY)",
			"CREATE TABLE IF NOT EXISTS child (id serial PRIMARY KEY, parent int REFERENCES parent, doc jsonb)",
			"CREATE TABLE IF NOT EXISTS shop.event (id uuid PRIMARY KEY, body text, made timestamptz)",
			"CREATE INDEX IF NOT EXISTS by_body ON shop.event USING hash (body)",
			"CREATE UNIQUE INDEX IF NOT EXISTS by_made ON shop.event (made)", "CREATE SEQUENCE IF NOT EXISTS counter",
			"CREATE VIEW IF NOT EXISTS parents AS SELECT id FROM parent",
			"CREATE TRIGGER IF NOT EXISTS noted AFTER DELETE ON parent BEGIN SELECT 1; END",
			"ALTER TABLE child ADD COLUMN IF NOT EXISTS note text", "ALTER TABLE child DROP COLUMN IF EXISTS missing",
			"ALTER TABLE child DROP CONSTRAINT IF EXISTS missing", "ALTER TABLE IF EXISTS missing ADD note text",
			"DROP TABLE IF EXISTS missing", "DROP INDEX IF EXISTS missing", "DROP TRIGGER IF EXISTS missing ON child",
			"DROP SEQUENCE IF EXISTS missing", "DROP TYPE IF EXISTS missing", "DROP FUNCTION IF EXISTS missing",
			"CREATE TABLE IF NOT EXISTS parent (id int); CREATE INDEX IF NOT EXISTS by_parent ON child (parent)");

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	@BeforeAll
	static void createObjects() throws SQLException {
		url = "jdbc:dqlite://" + nodes.single().address() + "/idle";
		execute(url, REPEATABLE.toArray(String[]::new));
		execute(url, "CREATE TABLE other (id int PRIMARY KEY)", "INSERT INTO parent VALUES (1)");
	}

	@ParameterizedTest
	@FieldSource("REPEATABLE")
	void definitionWithoutEffectWaitsForNoWriter(String sql) throws SQLException {
		assumeFalse(InProcessNode.isDevelopment(), "the development node has one lock");
		try (Connection writer = openWriter(); Connection starting = impatient()) {
			List<String> before = rows(starting, "PRAGMA schema_version");
			execute(starting, sql);
			starting.setAutoCommit(false);
			execute(starting, sql);
			execute(writer, "INSERT INTO other VALUES (2)");
			starting.commit();
			assertThat(rows(starting, "PRAGMA schema_version")).isEqualTo(before);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "CREATE TABLE IF NOT EXISTS fresh (id int)", "DROP INDEX IF EXISTS by_parent",
			"CREATE OR REPLACE VIEW parents AS SELECT 1", "ALTER TABLE child ADD IF NOT EXISTS fresh int",
			"ALTER TABLE child DROP CONSTRAINT IF EXISTS child_parent_fkey" })
	void definitionWithAnEffectStillWaits(String sql) throws SQLException {
		try (Connection writer = openWriter(); Connection starting = impatient()) {
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(starting, sql))
				.extracting(SQLException::getSQLState)
				.isEqualTo("40001");
			writer.rollback();
		}
	}

	@Test
	void batchThatHasOnlyFailedCommitsQuietly() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			failBatch(connection, 7, 8);
			connection.commit();
			assertThat(rows(connection, "SELECT * FROM child")).isEmpty();
		}
	}

	@Test
	void batchThatHasChangedARowDoesNotCommit() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			failBatch(connection, 1, 8);
			assertThatExceptionOfType(SQLException.class).isThrownBy(connection::commit)
				.extracting(SQLException::getSQLState)
				.isEqualTo("25P02");
			assertThat(rows(connection, "SELECT * FROM child")).isEmpty();
		}
	}

	private static void failBatch(Connection connection, int... parents) throws SQLException {
		connection.setAutoCommit(false);
		try (PreparedStatement insert = connection.prepareStatement("INSERT INTO child (parent) VALUES (?)")) {
			for (int parent : parents) {
				insert.setInt(1, parent);
				insert.addBatch();
			}
			assertThatExceptionOfType(BatchUpdateException.class).isThrownBy(insert::executeBatch);
		}
	}

	private static Connection openWriter() throws SQLException {
		Connection writer = DriverManager.getConnection(url);
		writer.setAutoCommit(false);
		execute(writer, "INSERT INTO other VALUES (1)");
		return writer;
	}

	/**
	 * Shares nothing with the writer, like a connection of another process.
	 */
	private static Connection impatient() throws SQLException {
		return DriverManager.getConnection(url + "?applicationName=starting&busyTimeout=200ms");
	}

}
