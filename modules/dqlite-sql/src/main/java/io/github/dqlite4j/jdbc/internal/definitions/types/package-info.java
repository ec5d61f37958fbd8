/**
 * Runs the statements for enums and extensions. {@link EnumTypes} and {@link Extensions}
 * are the entries. They record the object in {@code StoredDefinitions}, and a changed
 * enum then alters its columns.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code definitions/postgresql.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.types;

import org.jspecify.annotations.NullMarked;
