/**
 * How another module takes part in the statements of a connection. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.hook;

import org.jspecify.annotations.NullMarked;
