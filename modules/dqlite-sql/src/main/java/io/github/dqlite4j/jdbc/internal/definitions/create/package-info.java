/**
 * Creates tables and views. {@link CreateTable} and {@link Views} are the entries.
 * {@link DialectTable} writes each column and constraint in SQLite's syntax. Then the
 * sequences are created, the table, and its indexes and triggers.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the cases in {@code definitions}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.create;

import org.jspecify.annotations.NullMarked;
