/**
 * Where translated SQL will run, and which parameters it takes there. {@link Target} is
 * the entry.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: {@code AnswerRecordTests}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.backend;

import org.jspecify.annotations.NullMarked;
