/**
 * Parses, checks and rewrites SQL text. Does not communicate with the engine.
 */
@NullMarked
package io.github.dqlite4j.jdbc.sql;

import org.jspecify.annotations.NullMarked;
