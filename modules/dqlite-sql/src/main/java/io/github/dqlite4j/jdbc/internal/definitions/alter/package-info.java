/**
 * Runs ALTER TABLE. {@link AlterTable} is the entry. {@link ColumnActions} and
 * {@link ConstraintActions} change the draft of one {@link TableAlteration}, which ends
 * with SQLite's own statements or a {@link Rebuild}.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the cases in {@code alter}, and
 * {@code InterruptedRebuildTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.alter;

import org.jspecify.annotations.NullMarked;
