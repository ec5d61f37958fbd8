/**
 * The implementation of {@code java.sql}: connections, statements, results and metadata.
 * The packages below execute statements, parse SQL and convert values.
 */
@NullMarked
package io.github.dqlite4j.jdbc;

import org.jspecify.annotations.NullMarked;
