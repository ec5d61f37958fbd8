/**
 * A node for development and tests, which provides SQLite databases with the dqlite
 * protocol.
 */
@NullMarked
package io.github.dqlite4j.development;

import org.jspecify.annotations.NullMarked;
