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
 */
public record BackupResult(NodeAddress node, Path file, long size, @Nullable Path sequences) {

	/**
	 * Return how many pages were taken from the write-ahead log.
	 * @return 0, because the engine merges its log into the database before it sends it
	 * @deprecated the number no longer varies
	 */
	@Deprecated
	public int walFrames() {
		return 0;
	}

}
