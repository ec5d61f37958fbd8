/**
 * What the reader and the writer of snapshots share. Not API.
 */
@NullMarked
package io.github.dqlite4j.node.raft.internal;

import org.jspecify.annotations.NullMarked;
