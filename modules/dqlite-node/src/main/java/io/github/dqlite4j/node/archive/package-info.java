/**
 * Where a node keeps its archive, and how far that has come. {@link ArchiveStore} is the
 * entry.
 */
@NullMarked
package io.github.dqlite4j.node.archive;

import org.jspecify.annotations.NullMarked;
