/**
 * All that the driver asks of {@code sqlite_schema}. {@link ObjectQueries} is the entry,
 * and {@link SchemaObject} is one row. Use a query that exists before you add one.
 * <p>
 * The caller runs a query, because each layer has its own kind of connection: a socket, a
 * session, or JDBC on a backup file. {@code ArchitectureTests} fails if another package
 * names the table. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.internal.catalog;

import org.jspecify.annotations.NullMarked;
