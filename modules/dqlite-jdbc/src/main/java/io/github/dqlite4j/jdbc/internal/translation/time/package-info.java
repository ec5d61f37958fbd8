/**
 * Calculates with dates, times and intervals, which SQLite stores as texts.
 * {@link TimeCalls}, {@link Intervals} and {@link TimeComparisons} are the entries.
 * {@link TimeLiterals} first reads a literal, and {@link TimeSql} brings each operand
 * into one form.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/times.txt},
 * {@code answers/intervals.txt} and {@code answers/infinity.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.time;

import org.jspecify.annotations.NullMarked;
