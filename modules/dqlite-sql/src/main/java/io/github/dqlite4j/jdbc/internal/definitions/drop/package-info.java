/**
 * Drops and empties tables. {@link DropTables} and {@link Truncate} are the entries. They
 * first look at what refers to the tables, and then treat them as one {@link TableGroup}.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the cases in {@code alter}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.drop;

import org.jspecify.annotations.NullMarked;
