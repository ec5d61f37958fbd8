package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Puts a temporary directory on tmpfs, with {@code @TempDir(factory = Tmpfs.class)}. The
 * quota of a node in such a directory follows its memory, so a test can fill it quickly.
 */
public final class Tmpfs implements TempDirFactory {

	@Override
	public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension) throws IOException {
		return Files.createTempDirectory(Path.of("/dev/shm"), "dqlite-test-");
	}

}
