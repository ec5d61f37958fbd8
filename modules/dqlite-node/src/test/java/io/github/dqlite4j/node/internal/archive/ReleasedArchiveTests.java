package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.ReleasedData;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static io.github.dqlite4j.node.internal.archive.TestArchive.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests that stored archives restore whole, and that the directories of all releases can
 * be archived.
 */
class ReleasedArchiveTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@MethodSource
	void restoresTheArchiveOfARelease(String release) throws Exception {
		TestArchive test = new TestArchive(this.directory);
		Fixtures.unpack(release, "archive", test.root);
		assertThat(test.verify()).isEmpty();
		try (DqliteNode node = test.seeded(test.replay(Moment.LATEST)).start()) {
			ReleasedData.verifyApp(release, url(node, "app"));
			assertThat(Sql.rows(url(node, "later"), "SELECT id FROM t")).containsExactly("7");
		}
	}

	static List<String> restoresTheArchiveOfARelease() {
		return Fixtures.since(Fixtures.FOURTH_RELEASE);
	}

	/**
	 * The fixture has two bases, a gap, a copy, and entries with and without a time.
	 */
	@Test
	void restoresFormat1() throws Exception {
		TestArchive test = new TestArchive(this.directory);
		Fixtures.unpack("archive-1", "archive", test.root);
		assertThat(test.verify()).isEmpty();
		assertThat(test.archive.histories()).extracting(History::gaps).containsExactly(1);
		try (DqliteNode node = test.seeded(test.replay(Moment.at(Instant.parse("2026-12-27T17:42:39.207914Z"))))
			.start()) {
			ReleasedData.verifyApp(Fixtures.THIRD_RELEASE, url(node, "app"));
			assertThat(Sql.rows(url(node, "copy"), "SELECT text FROM note")).containsExactly("before");
		}
		try (DqliteNode node = test.seeded(test.replay(Moment.LATEST)).start()) {
			assertThat(Sql.rows(url(node, "copy"), "SELECT text FROM note")).containsExactly("after");
			assertThat(Sql.number(url(node, "notes"), "SELECT count(*) FROM note")).isEqualTo(101);
		}
		Instant first = test.archive.histories().get(0).spans().get(0).from();
		assertThat(test.replay(Moment.at(first)).warnings()).singleElement().asString().contains("no time");
	}

	/**
	 * Only notes show that the idle first cluster went on, and where the second came
	 * from, whose base is removed.
	 */
	@ParameterizedTest
	@MethodSource
	void restoresFormat2(String release) throws Exception {
		TestArchive test = new TestArchive(this.directory);
		Fixtures.unpack(release, "shared-archive", test.root);
		String second = test.archive.historyIds().get(1);
		TemporaryDirectory.remove(test.root.resolve(second).resolve("base"));
		assertThatIOException().isThrownBy(() -> test.replay(Moment.LATEST))
			.isInstanceOf(AmbiguousRestoreException.class);
		try (DqliteNode node = test.node("chosen").setting(NodeKey.RESTORE, "latest@" + second).start()) {
			assertThat(Sql.rows(url(node, "app"), "SELECT a FROM t")).containsExactly("first", "staging");
		}
	}

	static List<String> restoresFormat2() {
		return Fixtures.since(Fixtures.FIFTH_RELEASE);
	}

	static List<String> sinceTheSixthRelease() {
		return Fixtures.since(Fixtures.SIXTH_RELEASE);
	}

	/**
	 * The first base has the draft of an update, and the logs have its last part. They
	 * also have all parts of a second update.
	 */
	@ParameterizedTest
	@MethodSource("sinceTheSixthRelease")
	void restoresFormat3(String release) throws Exception {
		TestArchive test = new TestArchive(this.directory);
		Fixtures.unpack(release, "parts-archive", test.root);
		assertThat(test.root.resolve("histories")).isDirectoryContaining("glob:**.archive-3");
		Item first = test.history().catalog().bases().get(0);
		assertThat(RaftDirectory.snapshotDatabases(test.file(first))).contains("app" + RaftDirectory.DRAFT);
		assertEachBaseLeadsToTheSameData(test);
		List<Entry> updates = commits(test).stream().filter((entry) -> entry.kind() == Entry.Kind.PART).toList();
		assertThat(updates).hasSize(2);
		String versions = "SELECT version, count(*) FROM sheet GROUP BY version ORDER BY version";
		assertThat(test.rows(Moment.entry(first.last()), versions)).containsExactly("0|768");
		Moment beforeTheLastPart = Moment.entry(updates.get(1).index() - 1);
		assertThat(test.replay(beforeTheLastPart).databases()).containsOnlyKeys("app");
		assertThat(test.rows(beforeTheLastPart, versions)).containsExactly("0|68", "1|700");
		assertThat(test.rows(Moment.entry(updates.get(1).index()), versions)).containsExactly("0|68", "2|700");
	}

	/**
	 * Three voters wrote the logs and the whole base. The increment has only some bytes
	 * of its pages.
	 */
	@ParameterizedTest
	@MethodSource("sinceTheSixthRelease")
	void restoresFormat4(String release) throws Exception {
		TestArchive test = new TestArchive(this.directory);
		Fixtures.unpack(release, "changes-archive", test.root);
		assertThat(test.root.resolve("histories")).isDirectoryContaining("glob:**.archive-4");
		assertThat(commits(test)).extracting(Entry::kind).contains(Entry.Kind.CHANGES);
		assertEachBaseLeadsToTheSameData(test);
	}

	/**
	 * The last base is an increment with a copy. Only the first one is left afterwards.
	 */
	private static void assertEachBaseLeadsToTheSameData(TestArchive test) throws Exception {
		assertThat(test.verify()).isEmpty();
		List<Item> bases = test.history().catalog().bases();
		assertThat(bases).extracting(Item::isIncrement).endsWith(true);
		String notes = "SELECT text FROM note";
		for (int i = bases.size() - 1; i >= 0; i--) {
			Replayed replayed = test.replay(Moment.LATEST);
			assertThat(replayed.warnings()).isEmpty();
			try (DqliteNode node = test.seeded(replayed).start()) {
				assertThat(Sql.rows(url(node, "app"), notes)).containsExactly("base", "increment", "last");
				assertThat(Sql.rows(url(node, "copy"), notes)).containsExactly("base", "increment");
				assertThat(Sql.rows(url(node, "copy"), "PRAGMA integrity_check")).containsExactly("ok");
			}
			if (i > 0) {
				test.history().delete(bases.get(i));
			}
		}
	}

	private List<Entry> commits(TestArchive test) throws IOException {
		List<Entry> commits = new ArrayList<>();
		for (Item log : Catalog.widest(test.history().catalog().logs())) {
			commits.addAll(test.history().commits(log, this.directory));
		}
		return commits;
	}

	/**
	 * The store has refused all objects of the restored cluster.
	 */
	@ParameterizedTest
	@MethodSource("sinceTheSixthRelease")
	void sendsWaitingNotes(String release) throws Exception {
		TestArchive test = new TestArchive(Fixtures.unpack(release, "waiting-notes", this.directory));
		String lost = test.history().id();
		try (DqliteNode node = test.node("node").start()) {
			test.commit(node, "INSERT INTO t VALUES ('second')");
		}
		assertThat(test.archive.origin(test.archive.historyIds().get(1))).startsWith("restored from entry")
			.endsWith(lost);
		assertThat(test.rows(Moment.LATEST, "SELECT a FROM t")).containsExactly("first", "second");
	}

	@Test
	void restoreThatEndsAtABaseReportsItsLastCommit() throws Exception {
		TestArchive test = new TestArchive(this.directory);
		Fixtures.unpack("archive-1", "archive", test.root);
		long base = test.history().catalog().bases().get(1).last();
		assertThat(test.replay(Moment.entry(base)).reached()).isBefore(test.replay(Moment.entry(base + 1)).reached());
	}

	@Test
	void refusesALaterFormat() throws Exception {
		TestArchive test = new TestArchive(this.directory);
		Fixtures.unpack("archive-1", "archive", test.root);
		Files.createFile(test.root.resolve("histories/0000000000000002-0123456789abcdef-1.archive-5"));
		assertThatIOException().isThrownBy(() -> test.replay(Moment.LATEST)).withMessageContaining("the format 5");
	}

	@ParameterizedTest
	@MethodSource("io.github.dqlite4j.testing.Fixtures#releases")
	@Tag("slow")
	void archivesTheDirectoryOfARelease(String release) throws Exception {
		TestArchive test = new TestArchive(this.directory);
		Fixtures.unpack(release, "killed", this.directory.resolve("a"));
		test.node("a").start().close();
		try (DqliteNode node = test.seeded(test.replay(Moment.LATEST)).start()) {
			ReleasedData.verifyReadings(url(node, "archive"));
			ReleasedData.verifyApp(release, url(node, "app"));
		}
	}

}
