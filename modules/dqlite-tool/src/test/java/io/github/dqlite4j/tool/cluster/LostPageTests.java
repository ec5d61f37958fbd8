package io.github.dqlite4j.tool.cluster;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.tool.testing.Servers;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * With 70 MB of data, a start does not read all pages, so a damaged node runs.
 */
@Tag("slow")
class LostPageTests {

	@Test
	void clusterNamesTheNode(@TempDir Path directory) throws Exception {
		try (NodeProcess server = Servers.start(directory.resolve("node"), "--memory", "32MB")) {
			try (Connection connection = DriverManager.getConnection("jdbc:dqlite://" + server.address() + "/app")) {
				Sheets.create(connection, 70);
			}
			assertThat(warningsOf(server)).doesNotContain("lost a page");
			server.stop();
			assertThat(Sheets.damage(server.directory(), 5000)).isPositive();
			server.restart();
			Awaiting.until("the tool warns", () -> warningsOf(server).contains(server.address() + " has lost a page"));
		}
	}

	private static String warningsOf(NodeProcess server) {
		return Tool.run("cluster", "--nodes", server.address()).ok().err();
	}

}
