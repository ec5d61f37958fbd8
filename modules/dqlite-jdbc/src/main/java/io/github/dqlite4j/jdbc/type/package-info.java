/**
 * Conversion of values in both directions, and the exceptions of JDBC. Independent of
 * connections and statements.
 */
@NullMarked
package io.github.dqlite4j.jdbc.type;

import org.jspecify.annotations.NullMarked;
