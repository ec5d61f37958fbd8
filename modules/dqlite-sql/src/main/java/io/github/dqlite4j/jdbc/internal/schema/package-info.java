/**
 * The model of a table with its columns, keys and types, the forms in which a schema of
 * SQLite holds what other databases have, and the conversion of values to what a column
 * stores.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.schema;

import org.jspecify.annotations.NullMarked;
