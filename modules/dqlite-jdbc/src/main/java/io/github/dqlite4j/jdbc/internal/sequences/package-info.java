/**
 * The definitions, counters and values of sequences. The entry is {@code
 * SequenceStatements}. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.sequences;

import org.jspecify.annotations.NullMarked;
