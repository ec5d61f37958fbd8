/**
 * The rewrites that PostgreSQL's planner makes and SQLite's does not. Each is a pass from
 * an analyzed statement to another one with the same answers. {@link Rewrite} lists them.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/rewrites.txt} and
 * {@code RewriteTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import org.jspecify.annotations.NullMarked;
