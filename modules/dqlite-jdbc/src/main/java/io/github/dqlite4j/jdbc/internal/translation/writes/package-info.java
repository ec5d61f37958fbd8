/**
 * Translates what INSERT and UPDATE store, and writes inside WITH. {@link InsertRows} and
 * {@link Assignments} are the entries. Each value is converted for its column. Then
 * {@link KeptSpellings} and {@link UniqueIgnoringCase} look at the keys of the whole row.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/statements.txt},
 * {@code answers/unique.txt} and {@code answers/with.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.writes;

import org.jspecify.annotations.NullMarked;
