package io.github.dqlite4j.spring.internal.node;

import io.github.dqlite4j.node.archive.ArchiveStatus;
import org.jspecify.annotations.Nullable;

/**
 * The embedded node, as the monitoring of its archive sees it.
 */
@FunctionalInterface
public interface ArchivingNode {

	/**
	 * Return the state of the archive, or {@code null} if the node has none.
	 */
	@Nullable ArchiveStatus archiveStatus();

}
