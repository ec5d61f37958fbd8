package io.github.dqlite4j.node.internal.archive;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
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
	@Test
	void restoresFormat2() throws Exception {
		TestArchive test = new TestArchive(this.directory);
		Fixtures.unpack(Fixtures.FIFTH_RELEASE, "shared-archive", test.root);
		String second = test.archive.historyIds().get(1);
		TemporaryDirectory.remove(test.root.resolve(second).resolve("base"));
		assertThatIOException().isThrownBy(() -> test.replay(Moment.LATEST))
			.isInstanceOf(AmbiguousRestoreException.class);
		try (DqliteNode node = test.node("chosen").setting(NodeKey.RESTORE, "latest@" + second).start()) {
			assertThat(Sql.rows(url(node, "app"), "SELECT a FROM t")).containsExactly("first", "staging");
		}
	}

	/**
	 * The entries 5 to 10 are the parts of a transaction, and the base at 5 has its
	 * draft. The last base is an increment with a copy.
	 */
	@Test
	void restoresFormat3() throws Exception {
		TestArchive test = new TestArchive(this.directory);
		Fixtures.unpack("archive-3", "archive", test.root);
		assertThat(test.verify()).isEmpty();
		String count = "SELECT count(*) FROM t";
		assertThat(test.replay(Moment.entry(9)).databases()).containsOnlyKeys("app");
		assertThat(test.rows(Moment.entry(9), count)).containsExactly("0");
		try (DqliteNode node = test.seeded(test.replay(Moment.LATEST)).start()) {
			assertThat(Sql.number(url(node, "app"), count)).isEqualTo(5);
			assertThat(Sql.number(url(node, "copy"), count)).isEqualTo(7);
		}
		test.history().delete(test.history().catalog().baseFor(10).orElseThrow());
		assertThat(test.rows(Moment.entry(10), count)).containsExactly("5");
	}

	/**
	 * Three voters wrote the logs and the whole base. The increment has a copy, and only
	 * some bytes of its pages. Each base leads to the same data.
	 */
	@Test
	void restoresFormat4() throws Exception {
		TestArchive test = new TestArchive(this.directory);
		Fixtures.unpack("archive-4", "archive", test.root);
		assertThat(test.verify()).isEmpty();
		assertThat(test.history().catalog().bases()).extracting(Item::isIncrement).containsExactly(false, false, true);
		String notes = "SELECT text FROM note";
		for (int bases = 3; bases > 0; bases--) {
			Replayed replayed = test.replay(Moment.LATEST);
			assertThat(replayed.warnings()).isEmpty();
			try (DqliteNode node = test.seeded(replayed).start()) {
				assertThat(Sql.rows(url(node, "app"), notes)).containsExactly("base", "increment", "last");
				assertThat(Sql.rows(url(node, "copy"), notes)).containsExactly("base", "increment");
			}
			test.history().delete(test.history().catalog().bases().get(bases - 1));
		}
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
