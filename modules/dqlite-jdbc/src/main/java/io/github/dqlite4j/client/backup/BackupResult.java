package io.github.dqlite4j.client.backup;

import java.nio.file.Path;

import io.github.dqlite4j.client.net.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * A completed backup.
 *
 * @param node the leader that sent it
 * @param file the database as a plain SQLite file
 * @param size the size of the file in bytes
 * @param sequences the file with the counters of the sequences, or {@code null} if the
 * database has none
 * @param branches the file with the branches and tags, or {@code null} if the database
 * has no versions
 */
public record BackupResult(NodeAddress node, Path file, long size, @Nullable Path sequences, @Nullable Path branches) {

	/**
	 * Create the result for a database without versions.
	 * @param node the leader that sent it
	 * @param file the database as a plain SQLite file
	 * @param size the size of the file in bytes
	 * @param sequences the file with the counters of the sequences, or {@code null}
	 */
	public BackupResult(NodeAddress node, Path file, long size, @Nullable Path sequences) {
		this(node, file, size, sequences, null);
	}

}
