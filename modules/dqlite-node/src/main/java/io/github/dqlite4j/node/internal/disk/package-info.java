/**
 * Writes to a disk that may fail or fill up. {@link AtomicFile} is the entry for small
 * files, and {@link RepeatedWrites} for those that can wait. {@link DiskReserve} keeps
 * room for an orderly stop, and {@link DiskWatch} stops and restarts the node.
 */
@NullMarked
package io.github.dqlite4j.node.internal.disk;

import org.jspecify.annotations.NullMarked;
