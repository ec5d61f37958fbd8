/**
 * Rewrites syntax that SQLite lacks, before any type is known. {@link DialectRewriter} is
 * the entry. It hands each such node to the class for expressions, queries or writes, and
 * the result is parsed again.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/grammar.txt} and
 * {@code answers/statements.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.dialect;

import org.jspecify.annotations.NullMarked;
