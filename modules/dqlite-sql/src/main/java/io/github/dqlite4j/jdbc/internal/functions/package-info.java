/**
 * The signatures of functions and operators, and JDBC's escapes. {@link Signatures} is
 * the entry, and {@code SignatureTests} in {@code tests/oracle} compares it with
 * PostgreSQL.
 * <p>
 * The package also writes the functions of other databases with those that any SQLite
 * has: it takes and returns SQL, and knows no tables or zones.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.functions;

import org.jspecify.annotations.NullMarked;
