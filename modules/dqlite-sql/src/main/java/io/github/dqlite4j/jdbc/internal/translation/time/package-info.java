/**
 * Reads and spells dates and times, which SQLite stores as texts. {@link TimeLiterals}
 * reads a literal, {@link TimeSql} converts between zones and spellings, and
 * {@link TimeComparison} chooses the spelling in which operands are compared.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/times.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.time;

import org.jspecify.annotations.NullMarked;
