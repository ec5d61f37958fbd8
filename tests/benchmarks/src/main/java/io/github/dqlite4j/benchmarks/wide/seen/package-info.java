/**
 * The kinds of work that may guide a tuning.
 */
@NullMarked
package io.github.dqlite4j.benchmarks.wide.seen;

import org.jspecify.annotations.NullMarked;
