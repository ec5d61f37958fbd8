/**
 * Ties sequences to identity columns and tables. {@link Identities} is the entry for a
 * column, and {@link OwnedSequences} then lets its sequence follow the table.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the package {@code sequence}, and the cases
 * in {@code alter}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.sequences;

import org.jspecify.annotations.NullMarked;
