package io.github.dqlite4j.node.internal.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The free space on the disk of a node.
 */
@FunctionalInterface
public interface DiskSpace {

	/**
	 * Return the free space. This takes microseconds.
	 * @return the number of bytes that this process can still write
	 * @throws IOException if the free space is unknown
	 */
	long usable() throws IOException;

	/**
	 * Return the free space on the disk of a directory.
	 * @param directory an existing directory
	 * @return the free space
	 * @throws IOException if the disk is not found
	 */
	static DiskSpace of(Path directory) throws IOException {
		return Files.getFileStore(directory)::getUsableSpace;
	}

	/**
	 * Finds the disk of a directory.
	 */
	@FunctionalInterface
	interface Finder {

		/**
		 * Find the disk.
		 * @param directory an existing directory
		 * @return its free space
		 * @throws IOException if the disk is not found
		 */
		DiskSpace find(Path directory) throws IOException;

	}

}
