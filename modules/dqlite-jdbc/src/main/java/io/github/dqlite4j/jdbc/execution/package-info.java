/**
 * Runs statements: selects their transaction and session, and repeats them if needed.
 * Independent of the {@code java.sql} facades.
 */
@NullMarked
package io.github.dqlite4j.jdbc.execution;

import org.jspecify.annotations.NullMarked;
