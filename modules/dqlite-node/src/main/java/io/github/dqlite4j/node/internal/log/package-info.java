/**
 * Reads the committed entries of a running node, applies entries to SQLite files, and
 * makes the engine's files from those. Not API.
 */
@NullMarked
package io.github.dqlite4j.node.internal.log;

import org.jspecify.annotations.NullMarked;
