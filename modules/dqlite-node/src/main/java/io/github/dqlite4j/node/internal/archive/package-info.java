/**
 * The format of an archive, and how it is written, pruned and replayed. {@link Archiver}
 * is the entry for writing, and {@link Archive} for reading. Not API.
 */
@NullMarked
package io.github.dqlite4j.node.internal.archive;

import org.jspecify.annotations.NullMarked;
