/**
 * Converts values that are no arrays to another type: {@link Coercions} for a column, and
 * {@link Casts} for a cast.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/types.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.casts;

import org.jspecify.annotations.NullMarked;
