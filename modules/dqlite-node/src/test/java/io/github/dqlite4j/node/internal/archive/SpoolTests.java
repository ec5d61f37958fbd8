package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.raft.Seed;
import io.github.dqlite4j.node.internal.spool.Spool;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.node.internal.archive.TestArchive.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for the way of segments into the {@link Spool}, and for the edit
 * {@code spooled-segments}.
 */
@Tag("slow")
class SpoolTests {

	private static final String COUNT = "SELECT count(*) FROM t";

	private static final String CREATE = "CREATE TABLE t (a)";

	private static final String INSERT = "INSERT INTO t VALUES (1)";

	private static final String SEGMENT = "0000000000001000-0000000000001001";

	private final Path directory;

	private final TestArchive test;

	SpoolTests(@TempDir Path directory) {
		this.directory = directory;
		this.test = new TestArchive(directory);
	}

	@ParameterizedTest
	@ValueSource(strings = { "100ms", "1h" })
	void segmentThatASnapshotDeletesAtOnceLeavesNoGap(String interval) throws Exception {
		List<Moment> moments = new ArrayList<>();
		try (DqliteNode node = this.test.node("a")
			.setting(NodeKey.LOG_SIZE, "1MB")
			.setting(NodeKey.ARCHIVE_INTERVAL, interval)
			.start()) {
			Awaiting.until("the archive has begun", () -> !this.test.archive.historyIds().isEmpty());
			Sql.execute(url(node, "app"), "CREATE TABLE t AS SELECT 0 AS n, x'00' AS a");
			for (int i = 0; i < 20; i++) {
				Sql.execute(url(node, "app"), "UPDATE t SET n = n + 1, a = randomblob(400000)");
				moments.add(Moment.at(Instant.now()));
			}
		}
		assertThat(this.test.archive.histories().get(0).gaps()).isZero();
		assertThat(this.test.verify()).isEmpty();
		assertThat(this.test.rows(moments.get(10), "SELECT n FROM t")).containsExactly("11");
		assertThat(incoming(this.directory.resolve("a"))).isEmptyDirectory();
	}

	@Test
	void startKeepsTheSegmentsThatTheEngineHasLeftForTheArchive() throws Exception {
		Instant during = stopWithIncomingSegments();
		try (DqliteNode node = this.test.node("a").start()) {
			this.test.commit(node, INSERT);
		}
		assertThat(this.test.archive.histories().get(0).gaps()).isZero();
		assertThat(this.test.rows(Moment.at(during), COUNT)).containsExactly("1");
	}

	@Test
	void segmentsOfAnotherHistoryAreNeverAdopted() throws IOException {
		new Spool(this.directory, "old", Long.MAX_VALUE, 0);
		Path segment = Files.writeString(incoming(this.directory).resolve(SEGMENT), "entries");
		Spool spool = new Spool(this.directory, "new", Long.MAX_VALUE, 0);
		spool.update(0, 0);
		assertThat(spool.bytes()).isZero();
		assertThat(segment).doesNotExist();
	}

	@Test
	void mountPointOfAMissingVolumeStaysEmpty() throws IOException {
		Path data = Files.createDirectory(this.directory.resolve("data"));
		Spool spool = new Spool(data, "own", Long.MAX_VALUE, 0);
		Files.move(data, this.directory.resolve("away"));
		Files.createDirectory(data);
		spool.update(0, 0);
		assertThat(spool.temporary()).doesNotExist();
		assertThat(data).isEmptyDirectory();
	}

	@Test
	void failingMovesWhileTheStoreIsAwayLeaveNoGap() throws Exception {
		List<Moment> moments = new ArrayList<>();
		try (DqliteNode node = this.test.node("a").setting(NodeKey.LOG_SIZE, "1MB").start()) {
			this.test.commit(node, "CREATE TABLE t AS SELECT 0 AS n, x'00' AS a");
			this.test.store.fails = () -> true;
			Path folder = incoming(this.directory.resolve("a")).resolveSibling(this.test.history().id());
			Awaiting.until("a file is in the place of the spool", () -> {
				TemporaryDirectory.remove(folder);
				return Files.exists(Files.createFile(folder));
			});
			for (int i = 0; i < 20; i++) {
				Sql.execute(url(node, "app"), "UPDATE t SET n = n + 1, a = randomblob(400000)");
				moments.add(Moment.at(Instant.now()));
			}
			Awaiting.until("the status names the spool",
					() -> String.valueOf(node.archiveStatus().problem()).contains(folder.toString()));
			Files.delete(folder);
			this.test.store.fails = () -> false;
			Awaiting.until("all is well",
					() -> node.archiveStatus().lag().isZero() && node.archiveStatus().problem() == null);
		}
		assertThat(this.test.archive.histories().get(0).gaps()).isZero();
		assertThat(this.test.rows(moments.get(5), "SELECT n FROM t")).containsExactly("6");
	}

	@Test
	void segmentThatCannotBeMovedWaitsWithinTheLimit() throws IOException {
		Spool spool = new Spool(this.directory, "own", 10, 0);
		Path first = Files.writeString(incoming(this.directory).resolve(SEGMENT), "entries");
		Path second = Files.writeString(first.resolveSibling("0000000000001002-0000000000001003"), "entries");
		Path obstacle = Files.createDirectory(spool.file(SEGMENT));
		assertThatIOException().isThrownBy(() -> spool.update(0, 0));
		assertThat(first).exists();
		assertThat(second).doesNotExist();
		assertThat(spool.bytes()).isEqualTo(7);
		Files.delete(obstacle);
		spool.update(0, 0);
		assertThat(spool.file(SEGMENT)).hasContent("entries");
		assertThat(incoming(this.directory)).isEmptyDirectory();
	}

	@Test
	void failedDeletionIsRepeated() throws IOException {
		Spool spool = new Spool(this.directory, "own", Long.MAX_VALUE, 0);
		Files.writeString(incoming(this.directory).resolve(SEGMENT), "entries");
		spool.update(0, 0);
		Files.delete(spool.file(SEGMENT));
		Path temporary = spool.temporary();
		List<Path> obstacles = List.of(Files.createDirectories(spool.file(SEGMENT).resolve("obstacle")),
				Files.createDirectories(temporary.resolve("obstacle")));
		spool.discard(temporary);
		for (Path obstacle : obstacles) {
			assertThatIOException().isThrownBy(() -> spool.update(2000, 0));
			Files.delete(obstacle);
		}
		spool.update(2000, 0);
		assertThat(temporary.getParent()).isEmptyDirectory();
	}

	@Test
	void spoolKeepsItsLimitWhileTheEngineDoesNotAnswer() throws Exception {
		Path data = this.directory.resolve("a");
		Archiver archiver;
		try (DqliteNode node = this.test.node("a").archiveStore(null).start()) {
			archiver = new Archiver(
					new ArchiveSettings(this.test.store, Duration.ofMillis(100), Duration.ofDays(1), 1, 0), data,
					TcpAddress.resolve(node.address()), new ClusterFile(data)::identity, () -> false,
					new SnapshotSource(Seed::writeWhole, () -> {
					}, () -> {
					}), (holds) -> {
					}, (state) -> {
					});
			archiver.start();
			this.test.commit(node, CREATE);
		}
		try {
			Awaiting.until("the engine is missed",
					() -> String.valueOf(archiver.status().problem()).contains("does not answer"));
			Path segment = Files.move(Files.writeString(data.resolve("segment"), "entries"),
					incoming(data).resolve(SEGMENT));
			Awaiting.until("the segment is dropped", () -> !Files.exists(segment));
			assertThat(archiver.status().spoolBytes()).isZero();
		}
		finally {
			archiver.stop(() -> {
			});
		}
	}

	/**
	 * Leave the directory as a kill just after a snapshot does.
	 * @return a time that only the segments in the spool can restore
	 */
	private Instant stopWithIncomingSegments() throws Exception {
		Instant during;
		try (DqliteNode node = this.test.node("a").setting(NodeKey.LOG_SIZE, "1MB").start()) {
			this.test.commit(node, CREATE);
			this.test.store.fails = () -> true;
			Sql.execute(url(node, "app"), INSERT);
			during = Instant.now();
			for (int i = 0; i < 20; i++) {
				Sql.execute(url(node, "app"), "UPDATE t SET a = randomblob(400000)");
			}
		}
		this.test.store.fails = () -> false;
		Path incoming = incoming(this.directory.resolve("a"));
		try (DirectoryStream<Path> kept = Files.newDirectoryStream(incoming.resolveSibling(this.test.history().id()),
				"0*")) {
			for (Path segment : kept) {
				Files.move(segment, incoming.resolve(segment.getFileName()));
			}
		}
		assertThat(incoming).isNotEmptyDirectory();
		return during;
	}

	private static Path incoming(Path dataDirectory) {
		return dataDirectory.resolve(Spool.NAME).resolve("incoming");
	}

}
