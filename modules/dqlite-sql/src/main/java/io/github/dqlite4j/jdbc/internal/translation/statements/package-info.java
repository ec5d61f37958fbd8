/**
 * Takes a query or a write apart. {@link StatementTranslator} is the entry.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/statements.txt} and
 * {@code answers/copies.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.statements;

import org.jspecify.annotations.NullMarked;
