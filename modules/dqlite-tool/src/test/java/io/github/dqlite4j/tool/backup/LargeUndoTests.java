package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.DqliteTool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Undoes a DELETE on three nodes with a secret, an archive, and the memory that they have
 * in a container of 512 MB. The tool has a heap of 32 MB. {@code -Dundo.rows} sets the
 * number of rows, in steps of 50,000.
 */
@Tag("slow")
class LargeUndoTests {

	private static final int ROWS = Integer.getInteger("undo.rows", 200_000);

	private static final int STEP = 50_000;

	private static final String CONTENT = "SELECT count(*), sum(id), sum(price), sum(id * length(name)) FROM item";

	private final String secret = ClusterSecret.generate().text();

	private final List<String> environment = List.of("env", "DQLITE_SECRET=" + this.secret);

	private final ClusterProcesses nodes = new ClusterProcesses();

	private final Path directory;

	LargeUndoTests(@TempDir Path directory) {
		this.directory = directory;
	}

	@AfterEach
	void stopNodes() {
		this.nodes.close();
	}

	@Test
	void survivesAKilledToolAndAKilledLeader() throws Exception {
		String archive = "file:" + Files.createDirectory(this.directory.resolve("archive"));
		start(archive);
		try (Connection connection = DriverManager.getConnection(this.nodes.url("app") + "?leaderTimeout=2m", "",
				this.secret)) {
			Sql.execute(connection, "CREATE TABLE kind (id BIGSERIAL PRIMARY KEY)", "INSERT INTO kind VALUES (1)",
					"CREATE TABLE item (id BIGSERIAL PRIMARY KEY, kind BIGINT REFERENCES kind, name TEXT, price NUMERIC(8,2))");
			for (int done = 0; done < ROWS; done += STEP) {
				Sql.execute(connection,
						"INSERT INTO item (kind, name, price) SELECT 1, 'n' || i, i * 0.25 FROM generate_series(1, "
								+ STEP + ") AS g (i)");
			}
			List<String> before = Sql.rows(connection, CONTENT);
			Instant moment = Instant.now();
			Sql.execute(connection, "DELETE FROM item");
			Awaiting.until("the mistake is archived",
					() -> new Archive(ArchiveStore.open(archive, Map.of())).histories()
						.stream()
						.flatMap((history) -> history.spans().stream())
						.anyMatch((span) -> span.to().isAfter(moment)));
			try (JavaProcess first = undo(archive, moment)) {
				Awaiting.until("rows come back", () -> lastId(connection) > 0 || !first.isAlive());
				first.kill();
			}
			long reached = lastId(connection);
			try (JavaProcess second = undo(archive, moment)) {
				NodeProcess leader = this.nodes.leader();
				Awaiting.until("more come back", () -> lastId(connection) > reached + 1000 || !second.isAlive());
				leader.kill();
				assertThat(second.awaitEnd()).containsPattern("item +" + ROWS + " +\\d+ +0 ");
				assertThat(second.exitStatus()).isZero();
			}
			assertThat(Sql.rows(connection, CONTENT)).isEqualTo(before);
		}
	}

	private void start(String archive) throws IOException {
		NodeProcess.Program server = NodeProcess.Program.of(DqliteTool.class.getName(), "server")
			.wrappedBy(this.environment);
		this.nodes.useSecret(this.secret);
		this.nodes.startThreeTogether(server, this.directory, "--join-timeout", "4m", "--archive", archive, "--memory",
				"128MB", "--disk-reserve", "0");
		this.nodes.awaitVoters();
	}

	private JavaProcess undo(String archive, Instant moment) throws IOException {
		return JavaProcess.start(Files.createTempFile(this.directory, "tool", ".log"), this.environment,
				List.of("-Xmx32m", "-Djava.io.tmpdir=" + this.directory, "-cp", System.getProperty("java.class.path"),
						DqliteTool.class.getName(), "restore", "--archive", archive, "--at", moment.toString(), "-u",
						this.nodes.url("app"), "--missing-rows", "item"));
	}

	private static long lastId(Connection connection) throws SQLException {
		return Sql.number(connection, "SELECT coalesce(max(id), 0) FROM item");
	}

}
