package io.github.dqlite4j.node.internal.repair;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Gives a running engine a fault if a file vanishes that its next start needs. The engine
 * itself only notices the loss of the files that it writes to.
 */
public final class FileWatch {

	private final Path directory;

	private final NativeNode engine;

	/** Guards the checks, which the thread that closes the node makes too. */
	private final ReentrantLock lock = new ReentrantLock();

	/** A restart can't mend what has been missing since the last one. */
	private boolean wasComplete;

	private @Nullable FileTime lastChange;

	/** Whether the directory was checked once more after its last change. */
	private boolean isSettled;

	/**
	 * Create the watch for the engine that runs in a directory.
	 */
	public FileWatch(Path directory, NativeNode engine) {
		this.directory = directory;
		this.engine = engine;
		check();
	}

	/**
	 * Check the files if the directory has changed. Two changes in quick succession can
	 * have the same time, so each causes two checks. For one thread.
	 */
	public void checkIfChanged() {
		FileTime change = timeOfChange();
		boolean hasChanged = change == null || !change.equals(this.lastChange);
		this.lastChange = change;
		if (hasChanged || !this.isSettled) {
			this.isSettled = check() && !hasChanged;
		}
	}

	private @Nullable FileTime timeOfChange() {
		try {
			return Files.getLastModifiedTime(this.directory);
		}
		catch (IOException ex) {
			return null;
		}
	}

	/**
	 * Check the files.
	 * @return whether they could be checked
	 */
	public boolean check() {
		this.lock.lock();
		try {
			String missing = missing();
			if (missing == null) {
				this.wasComplete = true;
			}
			// a listing can miss a file that is being renamed
			else if (this.wasComplete && missing.equals(missing())) {
				this.engine.reportFault("it no longer finds " + missing);
			}
			return true;
		}
		catch (IOException ex) {
			// the record of the progress is being written, or descriptors are short
			return false;
		}
		finally {
			this.lock.unlock();
		}
	}

	private @Nullable String missing() throws IOException {
		try {
			return RaftDirectory.missingFile(this.directory);
		}
		catch (NoSuchFileException ex) {
			return String.valueOf(ex.getFile());
		}
	}

}
