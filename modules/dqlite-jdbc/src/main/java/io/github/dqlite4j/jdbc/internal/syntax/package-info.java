/**
 * Parses queries, writes and their expressions into trees that know their place in the
 * text. It knows no schema and changes nothing.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.syntax;

import org.jspecify.annotations.NullMarked;
