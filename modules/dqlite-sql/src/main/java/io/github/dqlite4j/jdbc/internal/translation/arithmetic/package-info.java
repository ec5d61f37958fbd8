/**
 * Translates {@code + - * / %} on numbers, times and intervals. {@link Arithmetic} is the
 * entry, and chooses by the types of the operands.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/decimals.txt} and
 * {@code answers/intervals.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.arithmetic;

import org.jspecify.annotations.NullMarked;
