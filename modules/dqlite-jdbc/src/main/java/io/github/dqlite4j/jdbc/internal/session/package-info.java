/**
 * What an extension can add to the sessions of a connection.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.session;

import org.jspecify.annotations.NullMarked;
