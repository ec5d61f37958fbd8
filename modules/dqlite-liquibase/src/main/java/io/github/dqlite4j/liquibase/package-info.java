/**
 * Liquibase support for dqlite: table changes that SQLite does not support, and a lock
 * that is released when its holder crashes.
 */
@NullMarked
package io.github.dqlite4j.liquibase;

import org.jspecify.annotations.NullMarked;
