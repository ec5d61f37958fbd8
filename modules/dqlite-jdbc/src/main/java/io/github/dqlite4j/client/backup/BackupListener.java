package io.github.dqlite4j.client.backup;

import java.io.IOException;
import java.nio.file.Path;

import io.github.dqlite4j.protocol.DatabaseName;

/**
 * Receives the progress of a backup. Called by the thread that runs the backup.
 */
public interface BackupListener {

	/**
	 * A listener that does nothing.
	 */
	BackupListener NONE = new BackupListener() {
	};

	/**
	 * Called when a part of a file was written.
	 * @param file the name of the file on the node
	 * @param written the number of bytes written so far
	 * @param length the size of the file in bytes
	 */
	default void progress(String file, long written, long length) {
	}

	/**
	 * Called when a copy is complete under a temporary name. Sequences, each branch and
	 * the list of branches and tags are databases of their own.
	 * @param database the database
	 * @param file the copy, which must not be changed
	 * @throws IOException to reject the copy, which makes the backup fail
	 */
	default void complete(DatabaseName database, Path file) throws IOException {
	}

}
