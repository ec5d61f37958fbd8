/**
 * Translates calls of functions. {@link DialectCalls} is the entry for those that SQLite
 * lacks, and is asked first. {@link SqliteCalls} takes the others. A function that needs
 * no rule is only an entry in {@code jdbc.internal.functions}.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/functions.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.calls;

import org.jspecify.annotations.NullMarked;
