/**
 * Runs the supported part of PL/pgSQL. {@link DoBlock} and {@link Triggers} are the
 * entries. A trigger function is first only recorded, and CREATE TRIGGER then writes it
 * as triggers of SQLite.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code definitions/guards.txt} and
 * {@code definitions/postgresql.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.routines;

import org.jspecify.annotations.NullMarked;
