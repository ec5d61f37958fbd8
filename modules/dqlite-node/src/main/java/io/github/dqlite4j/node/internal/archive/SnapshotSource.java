package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Path;

/**
 * What the archive needs from the engine for its bases.
 *
 * @param export writes a paged snapshot with all its pages
 * @param replace has the engine replace a damaged snapshot
 * @param request has the engine take a snapshot soon, unless its newest has all entries
 */
public record SnapshotSource(Export export, Runnable replace, Runnable request) {

	/**
	 * Writes a snapshot of the data directory as a whole one.
	 */
	@FunctionalInterface
	public interface Export {

		/**
		 * Create the target, or leave no file.
		 */
		void write(Path snapshot, Path target) throws IOException;

	}

}
