/**
 * Creates and replaces indexes. {@link CreateIndex} and {@link IndexEdits} are the
 * entries. Afterwards, {@link SortIndexes} adjusts the second indexes by which decimals
 * and enums are sorted.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the cases in {@code definitions}, and
 * {@code IndexUseTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.indexes;

import org.jspecify.annotations.NullMarked;
