package io.github.dqlite4j.node.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.sun.jna.Native;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.libraries.LibraryDirectory;

/**
 * Loads JNA's own native library. By itself, JNA would unpack it in one place only,
 * whatever its permissions.
 */
final class JnaLoader {

	static final String NO_DIRECTORY_REMEDY = "Set the system property java.io.tmpdir to a writable directory that is"
			+ " not mounted noexec and has 10 MB free.";

	private static final String DIRECTORY = "jna.tmpdir";

	/**
	 * More than the size of JNA's library.
	 */
	private static final int ROOM = 256 * 1024;

	private static volatile boolean loaded;

	private JnaLoader() {
	}

	static void load(List<Path> places) throws NodeStartException {
		if (loaded) {
			return;
		}
		String chosen = System.getProperty(DIRECTORY);
		if (chosen != null) {
			initialize(DIRECTORY + " is " + chosen,
					"Remove that system property, or name a writable directory that is not mounted noexec.");
			return;
		}
		LibraryDirectory directory;
		try {
			directory = LibraryDirectory.create(places, JnaLoader::requireUsable);
		}
		catch (IOException ex) {
			// it may be installed, and named by jna.boot.library.path
			initialize(String.valueOf(ex.getMessage()), NO_DIRECTORY_REMEDY);
			return;
		}
		try (directory) {
			System.setProperty(DIRECTORY, directory.path().toString());
			initialize("it was to be unpacked in " + directory.path(),
					"Check the system properties that begin with 'jna.', and that JNA supports this platform.");
		}
		finally {
			System.clearProperty(DIRECTORY);
		}
	}

	private static void requireUsable(LibraryDirectory directory) throws IOException {
		directory.requireExecutable();
		Files.delete(Files.write(directory.path().resolve("room"), new byte[ROOM]));
	}

	private static void initialize(String circumstances, String remedy) throws NodeStartException {
		try {
			// any call initializes the class
			Native.getLastError();
			loaded = true;
		}
		catch (LinkageError ex) {
			throw new NodeStartException(Reason.ENGINE_NOT_AVAILABLE,
					"JNA, which calls the dqlite engine, can't be loaded: " + circumstances + "; the loader says: "
							+ ex.getMessage() + ".",
					remedy, ex);
		}
	}

}
