/**
 * Tells the versions module what DDL has changed. {@link AffectedTables} is the entry
 * before a statement runs, and {@link ColumnChanges} compares the columns afterwards.
 * <p>
 * Tests: {@code MergedMigrationTests} in {@code tests/oracle}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.changes;

import org.jspecify.annotations.NullMarked;
