/**
 * Walks expressions and queries, and asks the lower layers for the SQL of each node. This
 * is where SQL nests, so {@link Expressions} and {@link TranslatedQuery} call each other.
 * <p>
 * {@link Sources} translates WITH and FROM, then come {@link SelectList} and the other
 * clauses. The result columns are written last, when it is known where they go.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/results.txt} and
 * {@code answers/order.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.queries;

import org.jspecify.annotations.NullMarked;
