package io.github.dqlite4j.spring.internal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderBackupSource}, on the real engine and the development node.
 */
@Tag("slow")
@Tag("boot-4.0")
class LeaderBackupSourceTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void prunesItsOwnBackupsAfterARestartAndNoOthers(boolean development) throws Exception {
		Path backups = Files.createDirectory(this.directory.resolve("backup"));
		Path foreign = backups.resolve("app-20200101T000000Z.db");
		Path old = backups.resolve("app-20200102T000000Z.db");
		for (Path file : List.of(foreign, old)) {
			try (RunningNode node = start(development, file.equals(old) ? "data" : "other")) {
				Sql.execute("jdbc:dqlite://" + node.address() + "/app", "CREATE TABLE note (text TEXT)");
				source(node).copyTo("app", file);
			}
		}
		try (RunningNode node = start(development, "data")) {
			BackupScheduler backup = new BackupScheduler(BackupSchedule.parse("1h"), new BackupDirectory(backups), 1,
					source(node), Clock.systemUTC(), false);
			backup.tick();
			assertThat(backup.status().lastFile()).exists();
			assertThat(old).doesNotExist();
			assertThat(foreign).exists();
			assertThat(backup.status().problem()).contains("from another cluster");
		}
	}

	private RunningNode start(boolean development, String name) throws IOException {
		Path data = this.directory.resolve(name);
		return development ? DevelopmentNode.start(data) : DqliteNode.builder(data).diskReserve(0).start();
	}

	private static LeaderBackupSource source(RunningNode node) {
		return new LeaderBackupSource(new Cluster(DqliteUrl.parse("jdbc:dqlite://" + node.address() + "/app")),
				() -> true, BackupListener.NONE);
	}

}
