/**
 * Finds and keeps values that are stored in another spelling than the driver's, as by an
 * earlier release or a program for SQLite. {@link EqualSpellings}, {@link TimeOperands}
 * and {@link UnconvertedDates} serve comparisons, and {@link KeptSpellings} serves
 * writes.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code SpellingTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.spellings;

import org.jspecify.annotations.NullMarked;
