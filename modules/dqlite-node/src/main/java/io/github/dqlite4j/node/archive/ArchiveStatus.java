package io.github.dqlite4j.node.archive;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * What a node knows of its archive.
 *
 * @param lag the age of the oldest commit that the node has not yet found in the archive,
 * or zero. A follower looks less often than the leader uploads, so up to four intervals
 * are normal
 * @param spoolBytes the size of the log that the node keeps for the archive
 * @param gaps how many gaps the node has recorded since it started, and how often it has
 * found the archive emptied
 * @param problem why the last attempt failed, that another cluster writes to the archive,
 * or that it has lost objects; otherwise {@code null}
 */
public record ArchiveStatus(Duration lag, long spoolBytes, long gaps, @Nullable String problem) {

}
