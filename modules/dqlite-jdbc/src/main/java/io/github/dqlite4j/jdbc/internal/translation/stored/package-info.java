/**
 * Translates the SQL that a schema stores, which any SQLite must be able to run.
 * {@link DdlTranslator} is the entry. {@link StoredSql} translates the expressions, then
 * {@link DeclaredTypeGuard} replaces types, and {@link SerialKeys} serial keys.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/stored.txt},
 * {@code answers/copies.txt} and the cases in {@code definitions}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.stored;

import org.jspecify.annotations.NullMarked;
