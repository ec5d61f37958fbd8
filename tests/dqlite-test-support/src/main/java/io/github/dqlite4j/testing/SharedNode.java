package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A node in its own process for all tests of this process. It is started on first use and
 * removed with its data at the end.
 */
public final class SharedNode {

	private static final Path directory = Path.of("target", "shared-node-" + ProcessHandle.current().pid())
		.toAbsolutePath();

	private static final AtomicInteger databases = new AtomicInteger();

	private static final NodeProcess node = start();

	private SharedNode() {
	}

	private static NodeProcess start() {
		NodeProcess started = NodeProcess.launch(directory.resolve("data"));
		Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(started)));
		return started.awaitReady();
	}

	private static void remove(NodeProcess process) {
		process.close();
		try {
			TemporaryDirectory.remove(directory);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return the URL of an empty database.
	 */
	public static String createDatabase() {
		return "jdbc:dqlite://" + node.address() + "/db" + databases.incrementAndGet();
	}

	/**
	 * Create a directory for files of a test, which is removed with the node.
	 */
	public static Path createDirectory() {
		try {
			return Files.createTempDirectory(directory, "test");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
