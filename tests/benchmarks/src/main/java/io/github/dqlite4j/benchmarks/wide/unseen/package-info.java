/**
 * The kinds of work that test whether a tuning helps other queries than those that guided
 * it. Whoever tunes neither reads nor runs them until the work is done.
 */
@NullMarked
package io.github.dqlite4j.benchmarks.wide.unseen;

import org.jspecify.annotations.NullMarked;
