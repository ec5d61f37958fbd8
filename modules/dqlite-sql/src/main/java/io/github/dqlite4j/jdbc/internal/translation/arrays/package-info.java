/**
 * Makes and converts arrays, which are stored as JSON. {@link ArrayValues} is the entry.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/arrays.txt} and
 * {@code ArrayTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.arrays;

import org.jspecify.annotations.NullMarked;
