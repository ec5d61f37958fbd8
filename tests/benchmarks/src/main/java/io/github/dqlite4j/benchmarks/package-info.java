/**
 * Measures the driver and the node, also beside PostgreSQL and the previous release.
 */
@NullMarked
package io.github.dqlite4j.benchmarks;

import org.jspecify.annotations.NullMarked;
