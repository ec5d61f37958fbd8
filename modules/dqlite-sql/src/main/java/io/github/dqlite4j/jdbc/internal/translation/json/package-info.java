/**
 * Translates the operators and paths of {@code jsonb}, once the types are known.
 * {@link JsonOperators} is the entry.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code answers/json.txt}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.json;

import org.jspecify.annotations.NullMarked;
