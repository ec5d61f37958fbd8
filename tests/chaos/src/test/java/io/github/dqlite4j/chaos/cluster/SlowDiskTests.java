package io.github.dqlite4j.chaos.cluster;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.PreloadedLibrary;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link SlowDisk}.
 */
class SlowDiskTests {

	@Tag("slow")
	@Test
	void holdsBackACommitButNotTheNode(@TempDir Path directory) throws Exception {
		SlowDisk disk = new SlowDisk(PreloadedLibrary.compile("slow-disk", directory), directory.resolve("delay"));
		try (NodeProcess node = NodeProcess.launch(Program.NODE.wrappedBy(disk.wrapper()), directory.resolve("node"),
				List.of())) {
			String url = "jdbc:dqlite://" + node.awaitReady().address() + "/test";
			try (Connection connection = DriverManager.getConnection(url)) {
				Sql.execute(connection, "CREATE TABLE item (id INTEGER)");
				disk.delay((int) Duration.ofMinutes(10).toMillis());
				connection.setNetworkTimeout(Runnable::run, 1_000);
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> Sql.execute(connection, "INSERT INTO item VALUES (1)"))
					.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("08007"));
			}
			try (NodeProbe probe = new NodeProbe(node.address(), null)) {
				assertThat(probe.activeStatements()).anyMatch((sql) -> sql.startsWith("INSERT INTO item"));
			}
			node.kill();
		}
	}

}
