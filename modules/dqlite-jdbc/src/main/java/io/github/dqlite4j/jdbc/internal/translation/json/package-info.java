/**
 * Translates the operators and paths of {@code jsonb}. {@link JsonOperators} is the
 * entry. It first writes an operator as a call, and translates that once the types are
 * known.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/json.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.json;

import org.jspecify.annotations.NullMarked;
