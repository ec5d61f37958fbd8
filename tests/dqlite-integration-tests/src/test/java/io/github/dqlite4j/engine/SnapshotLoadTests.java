package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.stream.Stream;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the edit {@code loaded-snapshots}.
 */
class SnapshotLoadTests {

	private static final int THRESHOLD = 16;

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = {
			"PRAGMA case_sensitive_like = ON; CREATE TABLE t (b CHECK (b NOT LIKE 'a%')); INSERT INTO t VALUES ('Abc')",
			// as if another version of SQLite had computed a value for the column
			"CREATE TABLE t (b, c AS (NULL)); INSERT INTO t VALUES ('Abc'); PRAGMA writable_schema = ON;"
					+ " UPDATE sqlite_schema SET sql = 'CREATE TABLE t (b, c AS (NULL) NOT NULL)'",
			"CREATE TABLE t (b); CREATE VIRTUAL TABLE f USING fts4(content=t, b); INSERT INTO t VALUES ('Abc')" })
	void loadsRowsThatWereValidWhenTheyWereWritten(String statements) throws Exception {
		writeSnapshotAfter(statements);
		try (DqliteNode node = start()) {
			assertThat(Sql.number(url(node), "SELECT count(*) FROM t WHERE b = 'Abc'")).isOne();
		}
	}

	@Test
	void refusesDamagedPages() throws Exception {
		writeSnapshotAfter("CREATE TABLE t (b); CREATE TABLE u (b); PRAGMA writable_schema = ON;"
				+ " UPDATE sqlite_schema SET rootpage = 2 WHERE name = 'u'");
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(this::start);
	}

	private DqliteNode start() throws NodeStartException {
		return DqliteNode.builder(this.directory).snapshots(THRESHOLD, 2 * THRESHOLD).start();
	}

	private void writeSnapshotAfter(String statements) throws Exception {
		try (DqliteNode node = start()) {
			try (RawClient client = new RawClient(node.address().toString()).open("app")) {
				for (String statement : statements.split(";")) {
					assertThat(client.exec(statement)).isEqualTo("type 6");
				}
			}
			try (Connection other = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/other")) {
				for (int i = 0; i < THRESHOLD; i++) {
					Sql.execute(other, "CREATE TABLE t" + i + " (a)");
				}
			}
			await().atMost(Awaiting.DEADLINE).until(this::hasSnapshot);
		}
	}

	private boolean hasSnapshot() throws IOException {
		try (Stream<Path> files = Files.list(this.directory)) {
			return files.anyMatch((file) -> file.getFileName().toString().matches("snapshot-[\\d-]+"));
		}
	}

	private static String url(DqliteNode node) {
		return "jdbc:dqlite://" + node.address() + "/app";
	}

}
