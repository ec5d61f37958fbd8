package io.github.dqlite4j.node.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
