/**
 * R2DBC on top of the JDBC driver. Each connection calls the driver on a thread of its
 * own. Nothing that a subscriber's thread runs may block or take a lock.
 */
@NullMarked
package io.github.dqlite4j.r2dbc;

import org.jspecify.annotations.NullMarked;
