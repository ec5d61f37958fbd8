package io.github.dqlite4j.node.archive;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link FileStore}.
 */
class FileStoreTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "file:/a/b c", "file:///a/b%20c", "FILE:/a/b c/" })
	void readsTheSpellingsOfADirectory(String url) {
		assertThat(ArchiveStore.open(url, Map.of())).hasToString("file:/a/b c");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/a/b", "file:", "file://a/b", "file:~/a", "file:/a?b=c", "gs://a/b" })
	void refusesWhatNamesNoDirectory(String url) {
		assertThatIllegalArgumentException().isThrownBy(() -> ArchiveStore.open(url, Map.of()))
			.withMessageContaining("write file:/DIRECTORY");
	}

	@ParameterizedTest
	@CsvSource({ "rwxr-xr-x, rwxr-x---, rw-r-----", "rwx------, rwx------, rw-------",
			"rwxrwxrwx, rwxrwx---, rw-rw----" })
	void objectsHaveTheModeOfTheDirectoryWithoutOthers(String ofRoot, String ofFolder, String ofFile)
			throws IOException {
		Path root = this.directory.resolve("archive");
		Files.createDirectories(root.resolve("old"));
		Files.setPosixFilePermissions(root, PosixFilePermissions.fromString(ofRoot));
		Path content = Files.writeString(this.directory.resolve("content"), "abc");
		for (String ofSource : List.of("rw-r--r--", "rw-------")) {
			Files.setPosixFilePermissions(content, PosixFilePermissions.fromString(ofSource));
			ArchiveStore.open("file:" + root, Map.of()).put("old/log/1", content);
			assertThat(List.of("", "old", "old/log", "old/log/1"))
				.map((name) -> PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(name))))
				.containsExactly(ofRoot, ofFolder, ofFolder, ofFile);
		}
	}

	@Test
	void objectWhoseFolderWasNotSyncedIsWrittenAgainBeforeItIsListed() throws IOException {
		Path folder = Files.createDirectory(this.directory.resolve("log"));
		Path content = Files.writeString(this.directory.resolve("content"), "abc");
		Set<Path> failing = new HashSet<>(Set.of(folder));
		ArchiveStore store = storeThatCannotSync(failing);
		assertThatIOException().isThrownBy(() -> store.put("log/1", content));
		Map<String, Long> listed = new HashMap<>();
		store.list("log", "", listed::put);
		assertThat(listed).isEmpty();
		Path doubtful = Files.createLink(this.directory.resolve("doubtful"), folder.resolve("1"));
		failing.clear();
		store.list("log", "", listed::put);
		assertThat(listed).isEqualTo(Map.of("1", 3L));
		assertThat(folder.resolve("1")).hasContent("abc");
		assertThat(Files.isSameFile(doubtful, folder.resolve("1"))).isFalse();
	}

	@Test
	void folderThatWasNotSyncedTakesNoObjectUntilItIs() throws IOException {
		Path history = Files.createDirectory(this.directory.resolve("history"));
		Path content = Files.writeString(this.directory.resolve("content"), "abc");
		Set<Path> failing = new HashSet<>(Set.of(history));
		ArchiveStore store = storeThatCannotSync(failing);
		for (int attempt = 0; attempt < 2; attempt++) {
			assertThatIOException().isThrownBy(() -> store.put("history/log/1", content));
		}
		failing.clear();
		store.put("history/log/1", content);
		assertThat(history.resolve("log/1")).hasContent("abc");
	}

	private ArchiveStore storeThatCannotSync(Set<Path> failing) {
		return new FileStore(this.directory, (path) -> {
			if (failing.contains(path)) {
				throw new IOException("Input/output error");
			}
		});
	}

	@Test
	void largeObjectReachesTheDiskInPortions(@TempDir Path source) throws IOException {
		Path file = source.resolve("base");
		try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
			sparse.setLength(40 << 20);
		}
		List<Long> syncedMegabytes = new ArrayList<>();
		new FileStore(this.directory, (path) -> {
			if (Files.isRegularFile(path)) {
				syncedMegabytes.add(Files.size(path) >> 20);
			}
		}).put("history/base", file);
		assertThat(syncedMegabytes).containsExactly(16L, 32L, 40L);
	}

	@Test
	void volumeThatIsNotMountedIsNoEmptyStore() throws IOException {
		Path root = this.directory.resolve("volume/archive");
		Path content = Files.writeString(this.directory.resolve("content"), "abc");
		Files.createDirectory(root.getParent());
		ArchiveStore store = ArchiveStore.open("file:" + root, Map.of());
		Map<String, Long> listed = new HashMap<>();
		assertThatIOException().isThrownBy(() -> store.list("a", "", listed::put)).withMessageContaining("Mount");
		Files.createDirectory(root);
		store.put("a/1", content);
		store.put("a/2", content);
		store.list("a", "1", listed::put);
		assertThat(listed).isEqualTo(Map.of("2", 3L));
		TemporaryDirectory.remove(root);
		assertThatIOException().isThrownBy(() -> store.put("a/3", content)).withMessageContaining("Mount");
	}

}
