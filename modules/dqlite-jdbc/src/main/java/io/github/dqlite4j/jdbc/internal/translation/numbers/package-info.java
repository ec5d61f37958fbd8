/**
 * Calculates with integers, decimals and doubles. {@link Arithmetic} is the entry. It
 * chooses by the types of the operands, and {@link DecimalSql} then writes what must be
 * exact.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/decimals.txt} and
 * {@code NumericColumnTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.numbers;

import org.jspecify.annotations.NullMarked;
