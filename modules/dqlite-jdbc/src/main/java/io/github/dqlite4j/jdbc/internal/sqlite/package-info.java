/**
 * Gives SQLite's own JDBC driver the functions and collations that a schema may name, for
 * the development node and for all that open a backup. Begin at {@code SchemaFunctions}.
 * It also reads the rows of such a file, and checks its indexes ({@code ScanningCheck}).
 * Only this package needs that driver, which its callers bring. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.sqlite;

import org.jspecify.annotations.NullMarked;
