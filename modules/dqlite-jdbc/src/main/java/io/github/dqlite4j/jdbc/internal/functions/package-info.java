/**
 * The table of functions, and JDBC's escapes. It writes the functions of other databases
 * with those that any SQLite has: it takes and returns SQL, and knows no tables or zones.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.functions;

import org.jspecify.annotations.NullMarked;
