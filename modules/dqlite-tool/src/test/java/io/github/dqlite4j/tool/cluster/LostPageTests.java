package io.github.dqlite4j.tool.cluster;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.testing.Servers;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a single node with a page that no other file has.
 */
@Tag("slow")
class LostPageTests {

	@Test
	void clusterNamesTheNodeAndRecoverSavesTheOtherRows(@TempDir Path directory) throws Exception {
		try (NodeProcess server = Servers.start(directory.resolve("node"), "--memory", "32MB")) {
			try (Connection connection = DriverManager.getConnection("jdbc:dqlite://" + server.address() + "/app")) {
				Sheets.create(connection, 70);
			}
			assertThat(warningsOf(server)).doesNotContain("can't read");
			server.stop();
			assertThat(Sheets.damage(server.directory(), 5000)).isPositive();
			server.restart();
			Awaiting.until("the tool warns",
					() -> warningsOf(server).contains(server.address() + " can't read all its pages"));
			server.stop();
			String data = server.directory().toString();
			assertThat(Tool.run("recover", data, "--dry-run").ok().out())
				.contains("DATA LOSS: The table sheet of the database app has lost rows. Rows that are saved: 17919.");
			assertThat(Tool.run("recover", data, "--yes", "--json").ok().json().get("tables_with_lost_rows"))
				.singleElement()
				.hasToString("{\"database\":\"app\",\"table\":\"sheet\"}");
			server.restart();
			try (Connection connection = DriverManager.getConnection("jdbc:dqlite://" + server.address() + "/app")) {
				assertThat(Sheets.read(connection, "true")).hasSize(17919).doesNotContain("5000|0");
			}
			assertThat(warningsOf(server)).isEmpty();
		}
	}

	@Test
	void recoverNamesTheBranchAndTheLostHistory(@TempDir Path directory) throws Exception {
		try (NodeProcess server = Servers.start(directory.resolve("node"), "--memory", "32MB")) {
			String url = "jdbc:dqlite://" + server.address() + "/app";
			try (Connection connection = DriverManager.getConnection(url)) {
				Sheets.create(connection, 20);
			}
			Sql.execute(url + "?versions=true", "CALL dolt_commit('-Am', 'all')", "CALL dolt_branch('spring')");
			try (Connection connection = DriverManager.getConnection(url + "-later")) {
				// both snapshots then have the branch
				Sheets.create(connection, 30);
			}
			server.stop();
			assertThat(Sheets.damage(server.directory(), 1000)).isPositive();
			assertThat(Tool.run("recover", server.directory().toString(), "--dry-run").ok().out())
				.contains("In the database app, the history of sheet is lost",
						"In the database .branch-1-app, the rows are those of the branch spring of app.")
				.doesNotContain("app-later, the history");
		}
	}

	private static String warningsOf(NodeProcess server) {
		return Tool.run("cluster", "--nodes", server.address()).ok().err();
	}

}
