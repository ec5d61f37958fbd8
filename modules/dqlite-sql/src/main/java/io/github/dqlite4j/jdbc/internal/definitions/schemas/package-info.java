/**
 * Keeps track of which schema an object is in. {@link SchemaPlacement} is the entry, and
 * checks each {@link DdlTarget} before a statement runs. {@link SchemaCommands} records
 * the result afterwards.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code SchemaTests} and
 * {@code answers/schemas.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.schemas;

import org.jspecify.annotations.NullMarked;
