/**
 * Finds what the engine would accept with another meaning than PostgreSQL.
 * {@link SemanticDifferences} doubts or warns of it, and {@link TypeGuards} lets the node
 * refuse an operand of the wrong type.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.checks;

import org.jspecify.annotations.NullMarked;
