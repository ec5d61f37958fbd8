/**
 * Writes the statements that stand for a DELETE which cascades to its own rows. Begin at
 * {@link io.github.dqlite4j.jdbc.internal.deletes.DeleteSteps}.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.deletes;

import org.jspecify.annotations.NullMarked;
