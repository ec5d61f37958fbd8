package io.github.dqlite4j.spring.internal.backup;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteConnection;

import io.github.dqlite4j.jdbc.internal.sqlite.SchemaFunctions;
import io.github.dqlite4j.protocol.DatabaseName;

import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link IntegrityCheck}.
 */
class IntegrityCheckTests {

	@TempDir
	private Path directory;

	@Test
	void rejectsADamagedBackup() throws Exception {
		Path file = this.directory.resolve("damaged.db");
		try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
				Statement statement = connection.createStatement()) {
			statement.execute("CREATE TABLE note (text TEXT)");
			statement.execute("CREATE INDEX note_text ON note (text)");
			statement.execute("INSERT INTO note VALUES ('a'), ('b')");
			statement.execute("PRAGMA writable_schema=1");
			statement.execute("UPDATE sqlite_schema SET sql='CREATE INDEX note_text ON note (text DESC)'"
					+ " WHERE name='note_text'");
		}
		assertThatIOException().isThrownBy(() -> new IntegrityCheck(null).complete(new DatabaseName("app"), file))
			.withMessageContaining("is damaged");
	}

	@Test
	void checksIndexesWithOurFunctionsAndCollations() throws Exception {
		Path file = this.directory.resolve("ours.db");
		try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
				Statement statement = connection.createStatement()) {
			SchemaFunctions.addTo(connection.unwrap(SQLiteConnection.class));
			statement.execute("CREATE TABLE note (text TEXT COLLATE dqlite_unicode UNIQUE)");
			statement.execute("CREATE INDEX note_lower ON note (dqlite_lower(text))");
			statement.execute("INSERT INTO note VALUES ('a'), ('B'), ('Émile'), ('z')");
			assertThatNoException().isThrownBy(() -> new IntegrityCheck(null).complete(new DatabaseName("app"), file));
			statement.execute("PRAGMA writable_schema=1");
			statement.execute("UPDATE sqlite_schema SET sql = replace(sql, 'dqlite_unicode', 'dqlite_decimal')");
		}
		assertThatIOException().isThrownBy(() -> new IntegrityCheck(null).complete(new DatabaseName("app"), file))
			.withMessageContaining("is damaged");
	}

	@Test
	void keepsABackupWithRowsThatSqliteObjectsTo() throws Exception {
		Path file = this.directory.resolve("sound.db");
		try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
				Statement statement = connection.createStatement()) {
			statement.execute("CREATE TABLE note (text TEXT)");
			statement.execute("CREATE VIRTUAL TABLE words USING fts4(content=note, text)");
			statement.execute("INSERT INTO note VALUES ('not indexed')");
		}
		assertThatNoException().isThrownBy(() -> new IntegrityCheck(null).complete(new DatabaseName("app"), file));
	}

}
