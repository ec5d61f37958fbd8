package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.node.internal.archive.TestArchive.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for restores from an archive to which several clusters have written.
 */
@Tag("slow")
class HistoryChoiceTests {

	private static final String ROWS = "SELECT a FROM t";

	private final Path directory;

	private final TestArchive test;

	HistoryChoiceTests(@TempDir Path directory) {
		this.directory = directory;
		this.test = new TestArchive(directory);
	}

	@BeforeEach
	void foundProduction() throws Exception {
		try (DqliteNode node = this.test.node("production").start()) {
			Sql.execute(url(node, "app"), "CREATE TABLE t AS SELECT 'first' AS a");
		}
	}

	@Test
	void rehearsalBesideAnIdleClusterNeedsOneChoice() throws Exception {
		Moment before = Moment.at(Instant.now());
		try (DqliteNode production = this.test.node("production").start();
				DqliteNode staging = restored("staging", "latest").start()) {
			this.test.commit(staging, "DELETE FROM t");
			awaitWarning(production, id(1));
			awaitWarning(staging, id(0));
			assertAmbiguous(Moment.LATEST);
		}
		assertAmbiguous(Moment.at(Instant.now()));
		assertThat(this.test.rows(before, ROWS)).containsExactly("first");
		assertThatIOException().isThrownBy(() -> live("second", "latest"))
			.withMessageContainingAll(id(0) + ": the first in this archive, begun 2", id(1) + ": restored from entry",
					"last commit 2", "latest@ID");
		assertThatIOException().isThrownBy(() -> live("second", "latest@abc"))
			.withMessageContaining("no history 'abc'");
		assertThat(live("second", "latest@" + id(0))).containsExactly("first");
		assertThatIOException().isThrownBy(() -> live("third", "latest@" + id(0)))
			.withMessageContaining("has already started from");
		assertThat(live("third", "latest")).containsExactly("first", "second");
	}

	@Test
	void removalOfTheOtherHistoryEndsWarningAndRefusal() throws Exception {
		try (DqliteNode production = this.test.node("production").start()) {
			live("staging", "latest");
			String staging = id(1);
			awaitWarning(production, staging);
			remove(".*-" + staging + "-.*archive-1");
			TemporaryDirectory.remove(this.test.root.resolve(staging));
			Awaiting.until("the warning ends", () -> production.archiveStatus().problem() == null);
		}
		assertThat(live("second", "latest")).containsExactly("first");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ran-beside.*", "(ran-beside|began-after|restored-from).*" })
	void laterCommitShowsThatAClusterWentOnWithoutNotes(String notes) throws Exception {
		live("staging", "latest");
		remove(notes);
		assertThat(this.test.rows(Moment.LATEST, ROWS)).containsExactly("first", "staging");
		// a node of an earlier release starts without looking for a newer history
		String staging = ".*/histories/.*-" + id(1) + "-.*";
		Path name = files().stream().filter((file) -> file.toString().matches(staging)).findFirst().orElseThrow();
		Path hidden = Files.move(name, this.directory.resolve("hidden"));
		try (DqliteNode production = this.test.node("production").start()) {
			Files.move(hidden, name);
			this.test.commit(production, "INSERT INTO t VALUES ('production')");
		}
		remove(notes);
		assertAmbiguous(Moment.LATEST);
	}

	@Test
	void rehearsalFromANamedHistoryDoesNotUseThatNameUp() throws Exception {
		try (DqliteNode production = this.test.node("production").start()) {
			live("staging", "latest@" + id(0));
			this.test.commit(production, "INSERT INTO t VALUES ('production')");
		}
		assertAmbiguous(Moment.LATEST);
		assertThat(live("second", "latest@" + id(0))).containsExactly("first", "production");
	}

	@Test
	void rehearsalThatBeginsToWriteLaterIsNoSuccessor() throws Exception {
		try (DqliteNode staging = restored("staging", "latest").setting(NodeKey.ARCHIVE_READ_ONLY, "true").start()) {
			Sql.execute(url(staging, "app"), "DELETE FROM t");
		}
		live("production", "latest");
		live("staging", "latest");
		assertAmbiguous(Moment.LATEST);
	}

	@Test
	void readOnlyRehearsalChangesNothing() throws Exception {
		List<Path> before = files();
		String time = Instant.now().toString();
		for (int run = 0; run < 2; run++) {
			try (DqliteNode staging = restored("staging" + run, time).setting(NodeKey.ARCHIVE_READ_ONLY, "true")
				.start()) {
				assertThat(Sql.rows(url(staging, "app"), "DELETE FROM t RETURNING a")).containsExactly("first");
			}
		}
		assertThat(files()).isEqualTo(before);
		remove(".*");
		assertThatIOException()
			.isThrownBy(() -> restored("empty", "latest").setting(NodeKey.ARCHIVE_READ_ONLY, "true").start().close())
			.withMessageContaining("Check the URL");
	}

	@Test
	void lossesBeforeAnyBaseIsUploadedKeepAllCommits() throws Exception {
		String beforeMistake = Instant.now().toString();
		live("production", "latest");
		removeBases(0);
		assertThat(live("second", beforeMistake)).containsExactly("first");
		removeBases(1);
		assertThat(live("third", "latest")).containsExactly("first", "second");
		removeBases(2);
		restored("fourth", "latest").start().close();
		removeBases(3);
		TemporaryDirectory.remove(this.test.root.resolve(id(3)).resolve("log"));
		assertThat(this.test.rows(Moment.LATEST, ROWS)).containsExactly("first", "second", "third");
		assertThat(this.test.archive.verify(id(2), Archive.Progress.NONE)).isEmpty();
	}

	@Test
	void historyOfUnknownOriginIsPassedOverOnlyWithoutCommits() throws Exception {
		restored("second", "latest").start().close();
		removeBases(1);
		remove("(began-after|restored-from).*");
		assertThat(live("third", "latest")).containsExactly("first");
		removeBases(2);
		remove("(began-after|restored-from).*");
		assertThatIOException().isThrownBy(() -> live("fourth", "latest"))
			.withMessageContainingAll("lacks a sound base", "latest@ID");
		assertThat(live("fourth", "latest@" + id(0))).containsExactly("first");
	}

	@Test
	void recoveredClusterReplacesItsPredecessor() throws Exception {
		Moment before = Moment.at(Instant.now());
		ClusterFile identity = new ClusterFile(this.directory.resolve("production"));
		identity.renew(identity.identity());
		try (DqliteNode node = this.test.node("production").start()) {
			this.test.commit(node, "INSERT INTO t VALUES ('recovered')");
		}
		assertThat(this.test.archive.origin(id(1))).isEqualTo("recovered from " + id(0));
		assertThat(this.test.rows(before, ROWS)).containsExactly("first");
		assertThat(this.test.rows(Moment.at(Instant.now()), ROWS)).containsExactly("first", "recovered");
		assertThat(live("second", "latest")).containsExactly("first", "recovered");
	}

	/**
	 * The text is the fixture of the waiting notes, format 1.
	 */
	@Test
	void notesThatWaitInTheSpoolAreSentAfterAStart() throws Exception {
		Path waiting = Files.createDirectories(this.directory.resolve("production/archive-spool/" + id(0)))
			.resolve("waiting-notes");
		Files.writeString(waiting,
				"restored-from-0123456789abcdef-0000000000000042\nbegan-after-0123456789abcdef-0000000000000042");
		try (DqliteNode node = this.test.node("production").start()) {
			this.test.commit(node, "INSERT INTO t VALUES ('second')");
		}
		assertThat(this.test.archive.origin(id(0))).isEqualTo("restored from entry 42 of 0123456789abcdef");
		assertThat(Origin.of(this.test.history()).endOf("0123456789abcdef")).contains(42L);
		assertThat(waiting).doesNotExist();
	}

	@Test
	void clusterComesBackFromAFullStore() throws Exception {
		this.test.store.refuses = (name) -> true;
		try (DqliteNode node = restored("second", "latest").start()) {
			this.test.store.refuses = (name) -> false;
			this.test.commit(node, "INSERT INTO t VALUES ('second')");
		}
		assertThat(this.test.archive.origin(id(1))).startsWith("restored from entry");
		assertThat(live("third", "latest")).containsExactly("first", "second");
	}

	@Test
	void restoreUnderAnOldDateIsLatestButNoEarlierMoment() throws Exception {
		Moment early = Moment.at(Instant.now());
		live("production", "latest");
		Moment late = Moment.at(Instant.now());
		live("second", "latest");
		long month = TimeUnit.DAYS.toMicros(30);
		this.test.rewrite(new HistoryStore(this.test.store, id(1)), (time) -> time - month);
		moveBeginning(-month);
		assertAmbiguous(early);
		assertAmbiguous(late);
		assertThat(live("third", "latest")).containsExactly("first", "production", "second");
	}

	@Test
	void historyThatBeganUnderALaterDateIsNotOverlooked() throws Exception {
		live("second", "latest");
		moveBeginning(TimeUnit.DAYS.toMicros(30));
		assertAmbiguous(Moment.at(Instant.now()));
	}

	private void moveBeginning(long micros) throws IOException {
		HistoryName name = HistoryName.list(this.test.store).get(1);
		String file = "histories/" + Item.digits(name.number()) + "-" + name.id() + "-%s.archive-1";
		Files.move(this.test.root.resolve(file.formatted(name.begun())),
				this.test.root.resolve(file.formatted(name.begun() + micros)));
	}

	/**
	 * Start a cluster, return its rows, and add its name to them.
	 */
	private List<String> live(String name, String restore) throws Exception {
		try (DqliteNode node = restored(name, restore).start()) {
			List<String> rows = Sql.rows(url(node, "app"), ROWS);
			Sql.execute(url(node, "app"), "INSERT INTO t VALUES ('" + name + "')");
			return rows;
		}
	}

	private DqliteNode.Builder restored(String name, String restore) {
		return this.test.node(name).setting(NodeKey.RESTORE, restore);
	}

	private void assertAmbiguous(Moment moment) throws IOException {
		assertThatExceptionOfType(AmbiguousRestoreException.class).isThrownBy(() -> this.test.replay(moment))
			.withMessageContainingAll(id(0), id(1), "--history ID");
	}

	private static void awaitWarning(DqliteNode node, String other) {
		Awaiting.until("the node warns",
				() -> String.valueOf(node.archiveStatus().problem()).contains("was in use: " + other));
	}

	private String id(int place) throws IOException {
		return this.test.archive.historyIds().get(place);
	}

	private void removeBases(int place) throws IOException {
		TemporaryDirectory.remove(this.test.root.resolve(id(place)).resolve("base"));
	}

	private void remove(String names) throws IOException {
		for (Path file : files()) {
			if (file.getFileName().toString().matches(names)) {
				Files.delete(file);
			}
		}
	}

	private List<Path> files() throws IOException {
		List<Path> files = new ArrayList<>();
		try (DirectoryStream<Path> folders = Files.newDirectoryStream(this.test.root, "[!.]*")) {
			for (Path folder : folders) {
				try (Stream<Path> inner = Files.walk(folder)) {
					inner.filter(Files::isRegularFile).forEach(files::add);
				}
			}
		}
		return files.stream().sorted().toList();
	}

}
