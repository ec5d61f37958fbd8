/**
 * Reads the files of the engine's Raft library, according to their documented formats.
 * Changes nothing and needs no engine.
 */
@NullMarked
package io.github.dqlite4j.node.raft;

import org.jspecify.annotations.NullMarked;
