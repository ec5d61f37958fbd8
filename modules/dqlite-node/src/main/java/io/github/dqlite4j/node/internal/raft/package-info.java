/**
 * The formats of the engine's files: log, snapshots, pages and vote. Needs no engine.
 * {@link RaftDirectory} is the entry, and reads the state of a directory.
 * {@link SegmentEntries} decodes the entries of the log, and {@link Seed} writes the
 * files from which an only member starts.
 */
@NullMarked
package io.github.dqlite4j.node.internal.raft;

import org.jspecify.annotations.NullMarked;
