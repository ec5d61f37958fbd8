package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.FileDamage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for a disk that changes the files of a restore or of an increment, while the
 * archive is sound.
 */
@Tag("slow")
class DamagedWorkFileTests {

	private static final int PAGES = 100;

	@TempDir
	private Path directory;

	@Test
	void changedPageOfAnIncrementIsNotStored() throws IOException {
		ModelHistory model = new ModelHistory(this.directory);
		model.commit("app", PAGES, IntStream.rangeClosed(2, PAGES).toArray());
		Item whole = model.base();
		model.commit("app", PAGES, 2);
		model.commit("app", PAGES, 9);
		model.store.hook = (request) -> {
			for (Path file : workFiles(model.spool.file(""))) {
				FileDamage.flip(file, 5000);
			}
		};
		assertThatIOException()
			.isThrownBy(() -> new IncrementWriter(model.history, model.spool).write(List.of(whole), model.last(),
					PAGES * 4096L, this.directory.resolve("increment")))
			.withMessageContaining("Check the disk");
	}

	@Test
	void changedPartOfALargeTransactionIsNotRestored() throws IOException {
		ModelHistory model = new ModelHistory(this.directory);
		model.part("app", 3, true, false, 1, 2);
		model.part("app", 3, false, true, 3);
		Path files = this.directory.resolve("files");
		assertThatIOException().isThrownBy(() -> model.archive.replay(null, Moment.LATEST, files, (done, total) -> {
			try {
				for (Path file : workFiles(files)) {
					FileDamage.flip(file);
				}
			}
			catch (IOException ex) {
				throw new AssertionError(ex);
			}
		})).withMessageContaining("Check the disk");
		assertThat(files).isEmptyDirectory();
	}

	@Test
	void changedDatabaseFoundsNoCluster() throws Exception {
		TestArchive test = archiveWithARow();
		Replayed replayed = test.replay(Moment.LATEST);
		FileDamage.flip(replayed.databases().get("app"));
		assertThatIOException().isThrownBy(() -> test.seeded(replayed)).withMessageContaining("Check the disk");
	}

	@Test
	void changedDownloadIsFetchedAgainAndDoesNotAccuseTheObject() throws Exception {
		TestArchive test = archiveWithARow();
		AtomicBoolean isDamaged = new AtomicBoolean();
		test.store.afterGet = (name, file) -> {
			if (!isDamaged.getAndSet(true)) {
				FileDamage.flip(file);
			}
		};
		assertThat(new Archive(test.store).verify(test.history().id(), Archive.Progress.NONE)).isEmpty();
		assertThat(isDamaged).isTrue();
	}

	private TestArchive archiveWithARow() throws Exception {
		TestArchive test = new TestArchive(this.directory);
		try (DqliteNode node = test.node("a").start()) {
			test.commit(node, "CREATE TABLE t AS SELECT randomblob(100000) AS a");
		}
		return test;
	}

	private static List<Path> workFiles(Path folder) throws IOException {
		try (Stream<Path> files = Files.list(folder)) {
			return files.filter((file) -> file.toString().endsWith(".db") && file.toFile().length() > 0).toList();
		}
	}

}
