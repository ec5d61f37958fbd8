/**
 * Runs the statements that define no object. {@link Settings} is the entry for SET, and
 * {@link OtherCommands} for those such as GRANT and LOCK.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the cases in {@code definitions}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.commands;

import org.jspecify.annotations.NullMarked;
