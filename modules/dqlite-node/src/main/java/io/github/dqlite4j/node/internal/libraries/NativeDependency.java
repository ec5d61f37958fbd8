package io.github.dqlite4j.node.internal.libraries;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * A dependency that unpacks a native library of its own. By itself, it would try one
 * place, whatever its permissions. So it is first loaded with a {@link LibraryDirectory}
 * in its system property, unless the application has set that.
 */
public enum NativeDependency {

	/** Calls the engine. */
	JNA("JNA", "jna.tmpdir", 256),

	/** Reads backups, and runs the development node. */
	SQLITE_JDBC("SQLite", "org.sqlite.tmpdir", 2048);

	private final ReentrantLock lock = new ReentrantLock();

	private final String title;

	private final String property;

	/**
	 * More than the size of the library.
	 */
	private final int kilobytes;

	private boolean loaded;

	NativeDependency(String title, String property, int kilobytes) {
		this.title = title;
		this.property = property;
		this.kilobytes = kilobytes;
	}

	/**
	 * Load the library, unless that is done.
	 * @param dataDirectory a place for it if the temporary directory will not do
	 * @param firstUse makes the dependency load it
	 */
	public void load(@Nullable Path dataDirectory, Callable<?> firstUse) throws NodeStartException {
		this.lock.lock();
		try {
			if (this.loaded) {
				return;
			}
			String chosen = System.getProperty(this.property);
			if (chosen != null) {
				run(firstUse, this.property + " is " + chosen,
						"Remove that system property, or name a writable directory that is not mounted noexec.");
			}
			else if (!"Linux".equals(System.getProperty("os.name"))) {
				run(firstUse, "the temporary directory is " + System.getProperty("java.io.tmpdir"),
						LibraryDirectory.REMEDY);
			}
			else {
				loadFromOwnDirectory(dataDirectory, firstUse);
			}
			this.loaded = true;
		}
		finally {
			this.lock.unlock();
		}
	}

	private void loadFromOwnDirectory(@Nullable Path dataDirectory, Callable<?> firstUse) throws NodeStartException {
		LibraryDirectory directory;
		try {
			directory = LibraryDirectory.create(LibraryDirectory.places(dataDirectory), this::requireUsable);
		}
		catch (IOException ex) {
			// the library may be installed, and need no directory
			run(firstUse, String.valueOf(ex.getMessage()), LibraryDirectory.REMEDY);
			return;
		}
		try (directory) {
			System.setProperty(this.property, directory.path().toString());
			run(firstUse, "it was to be unpacked in " + directory.path(),
					"Check the system properties of " + this.title + ", and that it supports this platform.");
		}
		finally {
			System.clearProperty(this.property);
		}
	}

	private void requireUsable(LibraryDirectory directory) throws IOException {
		directory.requireExecutable();
		Files.delete(Files.write(directory.path().resolve("room"), new byte[this.kilobytes * 1024]));
	}

	private void run(Callable<?> firstUse, String circumstances, String remedy) throws NodeStartException {
		try {
			firstUse.call();
		}
		catch (Exception | LinkageError ex) {
			throw new NodeStartException(Reason.ENGINE_NOT_AVAILABLE,
					this.title + " cannot be loaded on " + System.getProperty("os.name") + " ("
							+ System.getProperty("os.arch") + "): " + circumstances + "; the loader says: "
							+ ex.getMessage() + ".",
					remedy, ex);
		}
	}

}
