/**
 * Rewrites a statement so that it gives the answer of PostgreSQL. {@link Translator} is
 * the entry, and a {@link Translation} the result. Expressions become typed values, and a
 * small class for each rule decides on their SQL. What no rule concerns keeps its text.
 * <p>
 * The rules are in layers, one package each, which {@code docs/project/architecture.md}
 * lists. A layer only uses those below it.
 * <p>
 * Most tests are in the module {@code dqlite-integration-tests}: {@code AnswerTests} runs
 * the cases in {@code src/test/resources/answers}, and {@code src/test/record} has the
 * SQL that each sends. {@code tests/oracle} compares random statements with PostgreSQL.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation;

import org.jspecify.annotations.NullMarked;
