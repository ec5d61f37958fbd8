/**
 * Brings operands into forms that the engine compares, sorts and groups by value.
 * {@link Comparisons} is the entry. {@link CommonType} does the same for the results of
 * one expression.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/types.txt} and
 * {@code answers/order.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.comparisons;

import org.jspecify.annotations.NullMarked;
