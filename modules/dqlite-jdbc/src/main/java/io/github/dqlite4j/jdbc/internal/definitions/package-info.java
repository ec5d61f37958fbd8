/**
 * Turns the tree of a statement about the schema into steps, with the meaning that it has
 * in PostgreSQL, MySQL or H2. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions;

import org.jspecify.annotations.NullMarked;
