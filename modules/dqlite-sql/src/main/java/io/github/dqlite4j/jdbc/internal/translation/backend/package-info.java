/**
 * Where translated SQL will run, and how things are spelled there. A {@link Target}
 * chooses the {@link Backend}, once for a translation.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code AnswerRecordTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.backend;

import org.jspecify.annotations.NullMarked;
