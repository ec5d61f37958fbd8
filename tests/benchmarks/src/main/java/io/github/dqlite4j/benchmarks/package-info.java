/**
 * Compares the speed of the driver with that of a plain socket and of go-dqlite.
 */
@NullMarked
package io.github.dqlite4j.benchmarks;

import org.jspecify.annotations.NullMarked;
