/**
 * Records the statements of a transaction, for the two ways to repeat it in the packages
 * below. The entry is {@code Recording}. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.replay;

import org.jspecify.annotations.NullMarked;
