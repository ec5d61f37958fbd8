/**
 * Parses SQL into trees that know their place in the text. What only other databases
 * parse has nodes too. It writes no SQL for them, and knows no schema.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.syntax;

import org.jspecify.annotations.NullMarked;
