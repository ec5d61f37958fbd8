/**
 * Finds what the engine would accept with another meaning than PostgreSQL.
 * {@link SemanticDifferences} doubts or warns of it, and {@link OverflowGuards} lets the
 * node refuse an integer that is out of range.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.checks;

import org.jspecify.annotations.NullMarked;
