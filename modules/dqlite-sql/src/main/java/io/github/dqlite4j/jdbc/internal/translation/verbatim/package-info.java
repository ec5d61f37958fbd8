/**
 * Mends the one thing that verbatim SQL can't know: that wide decimals are stored as
 * texts. {@link VerbatimDecimals} is the entry.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code VerbatimDecimalTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.verbatim;

import org.jspecify.annotations.NullMarked;
