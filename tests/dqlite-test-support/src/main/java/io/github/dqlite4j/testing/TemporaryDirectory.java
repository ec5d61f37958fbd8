package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A temporary directory that is deleted with its content when it is closed. For objects
 * that outlive a test class, and therefore JUnit's own temporary directory.
 *
 * @param path the path
 */
public record TemporaryDirectory(Path path) implements AutoCloseable {

	/**
	 * Create a temporary directory.
	 * @param name the prefix of its name
	 * @return the directory, which must be closed
	 * @throws IOException if it can't be created
	 */
	public static TemporaryDirectory create(String name) throws IOException {
		return new TemporaryDirectory(Files.createTempDirectory(name));
	}

	/**
	 * Delete the directory.
	 * @throws IOException if a file can't be deleted
	 */
	@Override
	public void close() throws IOException {
		remove(this.path);
	}

	/**
	 * Delete a directory with its content.
	 * @param directory the directory
	 * @throws IOException if a file can't be deleted
	 */
	public static void remove(Path directory) throws IOException {
		List<Path> deepestFirst;
		try (Stream<Path> files = Files.walk(directory)) {
			deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
		}
		for (Path file : deepestFirst) {
			Files.delete(file);
		}
	}

}
