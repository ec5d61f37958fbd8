/**
 * Sends a statement or a batch, alone or in the open transaction. The entry is {@code
 * StatementExecutor}. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.execution;

import org.jspecify.annotations.NullMarked;
