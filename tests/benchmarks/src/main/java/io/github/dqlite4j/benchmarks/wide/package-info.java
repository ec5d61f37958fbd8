/**
 * The wide benchmark: many kinds of an application's work, in turns with PostgreSQL.
 */
@NullMarked
package io.github.dqlite4j.benchmarks.wide;

import org.jspecify.annotations.NullMarked;
