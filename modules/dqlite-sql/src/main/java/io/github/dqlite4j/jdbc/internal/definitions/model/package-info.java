/**
 * Describes the tables that exist. {@link StoredSchema} is the entry, and finds a
 * {@link StoredTable}. A {@link TableDraft} is its parsed definition, which a statement
 * can change and print again.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the cases in {@code alter}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.model;

import org.jspecify.annotations.NullMarked;
