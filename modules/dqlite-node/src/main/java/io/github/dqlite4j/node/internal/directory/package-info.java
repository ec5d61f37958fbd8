/**
 * Our own files in the data directory of a node: lock, identity, cluster and last known
 * members. {@link DataDirectory} is the entry. The engine's files are in {@code raft}.
 */
@NullMarked
package io.github.dqlite4j.node.internal.directory;

import org.jspecify.annotations.NullMarked;
