package io.github.dqlite4j.versions.internal.storage;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A failure of the file of a {@link Scratch}. Maps can't throw a checked exception.
 */
public final class ScratchException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	ScratchException(Path directory, IOException cause) {
		super("Nothing was changed: the changed rows do not fit the heap, and their temporary file in " + directory
				+ " has failed: " + cause + ". Make room there, or set java.io.tmpdir to another directory", cause);
	}

}
