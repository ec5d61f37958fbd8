/**
 * The schemas of the wide benchmark, and their rows.
 */
@NullMarked
package io.github.dqlite4j.benchmarks.wide.data;

import org.jspecify.annotations.NullMarked;
