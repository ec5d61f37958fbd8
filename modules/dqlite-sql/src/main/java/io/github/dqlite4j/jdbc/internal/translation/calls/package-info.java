/**
 * Chooses the rule for a function or operator whose operands are translated.
 * {@link Calls} and {@link Operators} are the entries. {@link DialectCalls} has the
 * functions that SQLite lacks, and is asked before {@link SqliteCalls}. A function that
 * needs no rule is only an entry in {@code jdbc.internal.functions}.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/functions.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.calls;

import org.jspecify.annotations.NullMarked;
