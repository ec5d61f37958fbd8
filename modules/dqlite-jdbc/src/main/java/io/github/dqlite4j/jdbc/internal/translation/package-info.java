/**
 * Rewrites a statement so that it gives the answer of PostgreSQL. {@link Translator} is
 * the entry. Expressions become typed values, and a small class for each rule decides on
 * their SQL. What no rule concerns keeps its text.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation;

import org.jspecify.annotations.NullMarked;
