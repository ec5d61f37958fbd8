/**
 * Writes the functions of other databases with those that any SQLite has. It takes and
 * returns SQL, and knows no types, tables or zones.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.functions;

import org.jspecify.annotations.NullMarked;
