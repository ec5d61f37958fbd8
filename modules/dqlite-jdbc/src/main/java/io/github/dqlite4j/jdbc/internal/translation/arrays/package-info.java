/**
 * Translates arrays, which are stored as JSON. {@link ArrayCalls} is the entry.
 * {@link ArrayValues} first converts the operands, and {@link ArrayOperations} then joins
 * or searches them.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/arrays.txt} and
 * {@code ArrayTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.arrays;

import org.jspecify.annotations.NullMarked;
