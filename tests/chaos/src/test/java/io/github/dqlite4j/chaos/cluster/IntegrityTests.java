package io.github.dqlite4j.chaos.cluster;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class IntegrityTests {

	@Test
	void findsOrphans(@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(directory).address(FreePort.address()).diskReserve(0).start();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/test")) {
			Sql.execute(connection, "CREATE TABLE parent (id INTEGER PRIMARY KEY)",
					"CREATE TABLE child (parent_id INTEGER REFERENCES parent (id))");
			assertThat(Integrity.check(connection, "test")).isEmpty();
			Sql.execute(connection, "PRAGMA foreign_keys = OFF", "INSERT INTO child VALUES (1)");
			assertThat(Integrity.check(connection, "test")).extracting(Violation::anomaly)
				.containsExactly(Anomaly.ORPHAN);
		}
	}

	@Test
	void reportsAnyAnswerButOk() {
		assertThat(Integrity.violations("test", List.of("row 1 missing from index child_parent"), List.of()))
			.extracting(Violation::anomaly)
			.containsExactly(Anomaly.CORRUPT);
	}

}
