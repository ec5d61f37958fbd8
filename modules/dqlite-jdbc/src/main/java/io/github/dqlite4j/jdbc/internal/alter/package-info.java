/**
 * Changes, empties and drops tables and indexes with the meaning that these statements
 * have in other databases. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.alter;

import org.jspecify.annotations.NullMarked;
