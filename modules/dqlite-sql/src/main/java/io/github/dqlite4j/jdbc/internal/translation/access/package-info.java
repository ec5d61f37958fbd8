/**
 * Finds the rows and columns that a statement reads and writes, for merges of versions.
 * {@link DataAccesses} is the entry. It finds the target of a write, and lets
 * {@link ReadSet} collect what each clause reads.
 * <p>
 * Tests: {@code BackfillMergeTests} in {@code tests/oracle}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.access;

import org.jspecify.annotations.NullMarked;
