/**
 * Translates the expressions that a schema stores, which any SQLite must be able to run.
 * {@link StoredSql} is the entry.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/stored.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.stored;

import org.jspecify.annotations.NullMarked;
