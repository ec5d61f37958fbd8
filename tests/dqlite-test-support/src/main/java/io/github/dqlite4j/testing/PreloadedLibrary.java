package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Compiles a library for the processes of nodes, with a compiler that the build of the
 * engine uses.
 */
public final class PreloadedLibrary {

	private static final String SCRIPT = """
			for cc in "${CC:-}" "$1"/.cache/dqlite4j/tools-*/bin/"$(uname -m)"-cc cc; do
				if command -v "$cc" > /dev/null; then
					exec "$cc" -O1 -U_FORTIFY_SOURCE -shared -fPIC -o "$2.so" "$2.c" -ldl -lpthread
				fi
			done
			echo "There is no C compiler. Build the engine first, or name one in the variable CC."
			exit 1
			""";

	private PreloadedLibrary() {
	}

	/**
	 * Compile the library.
	 * @param name the name of its source, a resource, without {@code .c}
	 * @param directory an existing directory for it
	 * @return the library
	 * @throws IOException if it can't be compiled
	 */
	public static Path compile(String name, Path directory) throws IOException {
		if (directory.toAbsolutePath().toString().matches(".*[ :].*")) {
			// the process would run without the library, and its test prove nothing
			throw new IOException(
					"LD_PRELOAD can't name a file in " + directory + ": use a path without blanks and colons.");
		}
		try (InputStream source = Objects
			.requireNonNull(PreloadedLibrary.class.getResourceAsStream("/" + name + ".c"))) {
			Files.write(directory.resolve(name + ".c"), source.readAllBytes());
		}
		ProcessBuilder builder = new ProcessBuilder("sh", "-c", SCRIPT, "sh", System.getProperty("user.home"), name);
		// the sanitizer is for nodes
		builder.environment().remove("LD_PRELOAD");
		Process compiler = builder.directory(directory.toFile()).redirectErrorStream(true).start();
		String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		if (compiler.onExit().join().exitValue() != 0) {
			throw new IOException("The library " + name + " can't be compiled: " + output);
		}
		return directory.resolve(name + ".so").toAbsolutePath();
	}

}
