/**
 * Keeps the holder of a write lock from waiting for a pool. {@code SparePools} puts a
 * proxy in front of each pool, and {@code SparePool} decides where a connection comes
 * from.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.pool.spare;

import org.jspecify.annotations.NullMarked;
