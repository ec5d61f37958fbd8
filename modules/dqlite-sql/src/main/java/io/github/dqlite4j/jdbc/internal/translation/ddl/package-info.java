/**
 * Translates definitions. {@link DdlTranslator} is the entry. After the expressions of a
 * table, {@link DeclaredTypeGuard} replaces types, and {@link SerialKeys} serial keys.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/stored.txt} and
 * {@code definitions}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.ddl;

import org.jspecify.annotations.NullMarked;
