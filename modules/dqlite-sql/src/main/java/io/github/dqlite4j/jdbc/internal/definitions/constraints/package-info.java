/**
 * Keeps foreign keys whole during DDL, and names violated constraints. {@link ParentKeys}
 * is the entry for checking a key, and {@link ChildRows} keeps its rows during a rebuild.
 * After a write has failed, {@link ViolatedConstraints} or {@link ViolatedForeignKeys}
 * finds the name.
 * <p>
 * Tests, in {@code dqlite-integration-tests}: the cases in {@code alter}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import org.jspecify.annotations.NullMarked;
