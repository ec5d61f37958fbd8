/**
 * Translates what INSERT and UPDATE store. {@link InsertRows} and {@link Assignments} are
 * the entries. Each value is converted for its column. Then {@code KeptSpellings} and
 * {@link UniqueIgnoringCase} look at the keys of the whole row.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/statements.txt} and
 * {@code answers/unique.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.writes;

import org.jspecify.annotations.NullMarked;
