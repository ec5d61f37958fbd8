/**
 * Queries of the schema for {@code DatabaseMetaData} and {@code ResultSetMetaData}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.metadata;

import org.jspecify.annotations.NullMarked;
