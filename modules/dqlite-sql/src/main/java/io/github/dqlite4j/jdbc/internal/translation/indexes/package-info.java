/**
 * Adds conditions that let a translated comparison use an index. {@link IndexConditions}
 * is the entry. {@link KeyConditions} writes the condition for one value, {@link KeySets}
 * for many, {@link TimeRanges} for a time, and {@link PrefixRanges} for a pattern.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code IndexUseTests}, and the second run
 * of each case in {@code answers}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.indexes;

import org.jspecify.annotations.NullMarked;
