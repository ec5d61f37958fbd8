package io.github.dqlite4j.node.internal.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tries whether a disk works, which is much cheaper than a start that fails.
 */
public final class DiskProbe {

	/** The engine deletes files with this prefix when it starts. */
	private static final String NAME = "tmp-disk-probe";

	private static final int SIZE = 4096;

	private DiskProbe() {
	}

	/**
	 * Create, write, sync, rename and delete a file.
	 * @throws IOException if one of these fails
	 */
	public static void run(Path directory) throws IOException {
		Path file = directory.resolve(NAME);
		AtomicFile.write(file, new byte[SIZE]);
		Files.delete(file);
	}

}
