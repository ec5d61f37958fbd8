/**
 * Microbenchmarks for parts of the driver.
 */
@NullMarked
package io.github.dqlite4j.benchmarks.jmh;

import org.jspecify.annotations.NullMarked;
