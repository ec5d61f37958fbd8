package io.github.dqlite4j.tool.backup;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.testing.Content;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the documented commands that copy a database between a development node and the
 * engine.
 */
class DevelopmentDataTests {

	@TempDir
	private Path directory;

	@Test
	void copiesToTheEngineAndBack() throws Exception {
		try (RunningNode development = DevelopmentNode.start(this.directory.resolve("development"));
				RunningNode engine = DqliteNode.builder(this.directory.resolve("engine")).start()) {
			try (Connection connection = connect(development, "app")) {
				Sql.execute(connection,
						"CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, a, at TIMESTAMP, done BOOLEAN)");
				Sql.execute(connection,
						"INSERT INTO t (a, at, done) VALUES ('ä', '2026-11-21', 1), (x'00ff', NULL, NULL), (0.1, '2026-11-22 05:00', 0)");
				Sql.execute(connection, "CREATE SEQUENCE s");
				assertThat(Content.query(connection, "SELECT NEXT VALUE FOR s")).containsExactly("1");
			}
			Path first = copy(development, "app", engine, "app");
			Path second = copy(engine, "app", development, "copy");
			assertThat(rows(second)).isEqualTo(rows(first)).hasSize(3).anyMatch((row) -> row.contains("blob 00FF"));
			try (Connection connection = connect(development, "copy")) {
				assertThat(Content.query(connection, "SELECT NEXT VALUE FOR s")).isNotEqualTo(List.of("1"));
			}
		}
	}

	private Path copy(RunningNode from, String source, RunningNode to, String target) {
		Path file = this.directory.resolve(source + "-" + to.address().replace(':', '-') + ".db");
		Tool.run("backup", "-n", from.address(), "-d", source, file.toString()).ok();
		Tool.run("restore", "-n", to.address(), "-d", target, file.toString()).ok();
		return file;
	}

	private static List<String> rows(Path file) throws SQLException {
		return Content.of(file).stream().filter((line) -> line.startsWith("t: ")).toList();
	}

	private static Connection connect(RunningNode node, String database) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/" + database);
	}

}
