/**
 * Gives a table that exists another definition. {@link Rebuild} is the entry, and copies
 * the rows. {@link TableEdit} only replaces the text, if the rows can stay.
 * {@link DecimalKeys} rebuilds the tables whose foreign keys would not match.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the cases in {@code alter}, and
 * {@code InterruptedRebuildTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.rebuild;

import org.jspecify.annotations.NullMarked;
