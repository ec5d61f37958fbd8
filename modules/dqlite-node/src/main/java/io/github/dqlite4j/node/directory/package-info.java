/**
 * Stops and restarts a node whose disk fails or is nearly full. {@link DiskWatch} is the
 * entry. It is not in {@code internal.disk}, because its name is API: it names a logger.
 */
@NullMarked
package io.github.dqlite4j.node.directory;

import org.jspecify.annotations.NullMarked;
