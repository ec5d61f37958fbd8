/**
 * Checks of change logs that were written for PostgreSQL.
 */
@NullMarked
package io.github.dqlite4j.liquibase.internal;

import org.jspecify.annotations.NullMarked;
