package io.github.dqlite4j.spring.boot.autoconfigure.alarm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.spring.boot.autoconfigure.backup.DqliteArchiveAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Raises the alarms about the archive.
 */
@Tag("slow")
class ArchiveAlarmTests {

	@TempDir
	private Path directory;

	@Test
	void storeFailsForLongerThanTheSpoolLasts() throws IOException {
		Alarm lagging = Alarm.named("DqliteLaggingArchive");
		Alarm gap = Alarm.named("DqliteArchiveGap");
		Path archive = Files.createDirectory(this.directory.resolve("archive"));
		Monitored
			.application("node.data-dir=" + this.directory.resolve("data"), "node.archive=file:" + archive,
					"node.archive-interval=200ms", "node.archive-spool=1MB", "node.snapshot-threshold=8",
					"node.snapshot-trailing=8")
			.withConfiguration(AutoConfigurations.of(DqliteArchiveAutoConfiguration.class))
			.run((application) -> {
				HealthIndicator indicator = application.getBean(lagging.names("dqliteArchive") + "HealthContributor",
						HealthIndicator.class);
				JdbcTemplate jdbc = Monitored.jdbc(application);
				jdbc.execute("CREATE TABLE picture (content BLOB)");
				Awaiting.until("all is archived",
						() -> !new Archive(ArchiveStore.open("file:" + archive, Map.of())).historyIds().isEmpty()
								&& lagging.value(application) == 0);
				assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
				assertThat(gap.value(application)).isZero();
				Path away = Files.move(archive, this.directory.resolve("away"));
				for (int i = 0; i < 200; i++) {
					jdbc.update("REPLACE INTO picture (rowid, content) VALUES (1, randomblob(200000))");
				}
				lagging.awaitFiring(application);
				assertThat(indicator.health().getStatus()).isEqualTo(Monitored.WARNING);
				assertThat(indicator.health().getDetails().get("problem")).asString().contains(archive.toString());
				Files.move(away, archive);
				lagging.awaitSilence(application);
				Awaiting.until("the gap is counted", () -> gap.value(application) > 0);
				Awaiting.until("health is UP", () -> indicator.health().getStatus().equals(Status.UP));
			});
	}

	@Test
	void standAloneNodeStoresNothing() throws IOException {
		Alarm failing = Alarm.named("DqliteFailingArchive");
		Path archive = Files.createDirectory(this.directory.resolve("archive"));
		// as in a directory of another user, it can list, but not write
		Path obstacle = Files.createFile(archive.resolve(".unfinished"));
		try (DqliteNode node = DqliteNode.builder(this.directory.resolve("data"))
			.diskReserve(0)
			.setting(NodeKey.ARCHIVE, "file:" + archive)
			.setting(NodeKey.ARCHIVE_INTERVAL, "200ms")
			.start()) {
			Monitored.application("nodes=" + node.address()).run((application) -> {
				Monitored.jdbc(application).execute("CREATE TABLE note (text TEXT)");
				failing.awaitFiring(application);
				Awaiting.untilAsserted("health names the node",
						() -> assertThat(Monitored.awaitHealth(application, Monitored.WARNING, "").getDetails())
							.extractingByKey("archive")
							.asString()
							.contains(node.address().toString()));
				Files.delete(obstacle);
				failing.awaitSilence(application);
				Monitored.awaitHealth(application, Status.UP, "");
			});
		}
	}

}
