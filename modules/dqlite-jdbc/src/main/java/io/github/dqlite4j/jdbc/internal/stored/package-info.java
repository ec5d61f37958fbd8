/**
 * How a schema of SQLite holds the defaults, enums and triggers of other databases. Not
 * for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.stored;

import org.jspecify.annotations.NullMarked;
