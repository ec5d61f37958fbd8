/**
 * Writes single clauses of a definition in SQLite's syntax, without reading the schema.
 * {@link Defaults} and {@link Collations} are the entries, and {@link Edits} puts their
 * results into the statement. {@link StoredCalculations} goes the other way, from stored
 * SQL to what was written.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the cases in {@code definitions}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.clauses;

import org.jspecify.annotations.NullMarked;
