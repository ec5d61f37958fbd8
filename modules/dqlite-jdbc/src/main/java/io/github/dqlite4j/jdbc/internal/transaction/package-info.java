/**
 * The transaction of a connection: its beginning, its failures and its end, and when it
 * is repeated. The entry is {@code Transaction}. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.transaction;

import org.jspecify.annotations.NullMarked;
