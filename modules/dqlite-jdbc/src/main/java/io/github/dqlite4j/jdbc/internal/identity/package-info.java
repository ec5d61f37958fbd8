/**
 * Reads and sets the counters that the engine keeps for serial and identity columns.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.identity;

import org.jspecify.annotations.NullMarked;
