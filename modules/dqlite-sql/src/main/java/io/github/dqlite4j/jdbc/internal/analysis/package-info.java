/**
 * Resolves the names and types of a parsed statement, and prints nothing.
 * <p>
 * {@link Analysis} is the entry and holds the results. {@code QueryAnalyzer} visits the
 * clauses in the order in which SQL makes names visible: WITH, FROM, the result columns,
 * and the rest. {@code SourceAnalyzer} puts the tables into a {@link Namespace}.
 * {@code ExpressionAnalyzer} gives each name its {@link Binding} and each expression its
 * {@link Facts}. {@link TypeCheck}, {@code GroupingCheck} and {@code OrderCheck} refuse
 * what PostgreSQL would, and {@link MeaningCheck} what needs the meaning of a type that
 * is only stored as a text.
 * <p>
 * {@code AnalysisTests} are beside this package. The answers are tested in
 * {@code tests/dqlite-integration-tests} under {@code types}, and in
 * {@code tests/oracle}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.analysis;

import org.jspecify.annotations.NullMarked;
