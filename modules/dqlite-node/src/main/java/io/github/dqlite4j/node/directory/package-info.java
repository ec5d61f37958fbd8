/**
 * The data directory of a node: lock, identity, last known members and disk space. The
 * engine's files are read by {@code node.raft}.
 */
@NullMarked
package io.github.dqlite4j.node.directory;

import org.jspecify.annotations.NullMarked;
