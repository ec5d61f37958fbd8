package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Compiles {@code write-cache.c} with a compiler that the build of the engine uses.
 */
final class WriteCacheLibrary {

	private static final String SCRIPT = """
			for cc in "${CC:-}" "$1"/.cache/dqlite4j/tools-*/bin/"$(uname -m)"-cc cc; do
				if command -v "$cc" > /dev/null; then
					exec "$cc" -O1 -U_FORTIFY_SOURCE -shared -fPIC -o write-cache.so write-cache.c -ldl -lpthread
				fi
			done
			echo "There is no C compiler. Build the engine first, or name one in the variable CC."
			exit 1
			""";

	private WriteCacheLibrary() {
	}

	/**
	 * Compile the library.
	 * @param directory an existing directory for it
	 * @return the library
	 * @throws IOException if it can't be compiled
	 */
	static Path compile(Path directory) throws IOException {
		try (InputStream source = Objects.requireNonNull(WriteCache.class.getResourceAsStream("/write-cache.c"))) {
			Files.write(directory.resolve("write-cache.c"), source.readAllBytes());
		}
		ProcessBuilder builder = new ProcessBuilder("sh", "-c", SCRIPT, "sh", System.getProperty("user.home"));
		// the sanitizer is for nodes
		builder.environment().remove("LD_PRELOAD");
		Process compiler = builder.directory(directory.toFile()).redirectErrorStream(true).start();
		String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		if (compiler.onExit().join().exitValue() != 0) {
			throw new IOException("The library for power failures can't be compiled: " + output);
		}
		return directory.resolve("write-cache.so").toAbsolutePath();
	}

}
