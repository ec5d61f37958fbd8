/**
 * Writes decimals and their calculations. {@link DecimalSql} is the entry, and
 * {@link StoredDecimals} has what differs in a schema.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/decimals.txt} and
 * {@code NumericColumnTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.numbers;

import org.jspecify.annotations.NullMarked;
