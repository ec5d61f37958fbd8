/**
 * Translates comparisons, BETWEEN, IN and LIKE. {@link Predicates} is the entry.
 * {@link Comparisons} brings the operands into one form, and the package {@code indexes}
 * then adds what an index needs.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/types.txt} and
 * {@code SpellingTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.comparisons;

import org.jspecify.annotations.NullMarked;
