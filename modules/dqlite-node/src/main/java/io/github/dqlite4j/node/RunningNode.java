package io.github.dqlite4j.node;

import java.nio.file.Path;

import io.github.dqlite4j.node.archive.ArchiveStatus;
import org.jspecify.annotations.Nullable;

/**
 * A node started by this application, either in its own process ({@link DqliteNode}) or
 * in another one. Thread-safe.
 */
public interface RunningNode extends AutoCloseable {

	/**
	 * Return the id of the node in the cluster.
	 * @return the id, an unsigned number other than 0
	 */
	long id();

	/**
	 * Return the address at which clients and other nodes reach the node. It never
	 * changes.
	 * @return {@code host:port}, with the host name if one was configured and IPv6
	 * addresses in brackets
	 */
	String address();

	/**
	 * Return the directory that holds the node's data.
	 * @return the absolute path, free of symbolic links
	 */
	Path dataDirectory();

	/**
	 * Return the version of the engine and, if known, of its components.
	 * @return for example {@code 1.18.7 (SQLite 3.53.4, …)}
	 */
	String engineVersion();

	/**
	 * Hold back new writes to a database while this node, as the leader, stops. The node
	 * waits up to two seconds for writes in progress, so their outcome is known; new
	 * writes continue on the next leader. Includes the database with the counters of the
	 * sequences.
	 * @param name the name of the database
	 * @throws IllegalArgumentException if the name is invalid
	 */
	void holdBackWritersOf(String name);

	/**
	 * Return how far the archive has come. This does not ask the store.
	 * @return the status, or {@code null} if the node has no archive, or has not begun to
	 * run
	 */
	default @Nullable ArchiveStatus archiveStatus() {
		return null;
	}

	/**
	 * Return what the node can't write to its disk while it runs, such as snapshots. It
	 * keeps trying. Otherwise, return a risk in how the data is kept: a file system that
	 * will vanish, or a missing {@link NodeKey#JOIN} for the time after its loss.
	 * @return a description of the failure or risk, or {@code null} if there is none
	 */
	default @Nullable String diskWarning() {
		return null;
	}

	/**
	 * Hand over leadership and stop the node. Does nothing if the node is already closed.
	 */
	@Override
	void close();

}
