/**
 * Runs ALTER TABLE. {@link AlterTable} is the entry. {@link ColumnActions},
 * {@link ConstraintActions} and {@link Identities} change the draft of one
 * {@link TableAlteration}, which ends with SQLite's own statements or a {@code Rebuild}.
 * {@link IndexActions} also runs DROP INDEX and ALTER INDEX, whose index may be a key of
 * the table.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the cases in {@code alter}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.alter;

import org.jspecify.annotations.NullMarked;
