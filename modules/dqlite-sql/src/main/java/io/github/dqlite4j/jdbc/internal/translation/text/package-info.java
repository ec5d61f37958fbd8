/**
 * Handles the case, padding and patterns of texts. {@link Texts} is the entry, and turns
 * any value into a text. The other rules are independent of each other, and are asked by
 * the call or comparison that needs them.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/texts.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.text;

import org.jspecify.annotations.NullMarked;
