package io.github.dqlite4j.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The files that say what the releases offered.
 */
final class Released {

	static final Path DIRECTORY = Path.of("src/test/resources/released");

	private Released() {
	}

	/**
	 * The lines of a file, without comments.
	 */
	static List<String> lines(String name) throws IOException {
		return Files.readAllLines(DIRECTORY.resolve(name))
			.stream()
			.filter((line) -> !line.isEmpty() && !line.startsWith("#"))
			.toList();
	}

}
