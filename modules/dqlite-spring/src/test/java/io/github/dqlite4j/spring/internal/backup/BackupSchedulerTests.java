package io.github.dqlite4j.spring.internal.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.client.backup.BackupResult;
import io.github.dqlite4j.client.backup.internal.BackupSeal;
import io.github.dqlite4j.client.backup.internal.BranchArchive;
import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link BackupScheduler}.
 */
@ExtendWith(OutputCaptureExtension.class)
class BackupSchedulerTests {

	private final SettableClock clock = new SettableClock();

	private final ScriptedSource source = new ScriptedSource();

	@TempDir
	private Path directory;

	@Test
	void scheduleSurvivesLackOfMemoryAndItsDeathIsListed() {
		Clock failing = mock(Clock.class);
		given(failing.instant()).willReturn(Instant.EPOCH)
			.willThrow(new OutOfMemoryError(), new NoClassDefFoundError("Missing"));
		BackupScheduler backup = new BackupScheduler(BackupSchedule.parse("0 0 3 * * *"),
				new BackupDirectory(this.directory), 1, this.source, failing, false);
		backup.start();
		try {
			Awaiting.until("the task has died", () -> !BackgroundTask.deaths().isEmpty());
			assertThat(BackgroundTask.deaths()).singleElement().asString().contains("dqlite-backup", "Missing");
		}
		finally {
			backup.stop();
		}
		assertThat(BackgroundTask.deaths()).isEmpty();
	}

	@Test
	void takesABackupNamedAfterTheTimeInUtc() throws IOException {
		BackupScheduler backup = backup("0 0 3 * * *", 7);
		backup.tick();
		assertThat(names()).isEmpty();
		this.clock.now = Instant.parse("2026-11-21T03:00:01Z");
		backup.tick();
		backup.tick();
		assertThat(names()).containsExactly("app-20261121T030001Z.db");
		assertThat(backup.status().successes()).isEqualTo(1);
		assertThat(backup.status().lastSuccess()).isEqualTo(this.clock.now);
		assertThat(new BackupHealthIndicator(backup).health().getStatus()).isEqualTo(Status.UP);
	}

	@Test
	void onlyTheLeaderTakesBackups() throws IOException {
		BackupScheduler backup = backup("1h", 7);
		this.source.mine = false;
		backup.tick();
		assertThat(names()).isEmpty();
		this.source.mine = true;
		this.clock.advance(Duration.ofMinutes(1));
		backup.tick();
		assertThat(names()).hasSize(1);
	}

	@Test
	void skipsABackupThatAnotherInstanceHasTaken() throws IOException {
		BackupScheduler backup = backup("0 0 3 * * *", 7);
		this.source.mine = false;
		this.clock.now = Instant.parse("2026-11-21T03:00:01Z");
		backup.tick();
		write(this.directory.resolve("app-20261121T030002Z.db"), "own");
		this.source.mine = true;
		this.clock.advance(Duration.ofMinutes(2));
		backup.tick();
		assertThat(this.source.copies).isZero();
		assertThat(backup.status().lastSuccess()).isEqualTo("2026-11-21T03:00:02Z");
	}

	@Test
	void keepsTheNewestBackupsAndOtherFiles() throws IOException {
		for (String name : List.of("app-20261118T030000Z.db", "app-20261118T030000Z.db-sequences",
				"app-20261118T030000Z.db-branches.zip", "app-20261119T030000Z.db", "app-20261120T030000Z.db",
				"other-20261101T030000Z.db", "app-old.db", "app-20261101T030000Z.db.bak", "notes.txt")) {
			write(this.directory.resolve(name), "own");
		}
		backup("1h", 2).tick();
		assertThat(names()).containsExactly("app-20261101T030000Z.db.bak", "app-20261120T030000Z.db",
				"app-20261121T025959Z.db", "app-old.db", "notes.txt", "other-20261101T030000Z.db");
	}

	@Test
	void zeroKeepsAllBackups() throws IOException {
		write(this.directory.resolve("app-20200101T000000Z.db"), "own");
		backup("1h", 0).tick();
		assertThat(names()).hasSize(2);
	}

	@Test
	void fullDiskIsReportedAndNoBackupIsDeleted(CapturedOutput output) throws IOException {
		write(this.directory.resolve("app-20200101T000000Z.db"), "own");
		BackupScheduler backup = backup("1h", 1);
		this.source.failure = new IOException("No space left on device");
		backup.tick();
		assertThat(output).contains("The backup to " + this.directory)
			.contains("No space left on device")
			.contains("Free disk space, or keep fewer backups with spring.datasource.dqlite.backup.keep (now 1)");
		assertThat(names()).containsExactly("app-20200101T000000Z.db");
		assertThat(backup.status().problem()).isEqualTo("No space left on device");
		assertThat(new BackupHealthIndicator(backup).health()).satisfies((health) -> {
			assertThat(health.getStatus()).isEqualTo(BackupHealthIndicator.WARNING);
			assertThat(health.getDetails()).containsEntry("problem", "No space left on device")
				.containsEntry("failed", 1L)
				.containsEntry("newest", "2020-01-01T00:00:00Z");
		});
	}

	@Test
	void triesAgainAfterAMinute(CapturedOutput output) throws IOException {
		BackupScheduler backup = backup("0 0 3 * * *", 7);
		this.clock.now = Instant.parse("2026-11-21T03:00:00Z");
		this.source.failure = new FileSystemException("/backup", null, "Read-only file system");
		backup.tick();
		this.clock.advance(Duration.ofSeconds(30));
		backup.tick();
		assertThat(this.source.copies).isEqualTo(1);
		assertThat(output).contains("Check that the application can write to the directory");
		this.source.failure = null;
		this.clock.advance(Duration.ofSeconds(31));
		backup.tick();
		assertThat(names()).hasSize(1);
		assertThat(backup.status().problem()).isNull();
		assertThat(backup.status().failures()).isEqualTo(1);
	}

	@Test
	void keepsTryingAfterTenMinutes() {
		BackupScheduler backup = backup("0 0 3 * * *", 7);
		this.clock.now = Instant.parse("2026-11-21T03:00:00Z");
		this.source.failure = new IOException("No leader was found");
		for (int i = 0; i < 30; i++) {
			backup.tick();
			this.clock.advance(Duration.ofSeconds(61));
		}
		assertThat(this.source.copies).isEqualTo(11);
	}

	@Test
	void prunesOnlyWholeBackupsOfItsCluster() throws IOException {
		write(this.directory.resolve("app-20261101T030000Z.db"), "lost");
		write(this.directory.resolve("app-20261102T030000Z.db"), null);
		write(this.directory.resolve("app-20261103T030000Z.db"), "own");
		write(this.directory.resolve("app-20261104T030000Z.db"), "own");
		Path damaged = this.directory.resolve("app-20261105T030000Z.db");
		write(damaged, "own");
		byte[] bytes = Files.readAllBytes(damaged);
		bytes[500] ^= 1;
		Files.write(damaged, bytes);
		BackupScheduler backup = backup("1h", 2);
		backup.tick();
		assertThat(names()).containsExactly("app-20261101T030000Z.db", "app-20261102T030000Z.db",
				"app-20261104T030000Z.db", "app-20261105T030000Z.db", "app-20261121T025959Z.db");
		assertThat(backup.status().problem()).contains("from another cluster (lost)");
	}

	@Test
	void keepsBackupsFromBeforeARecoveryAndIsUp() throws IOException {
		write(this.directory.resolve("app-20261101T030000Z.db"), "origin");
		BackupScheduler backup = backup("1h", 1);
		backup.tick();
		assertThat(names()).containsExactly("app-20261101T030000Z.db", "app-20261121T025959Z.db");
		assertThat(backup.status().problem()).isNull();
	}

	@Test
	void missedRunIsMadeUpAndIsNotUpUntilThen() throws IOException {
		write(this.directory.resolve("app-20261022T030000Z.db"), "own");
		write(this.directory.resolve("app-20301022T030000Z.db"), "own");
		this.clock.now = Instant.parse("2026-11-21T15:00:00Z");
		this.source.mine = false;
		BackupScheduler backup = backup("0 0 3 * * *", 7);
		backup.tick();
		assertThat(backup.status().problem()).contains("too old");
		this.clock.advance(Duration.ofMinutes(10));
		backup.tick();
		assertThat(names()).contains("app-20261121T151000Z.db");
		assertThat(backup.status().problem()).isNull();
		// no further tick, as if the thread hung
		this.clock.advance(Duration.ofDays(1));
		assertThat(new BackupHealthIndicator(backup).health().getStatus()).isEqualTo(BackupHealthIndicator.WARNING);
	}

	@Test
	void largerBackupGetsMoreTimeBeforeItIsTakenOverOrMissed() throws IOException {
		// 21 MB, which may take four seconds
		write(this.directory.resolve("app-20261120T030000Z.db"), "own", 5120);
		this.source.mine = false;
		this.clock.now = Instant.parse("2026-11-21T03:00:00Z");
		BackupScheduler backup = backup("0 0 3 * * *", 7);
		backup.tick();
		this.clock.now = Instant.parse("2026-11-21T03:10:03Z");
		backup.tick();
		assertThat(this.source.copies).isZero();
		this.clock.now = Instant.parse("2026-11-21T03:20:03Z");
		assertThat(backup.status().problem()).isNull();
		this.clock.now = Instant.parse("2026-11-21T03:20:05Z");
		assertThat(backup.status().problem()).endsWith("was due at 2026-11-21T03:00:00Z");
		backup.tick();
		assertThat(this.source.copies).isOne();
	}

	private BackupScheduler backup(String schedule, int keep) {
		return new BackupScheduler(BackupSchedule.parse(schedule), new BackupDirectory(this.directory), keep,
				this.source, this.clock, false);
	}

	private static void write(Path file, @Nullable String cluster) throws IOException {
		write(file, cluster, 1);
	}

	private static void write(Path file, @Nullable String cluster, int pages) throws IOException {
		Files.write(file, ByteBuffer.allocate(4096 * pages).putShort(16, (short) 4096).putInt(28, pages).array());
		CheckedFile content = CheckedFile.of(file);
		BackupSeal.mark(content);
		new BackupSeal(cluster, BranchArchive.checksumOf(content), null, null).appendTo(content);
	}

	private List<String> names() throws IOException {
		try (Stream<Path> files = Files.list(this.directory)) {
			return files.map((file) -> file.getFileName().toString()).sorted().toList();
		}
	}

	/**
	 * A source that writes files of one page.
	 */
	private static final class ScriptedSource implements BackupScheduler.Source {

		private boolean mine = true;

		private int copies;

		private @Nullable IOException failure;

		@Override
		public boolean isMine() {
			return this.mine;
		}

		@Override
		public BackupScheduler.Survey survey() {
			return new BackupScheduler.Survey("own", "origin", List.of("app"), true);
		}

		@Override
		public boolean hasTables(String database) {
			return true;
		}

		@Override
		public BackupResult copyTo(String database, Path file) throws IOException {
			this.copies++;
			if (this.failure != null) {
				throw this.failure;
			}
			write(file, "own");
			return new BackupResult(new NodeAddress("127.0.0.1", 9001), file, 0, null);
		}

	}

	/**
	 * A clock that is set by the test.
	 */
	private static final class SettableClock extends Clock {

		private Instant now = Instant.parse("2026-11-21T02:59:59Z");

		void advance(Duration duration) {
			this.now = this.now.plus(duration);
		}

		@Override
		public ZoneId getZone() {
			return ZoneOffset.UTC;
		}

		@Override
		public Clock withZone(ZoneId zone) {
			return this;
		}

		@Override
		public Instant instant() {
			return this.now;
		}

	}

}
