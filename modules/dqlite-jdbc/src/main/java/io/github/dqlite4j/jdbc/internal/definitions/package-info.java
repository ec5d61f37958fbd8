/**
 * Runs the definitions and settings of PostgreSQL, MySQL and H2 that the engine lacks,
 * except changes of existing tables. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions;

import org.jspecify.annotations.NullMarked;
