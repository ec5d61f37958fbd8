/**
 * Rewrites a statement so that it gives the answer of PostgreSQL. {@link Translator} is
 * the entry. Expressions become typed values, and a small class for each rule decides on
 * their SQL. What no rule concerns keeps its text.
 * <p>
 * The order is: {@code DialectRewriter} replaces syntax that SQLite lacks, the package
 * {@code analysis} resolves names and types, {@link StatementTranslator} takes the
 * statement apart, and {@link Expressions} asks a rule for the {@link Value} of each
 * node. The result is a {@link Translation}. The rules are in a package for each subject,
 * and call each other as SQL nests.
 * <p>
 * Most tests are in the module {@code dqlite-integration-tests}: {@code AnswerTests} runs
 * the cases in {@code src/test/resources/answers}, and {@code src/test/record} has the
 * SQL that each sends. {@code tests/oracle} compares random statements with PostgreSQL.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation;

import org.jspecify.annotations.NullMarked;
