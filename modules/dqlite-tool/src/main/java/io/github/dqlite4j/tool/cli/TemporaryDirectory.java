package io.github.dqlite4j.tool.cli;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A directory that exists for the duration of a command.
 *
 * @param path the directory
 */
public record TemporaryDirectory(Path path) implements Closeable {

	/**
	 * Create a directory that only its owner can read.
	 * @return the directory
	 * @throws IOException if it can't be created
	 */
	public static TemporaryDirectory create() throws IOException {
		try {
			return new TemporaryDirectory(Files.createTempDirectory("dqlite-"));
		}
		catch (IOException ex) {
			throw new IOException("This command needs a writable temporary directory. Name one with -Djava.io.tmpdir: "
					+ ex.getMessage(), ex);
		}
	}

	@Override
	public void close() throws IOException {
		List<Path> content;
		try (Stream<Path> files = Files.walk(this.path)) {
			content = files.sorted(Comparator.reverseOrder()).toList();
		}
		for (Path file : content) {
			Files.delete(file);
		}
	}

}
