/**
 * The format of an archive, and how it is written, pruned and replayed. Not API.
 */
@NullMarked
package io.github.dqlite4j.node.internal.archive;

import org.jspecify.annotations.NullMarked;
