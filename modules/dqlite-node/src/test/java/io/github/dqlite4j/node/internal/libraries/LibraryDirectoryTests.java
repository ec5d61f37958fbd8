package io.github.dqlite4j.node.internal.libraries;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

class LibraryDirectoryTests {

	@TempDir
	private Path root;

	@ParameterizedTest
	@CsvSource({ "755, true", "1777, true", "777, false", "2775, false" })
	void avoidsPlacesBelowADirectoryThatOthersCanChange(String mode, boolean taken) throws IOException {
		assumeThat(OtherUsers.findWritable(this.root)).isNull();
		directory("shared", mode);
		Path first = directory("shared/own", "700");
		Path link = Files.createSymbolicLink(this.root.resolve("link"), first);
		Path second = directory("second", "700");
		try (LibraryDirectory directory = LibraryDirectory.create(List.of(link, second),
				LibraryDirectory::requireExecutable)) {
			assertThat(directory.path()).hasParent(taken ? first : second);
			assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.path())))
				.isEqualTo("rwx------");
		}
		assertThat(first).isEmptyDirectory();
		assertThat(second).isEmptyDirectory();
	}

	@Test
	void removesLeftoversButFollowsNoLink() throws IOException {
		Path left = LibraryDirectory.create(List.of(this.root), LibraryDirectory::requireExecutable).path();
		Path kept = Files.createFile(directory("other", "700").resolve("kept"));
		Files.createSymbolicLink(this.root.resolve("dqlite-libraries-link"), kept.getParent());
		LibraryDirectory.removeLeftovers(this.root);
		assertThat(left).doesNotExist();
		assertThat(kept).exists();
	}

	private Path directory(String name, String mode) throws IOException {
		return Files.setAttribute(Files.createDirectory(this.root.resolve(name)), "unix:mode",
				Integer.parseInt(mode, 8));
	}

}
