/**
 * Ties sequences and counters to tables. {@link OwnedSequences} is the entry, and lets a
 * sequence follow its table. {@link Counters} sets the next id of a table.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the package {@code sequence}, and the cases
 * in {@code alter}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.sequences;

import org.jspecify.annotations.NullMarked;
