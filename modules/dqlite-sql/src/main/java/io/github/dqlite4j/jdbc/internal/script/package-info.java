/**
 * Reads SQL scripts, so that Flyway and the tool find the same statements and data.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.script;

import org.jspecify.annotations.NullMarked;
