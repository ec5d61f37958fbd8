/**
 * Parses queries, writes and their expressions into trees that know their place in the
 * text. It respells what only other databases parse, and knows no types.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.syntax;

import org.jspecify.annotations.NullMarked;
